package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.ChangedObjectException;
import dev.outrigger.backup.internal.store.ExactInputStream;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ResumingInputStream;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Reads one version of an object from any position. Immutable. */
final class S3ObjectReader implements ResumingInputStream.Source {

    private final S3Bucket bucket;
    private final StoredObject object;

    /** As the store has sent it, with or without quotes. */
    private final String eTag;

    private S3ObjectReader(S3Bucket bucket, StoredObject object, String eTag) {
        this.bucket = bucket;
        this.object = object;
        this.eTag = eTag;
    }

    /**
     * Opens an object. The stream continues after a broken connection.
     *
     * @param known the metadata by another response. The object may have been replaced in between, but one version has one length
     * @throws SdkException if the store refuses the request
     */
    static InputStream open(S3Bucket bucket, StoredObject known) throws IOException {
        ResponseInputStream<GetObjectResponse> content = bucket.get(known.name(), get -> {});
        try {
            Long length = content.response().contentLength();
            String eTag = content.response().eTag();
            StoredObject received = bucket.toStoredObject(known.name(), length == null ? known.bytes() : length, eTag);
            if (received.version().equals(known.version()) && received.bytes() != known.bytes()) {
                throw new EOFException("object: " + known.name() + " has " + received.bytes()
                        + " bytes by one reply, and " + known.bytes() + " by another");
            }
            return resuming(bucket, received, content);
        } catch (IOException e) {
            content.abort();
            throw e;
        }
    }

    /**
     * Opens an object whose length is known without a request. Empty if the response has another length, or none.
     *
     * @throws SdkException if the store refuses the request
     */
    static Optional<InputStream> openIfLengthIs(S3Bucket bucket, ObjectName name, long bytes) {
        ResponseInputStream<GetObjectResponse> content = bucket.get(name, get -> {});
        Long length = content.response().contentLength();
        Optional<String> version = S3Bucket.version(content.response().eTag());
        if (length == null || length != bytes || version.isEmpty()) {
            content.abort();
            return Optional.empty();
        }
        return Optional.of(resuming(bucket, new StoredObject(name, bytes, version.get()), content));
    }

    private static InputStream resuming(
            S3Bucket bucket, StoredObject object, ResponseInputStream<GetObjectResponse> content) {
        return new ResumingInputStream(
                new ExactInputStream(content, object, 0, content::abort),
                new S3ObjectReader(bucket, object, content.response().eTag()),
                bucket.connection().settings().attempts());
    }

    /** Compares the version too, because some stores ignore the condition. */
    @Override
    public InputStream open(long position) throws IOException {
        ResponseInputStream<GetObjectResponse> content = request(position);
        try {
            if (!S3Bucket.version(content.response().eTag()).equals(Optional.of(object.version()))) {
                throw new ChangedObjectException(object.name());
            }
            skipTo(position, content);
            return new ExactInputStream(content, object, position, content::abort);
        } catch (IOException e) {
            content.abort();
            throw StoreException.of(e);
        }
    }

    @Override
    public void backOff(int attempt) throws IOException {
        S3Bucket.backOff(attempt);
    }

    private ResponseInputStream<GetObjectResponse> request(long position) throws IOException {
        try {
            return bucket.get(
                    object.name(), get -> get.range("bytes=" + position + "-").ifMatch(eTag));
        } catch (SdkException e) {
            if (S3Errors.isPreconditionFailed(e) || S3Errors.isNotFound(e)) {
                throw new ChangedObjectException(object.name());
            }
            throw S3Errors.isArchived(e)
                    ? new ArchivedObjectsException(List.of(object.name()))
                    : bucket.failure(S3Operation.GET_OBJECT, e);
        }
    }

    /** Some stores ignore the range and send the whole object. */
    private void skipTo(long position, ResponseInputStream<GetObjectResponse> content) throws IOException {
        Optional<String> range = Optional.ofNullable(content.response().contentRange());
        if (range.isEmpty()) {
            content.skipNBytes(position);
        } else if (!range.get().startsWith("bytes " + position + "-")) {
            throw bucket.failure(
                    Kind.WAIT,
                    "has sent " + range.get() + " of " + object.name() + " when asked for the bytes from " + position,
                    S3Bucket.CHECK_PROTOCOL);
        }
    }
}
