package dev.outrigger.backup.spi;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How to connect to an object store. Immutable.
 *
 * <p>Default: Amazon S3, with the region and credentials that the AWS SDK finds in the environment.
 *
 * <p>Requests go through the first proxy that is set. For an {@code https} endpoint, the order is the system property
 * {@code https.proxyHost}, the variables {@code https_proxy} and {@code HTTPS_PROXY}, and then the settings for
 * {@code http}. Those are {@code http.proxyHost}, {@code http_proxy} and {@code HTTP_PROXY}. A system property takes
 * its port and credentials from the properties {@code proxyPort}, {@code proxyUser} and {@code proxyPassword} of the
 * same scheme.
 *
 * <p>Hosts in {@code http.nonProxyHosts}, and in {@code no_proxy} or {@code NO_PROXY}, bypass the proxy. An entry can
 * be a domain, which includes its subdomains, a pattern with {@code *}, {@code host:port}, or a range such as
 * {@code 10.0.0.0/8}. For single sign-on and {@code aws login}, the AWS SDK fetches the credentials by its own proxy
 * rules.
 */
public final class S3Settings {

    private final Optional<URI> endpoint;
    private final Optional<String> region;
    private final Optional<Boolean> pathStyle;
    private final Optional<Supplier<S3Credentials>> credentials;
    private final Duration connectTimeout;
    private final Duration requestTimeout;
    private final int attempts;
    private final int maxConnections;
    private final boolean unconditionalAllowed;
    private final Optional<String> encryption;
    private final Optional<String> kmsKey;
    private final Optional<String> storageClass;
    private final Optional<String> ignoredLifecycleRule;

    private S3Settings(Builder builder) {
        this.endpoint = builder.endpoint;
        this.region = builder.region;
        this.pathStyle = builder.pathStyle;
        this.credentials = builder.credentials;
        this.connectTimeout = builder.connectTimeout;
        this.requestTimeout = builder.requestTimeout;
        this.attempts = builder.attempts;
        this.maxConnections = builder.maxConnections;
        this.unconditionalAllowed = builder.unconditionalAllowed;
        this.encryption = builder.encryption;
        this.kmsKey = builder.kmsKey;
        this.storageClass = builder.storageClass;
        this.ignoredLifecycleRule = builder.ignoredLifecycleRule;
    }

    /** Returns a builder with the defaults for Amazon S3. */
    public static Builder builder() {
        return new Builder();
    }

    /** The address of the store; empty for the one that the AWS SDK finds. */
    public Optional<URI> endpoint() {
        return endpoint;
    }

    /** The region; empty for the one that the environment names. */
    public Optional<String> region() {
        return region;
    }

    /** Whether the bucket is in the path instead of the host name, before the AWS SDK has looked for an endpoint. */
    public boolean pathStyle() {
        return pathStyle.orElse(endpoint.isPresent());
    }

    /** The source of credentials; empty for those of the environment. */
    public Optional<Supplier<S3Credentials>> credentials() {
        return credentials;
    }

    /** How long a connection may take to open. */
    public Duration connectTimeout() {
        return connectTimeout;
    }

    /** How long one request may take. */
    public Duration requestTimeout() {
        return requestTimeout;
    }

    /** How often a request is sent at most. */
    public int attempts() {
        return attempts;
    }

    /** The number of connections at most. */
    public int maxConnections() {
        return maxConnections;
    }

    /** Whether stores without conditional writes are accepted. */
    public boolean unconditionalAllowed() {
        return unconditionalAllowed;
    }

    /** The server-side encryption that each write asks for; empty for none. */
    public Optional<String> encryption() {
        return encryption.or(() -> kmsKey.map(key -> "aws:kms"));
    }

    /** The KMS key of that encryption; empty for none, or the one that Amazon manages. */
    public Optional<String> kmsKey() {
        return kmsKey;
    }

    /** The storage class of archives; empty for the bucket's default. */
    public Optional<String> storageClass() {
        return storageClass;
    }

    /** The id of the lifecycle rule whose announced expiry incremental backups ignore; empty for none. */
    public Optional<String> ignoredLifecycleRule() {
        return ignoredLifecycleRule;
    }

