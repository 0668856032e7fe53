package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/** One multipart upload. Used by one thread. */
final class S3Upload {

    private final S3Bucket bucket;
    private final ObjectName name;
    private final String id;
    private final boolean mayHaveDuplicate;
    private final List<CompletedPart> parts = new ArrayList<>();

    private S3Upload(S3Bucket bucket, ObjectName name, String id, boolean mayHaveDuplicate) {
        this.bucket = bucket;
        this.name = name;
        this.id = id;
        this.mayHaveDuplicate = mayHaveDuplicate;
    }

    /**
     * Begins an upload whose object gets a token in its metadata.
     *
     * @param again whether an earlier call has failed, which may have begun an upload too
     */
    static S3Upload begin(S3Bucket bucket, ObjectName name, String token, boolean again) throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        String id = bucket.call(
                S3Operation.CREATE_UPLOAD,
                client -> client.createMultipartUpload(create -> create.bucket(bucket.bucketName())
                                .key(bucket.key(name))
                                .metadata(Map.of(S3ConditionalWrites.TOKEN_METADATA_KEY, token))
                                .storageClass(bucket.connection()
                                        .settings()
                                        .storageClass()
                                        .orElse(null))
                                .overrideConfiguration(
                                        override -> override.putExecutionAttribute(AttemptCount.ATTEMPTS, attempts)))
                        .uploadId());
        return new S3Upload(bucket, name, id, again || attempts.get() > 1);
    }

    /** Sends the next part. After a failure, the next call sends the part with the same number. */
    void add(PartBuffer content) throws IOException {
        int number = parts.size() + 1;
        if (number > PartBuffers.MAX_PARTS) {
            throw bucket.failure(
                    Kind.REFUSED,
                    "cannot take " + name + ", which has grown beyond its announced size and needs more than "
                            + PartBuffers.MAX_PARTS + " parts",
                    "Check that the files of the shard do not grow during the backup, and back up again.");
        }
        UploadPartResponse response = bucket.call(
                S3Operation.UPLOAD_PART,
                client -> client.uploadPart(
                        part -> part.bucket(bucket.bucketName())
                                .key(bucket.key(name))
                                .uploadId(id)
                                .partNumber(number)
                                .contentMD5(content.md5())
                                .overrideConfiguration(override -> override.apiCallAttemptTimeout(
                                        bucket.connection().timeout(content.length()))),
                        content.body()));
        parts.add(
                CompletedPart.builder().partNumber(number).eTag(response.eTag()).build());
    }

    /** Completes the object, and returns its ETag. Some stores support no condition here, so the caller checks the name before. */
    String complete(Optional<String> condition) {
        try {
            return sendComplete(condition);
        } catch (SdkException e) {
            if (condition.isPresent() && S3Errors.isNotImplemented(e)) {
                return sendComplete(Optional.empty());
            }
            throw e;
        }
    }

    private String sendComplete(Optional<String> condition) {
        return bucket.send(client -> client.completeMultipartUpload(complete -> complete.bucket(bucket.bucketName())
                        .key(bucket.key(name))
                        .uploadId(id)
                        .ifNoneMatch(condition.orElse(null))
                        .overrideConfiguration(override -> override.apiCallAttemptTimeout(
                                bucket.connection().timeoutOfCompletion()))
                        .multipartUpload(upload -> upload.parts(parts))))
                .eTag();
    }

    /**
     * Aborts other uploads of the same name. If the response to the first request was lost, a retry has begun a second upload. Called when
     * the object exists: then no other upload of that name can be completed.
     */
    void abortDuplicates() throws IOException {
        if (mayHaveDuplicate) {
            S3OpenUploads uploads = new S3OpenUploads(bucket);
            for (S3OpenUploads.OpenUpload open : uploads.list(name.value())) {
                if (open.name().equals(name)) {
                    uploads.abort(open);
                }
            }
        }
    }

    void abort() throws IOException {
        new S3OpenUploads(bucket).abort(new S3OpenUploads.OpenUpload(name, id));
    }
}
