package dev.outrigger.backup.internal.store.s3;

import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.testing.SeaweedFsServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;

/** A real SeaweedFS on loopback, with the buckets {@code plain}, {@code versions} and {@code locked}. */
public final class SeaweedFs implements AutoCloseable {

    private final SeaweedFsServer server;
    final S3Connection connection;

    public SeaweedFs(Path directory) throws IOException {
        server = SeaweedFsServer.start(directory, Map.of());
        connection = S3ProxyClients.connect(settings().build());
        try {
            createBuckets();
        } catch (RuntimeException e) {
            IllegalStateException failure = new IllegalStateException(server.output(), e);
            close();
            throw failure;
        }
    }

    private void createBuckets() {
        await().ignoreExceptions()
                .until(() -> connection.client().listBuckets().buckets().isEmpty());
        connection.client().createBucket(create -> create.bucket("plain"));
        connection.client().createBucket(create -> create.bucket("versions"));
        connection
                .client()
                .putBucketVersioning(put -> put.bucket("versions")
                        .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
        connection.client().createBucket(create -> create.bucket("locked").objectLockEnabledForBucket(true));
        connection
                .client()
                .putObjectLockConfiguration(put -> put.bucket("locked")
                        .objectLockConfiguration(lock -> lock.objectLockEnabled(ObjectLockEnabled.ENABLED)
                                .rule(rule -> rule.defaultRetention(retention -> retention
                                        .mode(ObjectLockRetentionMode.COMPLIANCE)
                                        .days(1)))));
    }

    public S3Settings.Builder settings() {
        return S3ProxyClients.settings(server.endpoint());
    }

    public List<String> buckets() {
        return connection.client().listBuckets().buckets().stream()
                .map(bucket -> bucket.name())
                .toList();
    }

    @Override
    public void close() {
        connection.close();
        server.close();
    }
}
