package dev.outrigger.backup.store.s3;

import static java.util.Objects.requireNonNullElse;

import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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

    /**
     * An open upload.
     *
     * @param name of the object that is uploaded
     * @param id of the upload
     */
    record OpenUpload(ObjectName name, String id) {}

    /**
     * Lists the uploads of objects whose names begin with a prefix.
     *
     * @throws StoreException if the store says that there are more uploads, but not how to get them
     */
    List<OpenUpload> list(String prefix) throws IOException {
        List<OpenUpload> found = new ArrayList<>();
        ListMultipartUploadsRequest next = ListMultipartUploadsRequest.builder()
                .bucket(bucket.bucketName())
                .prefix(bucket.key(prefix))
                .build();
        while (true) {
            ListMultipartUploadsRequest request = next;
            ListMultipartUploadsResponse page =
                    bucket.call(() -> bucket.client().listMultipartUploads(request));
            page.uploads().forEach(upload -> add(upload, prefix, found));
            if (!Boolean.TRUE.equals(page.isTruncated())) {
                return found;
            }
            String key = requireNonNullElse(page.nextKeyMarker(), "");
            next = request.toBuilder()
                    .keyMarker(key)
                    .uploadIdMarker(page.nextUploadIdMarker())
                    .build();
            if (key.isEmpty() || next.equals(request)) {
                throw new StoreException("location: " + bucket.location()
                        + ": the list of uploads is cut, and its next page is unknown (expected: all uploads)");
            }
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
            if (sendAbort(upload) && isGone(upload)) {
                return;
            }
        }
        throw new StoreException("location: " + bucket.location() + ": the upload of " + upload.name()
                + " is still there after it was aborted (expected: to be gone)");
    }

    private boolean sendAbort(OpenUpload upload) throws IOException {
        try {
            bucket.client()
                    .abortMultipartUpload(abort -> abort.bucket(bucket.bucketName())
                            .key(bucket.key(upload.name()))
                            .uploadId(upload.id()));
            return true;
        } catch (SdkException e) {
            if (S3Errors.isNotFound(e)) {
                return true;
            }
            throw S3Errors.translate(e, bucket.location());
        }
    }

    private boolean isGone(OpenUpload upload) throws IOException {
        try {
            return bucket.client()
                    .listParts(list -> list.bucket(bucket.bucketName())
                            .key(bucket.key(upload.name()))
                            .uploadId(upload.id()))
                    .parts()
                    .isEmpty();
        } catch (SdkException e) {
            if (S3Errors.isClientError(e) || S3Errors.isNotImplemented(e)) {
                return true; // The upload is gone, or this request is not allowed. Then the response to the abort must
                // suffice.
            }
            throw S3Errors.translate(e, bucket.location());
        }
    }
}