    /** Returns a builder with these settings. */
    public Builder toBuilder() {
        Builder builder = new Builder();
        builder.endpoint = endpoint;
        builder.region = region;
        builder.pathStyle = pathStyle;
        builder.credentials = credentials;
        builder.connectTimeout = connectTimeout;
        builder.requestTimeout = requestTimeout;
        builder.attempts = attempts;
        builder.maxConnections = maxConnections;
        builder.unconditionalAllowed = unconditionalAllowed;
        builder.encryption = encryption;
        builder.kmsKey = kmsKey;
        builder.storageClass = storageClass;
        builder.ignoredLifecycleRule = ignoredLifecycleRule;
        return builder;
    }

    /**
     * Builds {@link S3Settings}. No setting is required for Amazon S3, and another store needs at least its
     * {@link #endpoint}. Each method checks its argument at once, but none contacts the store. Not thread-safe.
     */
    public static final class Builder {

        private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
        private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);
        private static final List<String> ALGORITHMS = List.of("AES256", "aws:kms", "aws:kms:dsse");
        private static final int ATTEMPTS = 4;
        private static final int MAX_ATTEMPTS = 20;

        /** Enough for six long jobs at once, each with the most shards that a host can have read in parallel. */
        private static final int CONNECTIONS = 400;

        private static final int MAX_CONNECTIONS = 1_000;

        private Optional<URI> endpoint = Optional.empty();
        private Optional<String> region = Optional.empty();
        private Optional<Boolean> pathStyle = Optional.empty();
        private Optional<Supplier<S3Credentials>> credentials = Optional.empty();
        private Duration connectTimeout = CONNECT_TIMEOUT;
        private Duration requestTimeout = REQUEST_TIMEOUT;
        private int attempts = ATTEMPTS;
        private int maxConnections = CONNECTIONS;
        private boolean unconditionalAllowed;
        private Optional<String> encryption = Optional.empty();
        private Optional<String> kmsKey = Optional.empty();
        private Optional<String> storageClass = Optional.empty();
        private Optional<String> ignoredLifecycleRule = Optional.empty();

        private Builder() {}

        /**
         * Sets the address of an object store other than Amazon S3. This also changes the default of {@link #pathStyle}
         * to true.
         *
         * <p>Default: the first of these that is set, and otherwise Amazon S3.
         *
         * <ol>
         *   <li>The system property {@code aws.endpointUrlS3}, then {@code aws.endpointUrl}.
         *   <li>The variable {@code AWS_ENDPOINT_URL_S3}, then {@code AWS_ENDPOINT_URL}. To use Amazon S3, unset them
         *       instead of leaving them empty.
         *   <li>{@code endpoint_url} in the profile that {@code AWS_PROFILE} selects.
         * </ol>
         *
         * <p>{@code AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=true} skips all three, but version 2.41.0 of the AWS SDK
         * ignores that variable.
         *
         * @param endpoint an {@code http} or {@code https} URL with a host. It may have a port and a path
         * @throws IllegalArgumentException if the URL has another scheme, has no host, or has a user, a query or a
         *     fragment
         */
        public Builder endpoint(URI endpoint) {
            boolean web =
                    "http".equalsIgnoreCase(endpoint.getScheme()) || "https".equalsIgnoreCase(endpoint.getScheme());
            boolean bare = endpoint.getRawUserInfo() == null
                    && endpoint.getRawQuery() == null
                    && endpoint.getRawFragment() == null;
            // The message does not contain the endpoint, which may include a password.
            if (!web || !bare || endpoint.getHost() == null) {
                throw new IllegalArgumentException("endpoint: not usable"
                        + " (expected: http://host:port or https://host:port,"
                        + " with or without a path, and without credentials, '?' or '#')");
            }
            this.endpoint = Optional.of(endpoint);
            return this;
        }

        /**
         * Sets the region of the buckets, for which requests are signed.
         *
         * <p>Default: the region that the system property {@code aws.region}, or the variable {@code AWS_REGION} or
         * {@code AWS_DEFAULT_REGION} names. If there is none and no {@link #endpoint}, the region of the AWS profile
         * applies. For Amazon S3, the region of the machine comes next. Otherwise {@code us-east-1}.
         *
         * @throws IllegalArgumentException if the region is blank
         */
        public Builder region(String region) {
            if (region.isBlank()) {
                throw new IllegalArgumentException("region: blank (expected: for example eu-central-1)");
            }
            this.region = Optional.of(region);
            return this;
        }

