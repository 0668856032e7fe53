package dev.outrigger.backup.location;

import dev.outrigger.backup.spi.S3Credentials;
import java.net.URI;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * How to reach an S3 server. Immutable.
 *
 * @deprecated use {@link dev.outrigger.backup.spi.S3Settings}, to which each method forwards
 */
@Deprecated
public final class S3Settings {

    private final dev.outrigger.backup.spi.S3Settings settings;

    private S3Settings(dev.outrigger.backup.spi.S3Settings settings) {
        this.settings = settings;
    }

    /** Forwards to {@code spi.S3Settings.builder}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns this as an object of the type that replaces it. */
    public dev.outrigger.backup.spi.S3Settings toSpi() {
        return settings;
    }

    /** Collects the settings. Not thread-safe. */
    public static final class Builder {

        private final dev.outrigger.backup.spi.S3Settings.Builder builder =
                dev.outrigger.backup.spi.S3Settings.builder();

        private Builder() {}

        /** Forwards to {@code spi.S3Settings.Builder.endpoint}. */
        public Builder endpoint(URI endpoint) {
            builder.endpoint(endpoint);
            return this;
        }

        /** Forwards to {@code spi.S3Settings.Builder.region}. */
        public Builder region(String region) {
            builder.region(region);
            return this;
        }

        /** Forwards to {@code spi.S3Settings.Builder.pathStyle}. */
        public Builder pathStyle(boolean pathStyle) {
            builder.pathStyle(pathStyle);
            return this;
        }

        /** Forwards to {@code spi.S3Settings.Builder.credentials}. */
        public Builder credentials(Supplier<S3Credentials> credentials) {
            builder.credentials(credentials);
            return this;
        }

        /** Forwards to {@code spi.S3Settings.Builder.connectTimeout}. */
        public Builder connectTimeout(Duration connectTimeout) {
            builder.connectTimeout(connectTimeout);
            return this;
        }

        /** Forwards to {@code spi.S3Settings.Builder.requestTimeout}. */
        public Builder requestTimeout(Duration requestTimeout) {
            builder.requestTimeout(requestTimeout);
            return this;
        }

        /** Forwards to {@code spi.S3Settings.Builder.attempts}. */
        public Builder attempts(int attempts) {
            builder.attempts(attempts);
            return this;
        }

        /** Forwards to {@code spi.S3Settings.Builder.maxConnections}. */
        public Builder maxConnections(int maxConnections) {
            builder.maxConnections(maxConnections);
            return this;
        }

        /** Forwards to {@code spi.S3Settings.Builder.allowUnconditionalStore}. */
        public Builder allowUnconditionalStore() {
            builder.allowUnconditionalStore();
            return this;
        }

        /** Forwards to {@code spi.S3Settings.Builder.build}. */
        public S3Settings build() {
            return new S3Settings(builder.build());
        }
    }
}
