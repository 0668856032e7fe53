package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.S3Location;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * A location in a bucket, and the client for it.
 *
 * @param connection shared with other locations
 * @param location bucket and prefix
 */
record S3Bucket(S3Connection connection, S3Location location) {

    S3Client client() {
        return connection.client();
    }

    String bucketName() {
        return location.bucket();
    }

    /** Returns the key of a name, or of a prefix of names. */
    String key(String name) {
        return location.keyPrefix() + name;
    }

    String key(ObjectName name) {
        return key(name.value());
    }

    /** Returns the part of a key after the prefix of the location. */
    String nameOf(String key) {
        return key.substring(location.keyPrefix().length());
    }

    /** Sends a request. Converts a failure to the exception that {@link ObjectStore} specifies. */
    <T> T call(Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (SdkException e) {
            throw S3Errors.translate(e, location);
        }
    }

    /** Reads the metadata of an object, if it exists. */
    Optional<HeadObjectResponse> head(ObjectName name) throws IOException {
        try {
            return Optional.of(
                    client().headObject(head -> head.bucket(bucketName()).key(key(name))));
        } catch (SdkException e) {
            if (S3Errors.isNotFound(e)) {
                return Optional.empty();
            }
            throw S3Errors.translate(e, location);
        }
    }

    /** Returns an ETag without its quotes, which only some stores add. Empty if a response has none, or an empty one. */
    static Optional<String> version(@Nullable String eTag) {
        return Optional.ofNullable(eTag).map(text -> text.replace("\"", "")).filter(text -> !text.isBlank());
    }

    /**
     * Creates an object from the ETag of a response.
     *
     * @throws IOException if the response has no ETag, or an empty one
     */
    StoredObject toStoredObject(ObjectName name, long bytes, @Nullable String eTag) throws IOException {
        return new StoredObject(
                name,
                bytes,
                version(eTag)
                        .orElseThrow(() -> new StoreException(
                                "location: " + location + ": a reply about " + name + " has no ETag (expected: one)")));
    }

    /** Waits before the next attempt, each time twice as long. */
    static void backOff(int attempt) throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(100L << attempt);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for another attempt");
        }
    }
}