        /**
         * Sets whether a URL has the bucket in its path instead of its host name. Stores that have no DNS name for each
         * bucket need the path.
         *
         * <p>Default: true if an {@link #endpoint} is set or the AWS SDK finds one, and otherwise false. An endpoint
         * that the SDK finds also follows {@code addressing_style = virtual} of the AWS profile.
         */
        public Builder pathStyle(boolean pathStyle) {
            this.pathStyle = Optional.of(pathStyle);
            return this;
        }

        /**
         * Sets the source of the credentials, for a host that keeps them itself, for example in a keystore.
         *
         * <p>Default: the credentials that the AWS SDK finds, such as those of environment variables, a profile or the
         * role of the machine.
         *
         * <p>By default, the node reads the profile's credentials again when the AWS files change. If the whole profile
         * is removed, it keeps credentials that work until its restart. It reads the profile's endpoint, region and
         * {@code ca_bundle} only once.
         *
         * @param credentials called for each request, on the thread of that request, so that changed credentials are
         *     used at once
         */
        public Builder credentials(Supplier<S3Credentials> credentials) {
            this.credentials = Optional.of(requireNonNull(credentials, "credentials"));
            return this;
        }

        /**
         * Sets how long it may take to open a connection to the store. A shorter timeout notices sooner that the store
         * cannot be reached.
         *
         * <p>Default: 10 s.
         *
         * @throws IllegalArgumentException if the timeout is 0 or less
         */
        public Builder connectTimeout(Duration connectTimeout) {
            this.connectTimeout = positive("connectTimeout", connectTimeout);
            return this;
        }

        /**
         * Sets the timeout for one attempt of a request, and for each read of a response. Raise it for a slow store or
         * network.
         *
         * <p>Default: 60 s.
         *
         * <p>For each MiB of a request's body, the timeout grows by one sixtieth, which is 1 s by default. The
         * completion of an upload gets a multiple of the timeout.
         *
         * @throws IllegalArgumentException if the timeout is 0 or less
         */
        public Builder requestTimeout(Duration requestTimeout) {
            this.requestTimeout = positive("requestTimeout", requestTimeout);
            return this;
        }

        /**
         * Sets how often a request is attempted if it gets no response or a 5xx response. The same number limits the
         * attempts of a download that makes no progress. More attempts bridge short faults of the store;
         * {@code BackupsBuilder.maxWait} is the setting for long ones. A request that the store throttles uses up
         * no attempt, and is repeated for three minutes.
         *
         * <p>Default: 4.
         *
         * @param attempts 1 to 20, including the first attempt
         * @throws IllegalArgumentException if the number is out of range
         */
        public Builder attempts(int attempts) {
            this.attempts = between("attempts", attempts, MAX_ATTEMPTS);
            return this;
        }

        /**
         * Sets the largest number of connections to the store. They are opened only when they are needed. Lower it if
         * the store or a proxy limits the connections of a client.
         *
         * <p>Default: 400. A job uses one for each parallel shard, or about five if the backup is incremental.
         *
         * <p>Each shard that is being read holds a connection until its end, so a job fails if there are fewer
         * connections than {@code BackupsBuilder.parallelShards}.
         *
         * <p>All buckets share the connections, and a job keeps its own while it waits for a store. So leave room for
         * one job at each location. A job sends up to 32 small requests of one kind at a time, or a quarter of this
         * number if that is less.
         *
         * @param maxConnections 1 to 1,000
         * @throws IllegalArgumentException if the number is out of range
         */
        public Builder maxConnections(int maxConnections) {
            this.maxConnections = between("maxConnections", maxConnections, MAX_CONNECTIONS);
            return this;
        }

        /**
         * Accepts a store that has no conditional writes. On such a store, two backups that use the same id at the same
         * time can overwrite each other, and neither notices.
         *
         * <p>Default: such a store is refused.
         *
         * <p>{@code BackupsBuilder.allowUnconditionalStore()} is the same switch, and either call is enough.
         */
        public Builder allowUnconditionalStore() {
            return allowUnconditionalStore(true);
        }

        /**
         * Sets whether a store without conditional writes is accepted, as {@link #allowUnconditionalStore()} describes.
         * {@code false} does not take back what was allowed in the {@code BackupsBuilder}.
         *
         * <p>Default: {@code false}.
         */
        public Builder allowUnconditionalStore(boolean allowed) {
            this.unconditionalAllowed = allowed;
            return this;
        }

