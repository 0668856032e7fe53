package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ConditionalPutUnsupportedException;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * Writes objects on the condition that their names are free. The response to a request may be lost, and a retry may then fail because of
 * the first attempt. So each write stores a token in the metadata of the object, and recognizes its own object by the token: equal content
 * may come from another writer.
 */
final class S3ConditionalWrites {

    /** The key of the token in the metadata of each object. Used only while the object is written. */
    static final String TOKEN_METADATA_KEY = "outrigger-write";

    private static final String ANY_ETAG = "*";
    private static final int MAX_CONFLICTS = 6;

    private final S3Bucket bucket;
    private final Optional<String> storageClass;

    /** @param storageClass empty for the default storage class of the bucket */
    S3ConditionalWrites(S3Bucket bucket, Optional<String> storageClass) {
        this.bucket = bucket;
        this.storageClass = storageClass;
    }

    /** One write, with the token that is stored in the object's metadata. */
    record Write(ObjectName name, String token, long bytes) {

        static Write of(ObjectName name, long bytes) {
            return new Write(name, newToken(), bytes);
        }

        private boolean matches(HeadObjectResponse object) {
            return token.equals(object.metadata().get(TOKEN_METADATA_KEY)) && object.contentLength() == bytes;
        }
    }

    /** Sends the request that creates the object. */
    @FunctionalInterface
    interface Request {

        /**
         * Returns the ETag of the object, if the response has one.
         *
         * @param condition the value of {@code If-None-Match}, if the header is sent
         */
        @Nullable
        String send(Optional<String> condition);
    }

    static String newToken() {
        return UUID.randomUUID().toString();
    }

    /** Writes an object, and replaces an existing one. */
    StoredObject replace(ObjectName name, PartBuffer content) throws IOException {
        return replace(Write.of(name, content.length()), content);
    }

    StoredObject replace(Write write, PartBuffer content) throws IOException {
        try {
            return written(write, put(write, content, Optional.empty()));
        } catch (SdkException e) {
            return resolveOutcome(write, S3Operation.PUT_OBJECT, e, false);
        }
    }

    /**
     * Writes an object if its name is free.
     *
     * @throws ConditionalPutUnsupportedException if the store does not support this
     */
    StoredObject putIfAbsent(ObjectName name, PartBuffer content) throws IOException {
        return putIfAbsent(Write.of(name, content.length()), content);
    }

    StoredObject putIfAbsent(Write write, PartBuffer content) throws IOException {
        return commit(write, S3Operation.PUT_OBJECT, condition -> put(write, content, condition));
    }

    private @Nullable String put(Write write, PartBuffer content, Optional<String> condition) {
        return bucket.send(client -> client.putObject(
                        put -> put.bucket(bucket.bucketName())
                                .key(bucket.key(write.name()))
                                .metadata(Map.of(TOKEN_METADATA_KEY, write.token()))
                                .contentMD5(content.md5())
                                .storageClass(storageClass.orElse(null))
                                .ifNoneMatch(condition.orElse(null))
                                .overrideConfiguration(override -> override.apiCallAttemptTimeout(
                                        bucket.connection().timeout(content.length()))),
                        content.body()))
                .eTag();
    }

    /**
     * Sends the request that creates an object if its name is free.
     *
     * @throws ObjectExistsException if the name is taken
     * @throws ConditionalPutUnsupportedException if the store does not support this
     */
    StoredObject commit(Write write, S3Operation operation, Request request) throws IOException {
        int conflicts = 0;
        while (true) {
            try {
                return written(write, request.send(Optional.of(ANY_ETAG)));
            } catch (SdkException e) {
                if (S3Errors.isNotImplemented(e)) {
                    throw new ConditionalPutUnsupportedException(
                            new S3Reasons(e, operation, bucket.location()).answer() + ": it has no conditional writes",
                            ConditionalPutUnsupportedException.REMEDY);
                }
                // After a conflict, an upload cannot be completed any more. The job begins a new one.
                if (!S3Errors.isConflict(e) || conflicts == MAX_CONFLICTS || operation == S3Operation.COMPLETE_UPLOAD) {
                    return resolveOutcome(write, operation, e, true);
                }
                S3Bucket.backOff(conflicts);
                conflicts++;
            }
        }
    }

    /** Returns the object of a write that has failed, if it has taken effect all the same. */
    Optional<StoredObject> find(Write write) throws IOException {
        Optional<HeadObjectResponse> own = bucket.head(write.name()).filter(write::matches);
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(bucket.toStoredObject(
                        write.name(), write.bytes(), own.get().eTag()));
    }

    /** Returns an object that was written. Some stores send no ETag or an empty one, so it is read from the object's metadata then. */
    private StoredObject written(Write write, @Nullable String eTag) throws IOException {
        Optional<String> version = S3Bucket.version(eTag);
        if (version.isPresent()) {
            return new StoredObject(write.name(), write.bytes(), version.get());
        }
        HeadObjectResponse object = bucket.head(write.name())
                .filter(write::matches)
                .orElseThrow(
                        () -> bucket.failure(
                                Kind.WAIT,
                                "does not return " + write.name() + " as it was just written",
                                "Check that no other program deletes or replaces objects there, and that no cache answers for the store."));
        return bucket.toStoredObject(write.name(), write.bytes(), object.eTag());
    }

    /** Finds out whether a write took effect, after a response that does not tell. */
    private StoredObject resolveOutcome(Write write, S3Operation operation, SdkException e, boolean onlyIfAbsent)
            throws IOException {
        IOException failure = bucket.failure(operation, e);
        if (S3Errors.isRefused(e) || failure instanceof InterruptedIOException) {
            throw failure;
        }
        Optional<HeadObjectResponse> existing = headAfter(e, failure, write.name());
        if (existing.filter(write::matches).isPresent()) {
            return bucket.toStoredObject(
                    write.name(), write.bytes(), existing.get().eTag());
        }
        if (onlyIfAbsent && (S3Errors.isPreconditionFailed(e) || existing.isPresent())) {
            throw new ObjectExistsException(write.name());
        }
        throw failure;
    }

    private Optional<HeadObjectResponse> headAfter(SdkException e, IOException failure, ObjectName name)
            throws IOException {
        try {
            return bucket.head(name);
        } catch (IOException unsettled) {
            if (S3Errors.isPreconditionFailed(e)) {
                throw unsettled; // The store has answered the write. It is this request that has failed.
            }
            failure.addSuppressed(unsettled);
            throw failure;
        }
    }
}
