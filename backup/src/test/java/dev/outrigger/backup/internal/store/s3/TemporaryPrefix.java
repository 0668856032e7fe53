package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.spi.S3Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;

/** A new prefix in a bucket that has other people's objects. Closing it removes all objects, versions and open uploads below it. */
public final class TemporaryPrefix implements AutoCloseable {

    private static final int PASSES = 3;

    private final S3Connection connection;
    private final S3Client client;
    private final S3Location location;

    private TemporaryPrefix(S3Connection connection, S3Location location) {
        this.connection = connection;
        this.client = connection.client();
        this.location = location;
    }

    /**
     * Chooses a prefix, and makes sure that what is written there can be removed.
     *
     * @param directory for the parts of uploads
     */
    public static TemporaryPrefix below(S3Location parent, S3Settings settings, Path directory) throws IOException {
        S3Location location = (S3Location) parent.child("outrigger-test-" + UUID.randomUUID());
        S3Connection connection = S3Connection.open(
                settings,
                new PartBuffers(directory, PartBuffers.MAX_PARTS),
                S3Environment.ofProcess(),
                System::nanoTime);
        TemporaryPrefix prefix = new TemporaryPrefix(connection, location);
        try {
            prefix.tryRemoval();
            return prefix;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    public S3Location location() {
        return location;
    }

    /** Opens a store below the prefix. */
    public ObjectStore open(String child) throws IOException {
        return new S3Store(connection, (S3Location) location.child(child));
    }

    @Override
    public void close() throws IOException {
        try (connection) {
            removeAll();
        }
    }

    private void tryRemoval() throws IOException {
        // Listings come first, since SeaweedFS creates a missing bucket for a write.
        ObjectStore trial = open("trial");
        trial.list("", "", 1);
        contents();
        if (locksNewObjects()) {
            throw new IOException(location.bucket()
                    + ": Object Lock would keep what the tests write (expected: a bucket without a default retention)");
        }
        try {
            trial.replace(new ObjectName("trial"), new byte[1]);
        } finally {
            removeAll();
        }
    }

    private boolean locksNewObjects() {
        try {
            ObjectLockConfiguration lock = client.getObjectLockConfiguration(get -> get.bucket(location.bucket()))
                    .objectLockConfiguration();
            return lock != null && lock.rule() != null && lock.rule().defaultRetention() != null;
        } catch (SdkException e) {
            if (S3Errors.isClientError(e) || S3Errors.isNotImplemented(e)) {
                return false; // If there is a lock that the caller may not see, it keeps only the byte of the trial.
            }
            throw e;
        }
    }

    private void removeAll() throws IOException {
        SdkException failure = null;
        List<Entry> left = contents();
        for (int pass = 0; pass < PASSES && !left.isEmpty(); pass++) {
            for (Entry entry : left) {
                try {
                    entry.removal().run();
                } catch (SdkException e) {
                    failure = e;
                }
            }
            left = contents();
        }
        if (!left.isEmpty()) {
            throw new IOException(
                    location + ": " + left.size()
                            + " versions or uploads are left for you to remove (expected: no lock, and"
                            + " the permissions s3:DeleteObject, s3:DeleteObjectVersion and s3:AbortMultipartUpload)",
                    failure);
        }
    }

    private List<Entry> contents() throws IOException {
        List<Entry> found = new ArrayList<>();
        try {
            client.listMultipartUploadsPaginator(
                            list -> list.bucket(location.bucket()).prefix(location.keyPrefix()))
                    .uploads()
                    .forEach(upload -> found.add(upload(upload.key(), upload.uploadId())));
            found.addAll(versions());
        } catch (SdkException e) {
            throw new IOException(
                    location + ": cannot be listed, and so not removed (expected: a store that answers, and the"
                            + " permissions s3:ListBucketVersions and s3:ListBucketMultipartUploads)",
                    e);
        }
        // Some stores ignore the prefix of a request.
        found.removeIf(entry -> !entry.key().startsWith(location.keyPrefix()));
        return found;
    }

    private List<Entry> versions() {
        List<Entry> found = new ArrayList<>();
        try {
            for (ListObjectVersionsResponse page : client.listObjectVersionsPaginator(
                    list -> list.bucket(location.bucket()).prefix(location.keyPrefix()))) {
                page.versions().forEach(version -> found.add(version(version.key(), version.versionId())));
                page.deleteMarkers().forEach(marker -> found.add(version(marker.key(), marker.versionId())));
            }
        } catch (SdkException e) {
            if (!S3Errors.isNotImplemented(e)) {
                throw e;
            }
        }
        if (found.isEmpty()) { // The store may not know versions.
            client.listObjectsV2Paginator(list -> list.bucket(location.bucket()).prefix(location.keyPrefix()))
                    .contents()
                    .forEach(object -> found.add(version(object.key(), null)));
        }
        return found;
    }

    private Entry upload(String key, String id) {
        return new Entry(
                key,
                () -> client.abortMultipartUpload(
                        abort -> abort.bucket(location.bucket()).key(key).uploadId(id)));
    }

    private Entry version(String key, @Nullable String id) {
        return new Entry(
                key,
                () -> client.deleteObject(
                        delete -> delete.bucket(location.bucket()).key(key).versionId(id)));
    }

    private record Entry(String key, Runnable removal) {}
}