        /**
         * Asks the store to encrypt each object, as the policies of some buckets demand. The store can still read the
         * data; {@code BackupsBuilder.encryptTo} encrypts it before it leaves the node.
         *
         * <p>Default: {@code aws:kms} if a {@link #kmsKey} is set, and otherwise whatever the bucket does by itself.
         *
         * @param algorithm {@code AES256}, {@code aws:kms} or {@code aws:kms:dsse}, in upper or lower case
         * @throws IllegalArgumentException if the algorithm is none of these
         */
        public Builder encryption(String algorithm) {
            this.encryption = Optional.of(ALGORITHMS.stream()
                    .filter(algorithm.strip()::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "encryption: '" + algorithm + "' (expected: one of " + ALGORITHMS + ")")));
            return this;
        }

        /**
         * Asks the store to encrypt each object with this KMS key. {@link #build()} throws an
         * {@link IllegalArgumentException} if the {@link #encryption} is {@code AES256}.
         *
         * <p>Default: no key is named, so the store chooses.
         *
         * @param key the ARN, the id or the alias of the key. Prefer the ARN, because that is what the policies of
         *     buckets compare
         * @throws IllegalArgumentException if the key is not 1 to 2,048 visible ASCII characters
         */
        public Builder kmsKey(String key) {
            this.kmsKey =
                    Optional.of(matching("kmsKey", key.strip(), "[!-~]{1,2048}", "the ARN, id or alias of a key"));
            return this;
        }

        /**
         * Sets the storage class of archives, and of the pieces of incremental backups and their lists, for example to
         * store them more cheaply. Manifests and other small files keep the class of the bucket.
         *
         * <p>Default: the class of the bucket.
         *
         * @param name a class such as {@code STANDARD_IA} or {@code GLACIER_IR}, in upper or lower case. Only the store
         *     knows whether it exists
         * @throws IllegalArgumentException if the name is not 1 to 64 letters, digits or {@code . _ -}
         */
        public Builder storageClass(String name) {
            this.storageClass =
                    Optional.of(matching("storageClass", name.strip(), "[\\w.-]{1,64}", "a name such as STANDARD_IA")
                            .toUpperCase(Locale.ROOT));
            return this;
        }

        /**
         * Names one lifecycle rule that deletes no current objects, although the store announces that it does. Ceph
         * announces this for a rule that expires only noncurrent versions. The id applies to all buckets.
         *
         * <p>Default: none, so incremental backups share no pieces if the store announces any expiry.
         *
         * <p>A store announces only one rule for an object, so the ignored rule can hide another. Make sure that no
         * rule of the bucket expires current objects: it would delete pieces that the newest backup needs.
         *
         * @param id as in the configuration of the bucket, or in the warning of a backup. Its case matters
         * @throws IllegalArgumentException if the id is blank, or has a control character
         */
        public Builder ignoredLifecycleRule(String id) {
            this.ignoredLifecycleRule =
                    Optional.of(matching("ignoredLifecycleRule", id.strip(), "\\P{Cntrl}+", "the id of one rule"));
            return this;
        }

        /**
         * Returns the settings. Later changes of this builder do not affect them.
         *
         * @throws IllegalArgumentException if a {@link #kmsKey} is set and the {@link #encryption} is {@code AES256}
         */
        public S3Settings build() {
            if (kmsKey.isPresent() && encryption.equals(Optional.of("AES256"))) {
                throw new IllegalArgumentException(
                        "encryption: AES256 (expected: aws:kms or none, since there is a kmsKey)");
            }
            return new S3Settings(this);
        }

        private static String matching(String name, String value, String pattern, String expected) {
            if (!value.matches(pattern)) {
                throw new IllegalArgumentException(name + ": '" + value + "' (expected: " + expected + ")");
            }
            return value;
        }

        private static Duration positive(String name, Duration value) {
            if (value.isNegative() || value.isZero()) {
                throw new IllegalArgumentException(name + ": " + value + " (expected: > 0)");
            }
            return value;
        }

        private static int between(String name, int value, int max) {
            if (value < 1 || value > max) {
                throw new IllegalArgumentException(name + ": " + value + " (expected: 1 to " + max + ")");
            }
            return value;
        }
    }
}
