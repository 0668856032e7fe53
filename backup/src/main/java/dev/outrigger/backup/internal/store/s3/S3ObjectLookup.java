package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ListRequest;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** Asks a store about one object. The answer to HEAD has no body, so the reason of a failure takes another request. */
record S3ObjectLookup(S3Bucket bucket, ObjectName name) {

    private static final Set<String> ARCHIVE_CLASSES = Set.of("GLACIER", "DEEP_ARCHIVE");
    private static final int EMPTY_OBJECT = 416;

    /** Tells whether objects of a storage class can be archived. A listing does not show the tier of Intelligent-Tiering. */
    static boolean isArchivable(String storageClass) {
        return ARCHIVE_CLASSES.contains(storageClass) || storageClass.equals("INTELLIGENT_TIERING");
    }

    /** Reads the metadata, if the object exists. */
    Optional<HeadObjectResponse> head() throws IOException {
        try {
            return sendHead();
        } catch (SdkException e) {
            if (!S3Errors.isClientError(e)) {
                throw bucket.failure(S3Operation.HEAD_OBJECT, e);
            }
        }
        // A bare 400 or 403 may be an expired token or a wrong clock, which pass, as well as a missing permission.
        Optional<SdkException> refusal = tryRead().filter(e -> !S3Errors.isArchived(e));
        if (refusal.isEmpty()) {
            try {
                return sendHead();
            } catch (SdkException e) {
                throw bucket.failure(S3Operation.HEAD_OBJECT, e);
            }
        }
        if (S3Errors.isNotFound(refusal.get()) || (S3Errors.isDenied(refusal.get()) && isUnlisted())) {
            return Optional.empty();
        }
        throw bucket.failure(S3Operation.GET_OBJECT, refusal.get());
    }

    private Optional<HeadObjectResponse> sendHead() {
        try {
            HeadObjectResponse object = bucket.send(
                    client -> client.headObject(
                            head -> head.bucket(bucket.bucketName()).key(bucket.key(name))),
                    this::readFirstByte);
            bucket.caveats().found(object.versionId());
            return Optional.of(object);
        } catch (SdkException e) {
            if (S3Errors.isNotFound(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private void readFirstByte(S3Client client) {
        bucket.get(client, name, get -> get.range("bytes=0-0")).abort(); // Some stores ignore the range.
    }

    /** Reads the first byte. Returns the failure, if there is one. */
    private Optional<SdkException> tryRead() {
        try {
            return bucket.send(client -> {
                readFirstByte(client);
                return Optional.empty();
            });
        } catch (SdkException e) {
            return S3Errors.status(e) == EMPTY_OBJECT ? Optional.empty() : Optional.of(e);
        }
    }

    /** A store may deny a missing object to a caller that may list only its own prefix. */
    private boolean isUnlisted() throws IOException {
        S3Listing listing = new S3Listing(bucket, new ListRequest(name.value(), "", 1));
        while (listing.hasNext()) {
            if (listing.next().containsKey(name)) {
                return false;
            }
        }
        return true;
    }

    /** Tells whether the object must be restored before it can be read. Other stores use Amazon's names for classes that can be read. */
    boolean isArchived(HeadObjectResponse object) throws IOException {
        boolean inArchive = object.archiveStatusAsString() != null
                || ARCHIVE_CLASSES.contains(String.valueOf(object.storageClassAsString()));
        Optional<SdkException> failure = inArchive ? tryRead() : Optional.empty();
        if (failure.isPresent() && !S3Errors.isArchived(failure.get())) {
            throw bucket.failure(S3Operation.GET_OBJECT, failure.get());
        }
        return failure.isPresent();
    }
}
