package dev.outrigger.backup.internal.store.s3;

import static java.util.Objects.requireNonNullElse;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsRequest;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/** Multipart uploads that are neither completed nor aborted. Their parts cost money, and no listing of objects shows them. */
final class S3OpenUploads {

    private static final int ATTEMPTS = 2;

    private final S3Bucket bucket;

    S3OpenUploads(S3Bucket bucket) {
        this.bucket = bucket;
    }

    record OpenUpload(ObjectName name, String id) {}

    /**
     * Lists the uploads of objects whose names begin with a prefix, in any order. Finds none if the store does not allow that.
     *
     * @throws StoreException if the store says that there are more uploads, but not how to get them
     */
    List<OpenUpload> list(String prefix) throws IOException {
        List<OpenUpload> found = new ArrayList<>();
        ListMultipartUploadsRequest next = ListMultipartUploadsRequest.builder()
                .bucket(bucket.bucketName())
                .prefix(bucket.key(prefix))
                .build();
        Set<ListMultipartUploadsRequest> sent = new HashSet<>();
        while (true) {
            ListMultipartUploadsRequest request = next;
            sent.add(request);
            Optional<ListMultipartUploadsResponse> allowed = send(request);
            if (allowed.isEmpty()) {
                return found;
            }
            ListMultipartUploadsResponse page = allowed.get();
            page.uploads().forEach(upload -> add(upload, prefix, found));
            if (!Boolean.TRUE.equals(page.isTruncated())) {
                return found;
            }
            String key = requireNonNullElse(page.nextKeyMarker(), "");
            next = request.toBuilder()
                    .keyMarker(key)
                    .uploadIdMarker(page.nextUploadIdMarker())
                    .build();
            if (key.isEmpty() || sent.contains(next)) {
                throw bucket.failure(
                        Kind.DAMAGED,
                        "has cut the list of open uploads (ListMultipartUploads), and does not name its next page",
                        S3Bucket.CHECK_PROTOCOL);
            }
        }
    }

    /** Returns empty if listing uploads is denied or unsupported. It needs a bucket-wide permission, which owners of shared buckets withhold. */
    private Optional<ListMultipartUploadsResponse> send(ListMultipartUploadsRequest request) throws IOException {
        try {
            ListMultipartUploadsResponse page = bucket.send(client -> client.listMultipartUploads(request));
            bucket.caveats().listedUploads(true);
            return Optional.of(page);
        } catch (SdkException e) {
            if (!S3Errors.isDenied(e) && !S3Errors.isNotImplemented(e)) {
                throw bucket.failure(S3Operation.LIST_UPLOADS, e);
            }
            bucket.caveats().listedUploads(false);
            return Optional.empty();
        }
    }

    private void add(MultipartUpload upload, String prefix, List<OpenUpload> found) {
        // Some stores ignore the prefix of the request.
        if (upload.key().startsWith(bucket.key(prefix))) {
            String name = bucket.nameOf(upload.key());
            if (ObjectName.isValid(name)) {
                found.add(new OpenUpload(new ObjectName(name), upload.uploadId()));
            }
        }
    }

    /**
     * Aborts an upload, and checks that it is gone: a part that was in transit may arrive after the first attempt.
     *
     * @throws IOException if the upload still exists
     */
    void abort(OpenUpload upload) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            sendAbort(upload);
            if (isGone(upload)) {
                return;
            }
        }
        throw bucket.failure(
                Kind.WAIT,
                "still has parts of the upload of " + upload.name() + " after it was aborted",
                "They take up space until a later cleanup removes them. If they stay, add a lifecycle rule that aborts incomplete uploads.");
    }

    private void sendAbort(OpenUpload upload) throws IOException {
        try {
            bucket.send(client -> client.abortMultipartUpload(abort -> abort.bucket(bucket.bucketName())
                    .key(bucket.key(upload.name()))
                    .uploadId(upload.id())));
        } catch (SdkException e) {
            if (!S3Errors.isNotFound(e)) {
                throw bucket.failure(S3Operation.ABORT_UPLOAD, e);
            }
        }
    }

    private boolean isGone(OpenUpload upload) throws IOException {
        try {
            return bucket.send(client -> client.listParts(list -> list.bucket(bucket.bucketName())
                            .key(bucket.key(upload.name()))
                            .uploadId(upload.id())))
                    .parts()
                    .isEmpty();
        } catch (SdkException e) {
            if (S3Errors.isClientError(e) || S3Errors.isNotImplemented(e)) {
                // The upload is gone, or this request is not allowed. Then the response to the abort must suffice.
                return true;
            }
            throw bucket.failure(S3Operation.LIST_PARTS, e);
        }
    }
}
