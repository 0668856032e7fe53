package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.testing.S3Proxy;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;

/** Clients for the {@link S3Proxy} of the tests. */
final class S3ProxyClients {

    static final S3Credentials CREDENTIALS = S3Credentials.of(S3Proxy.ACCESS_KEY, S3Proxy.SECRET_KEY);

    static final S3Environment NO_ENVIRONMENT = new S3Environment(name -> null, name -> null);

    private S3ProxyClients() {}

    /** Creates a client with its own buffers. */
    static S3Connection connect(S3Settings settings) {
        Path directory = Path.of(System.getProperty("java.io.tmpdir"), "outrigger-parts");
        try {
            return S3Connection.open(
                    settings, new PartBuffers(directory, PartBuffers.MAX_PARTS), NO_ENVIRONMENT, System::nanoTime);
        } catch (StoreException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns settings for an endpoint: the server, or a proxy in front of it. */
    static S3Settings.Builder settings(URI endpoint) {
        return S3Settings.builder().endpoint(endpoint).credentials(() -> CREDENTIALS);
    }
}
