package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectsRequest;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

/**
 * Sends {@code DeleteObjects}. It names no version, so it needs the same permission as {@code DeleteObject}, and has the same effect under Object
 * Lock.
 *
 * <p>It interprets no error. A store may lack the request, a proxy may refuse it, and the error of a single key has no status. So only the keys that
 * the store confirms count as deleted.
 */
final class S3BatchDelete {

    private S3BatchDelete() {}

    /** Returns the names whose deletion the store has not confirmed. */
    static List<ObjectName> send(S3Bucket bucket, List<ObjectName> names) throws IOException {
        names.forEach(name -> bucket.connection().lengths().forget(bucket.location(), name));
        List<DeletedObject> deleted = request(bucket, names);
        // Not every store mentions its delete markers here, so silence does not show a bucket without versions.
        if (deleted.stream().anyMatch(object -> Boolean.TRUE.equals(object.deleteMarker()))) {
            bucket.caveats().deleted(true);
        }
        Set<String> keys = deleted.stream().map(DeletedObject::key).collect(Collectors.toSet());
        return names.stream().filter(name -> !keys.contains(bucket.key(name))).toList();
    }

    private static List<DeletedObject> request(S3Bucket bucket, List<ObjectName> names) throws IOException {
        List<ObjectIdentifier> keys = names.stream()
                .map(name -> ObjectIdentifier.builder().key(bucket.key(name)).build())
                .toList();
        try {
            return bucket.send(client -> client.deleteObjects(
                            request -> request.bucket(bucket.bucketName()).delete(delete -> delete.objects(keys))))
                    .deleted();
        } catch (SdkException e) {
            if (bucket.failure(S3Operation.DELETE_OBJECT, e) instanceof InterruptedIOException interrupted) {
                throw interrupted;
            }
            return List.of();
        }
    }

    /** Replaces the CRC32 that the SDK sends with this request by an MD5. Amazon takes either, but older MinIO and Dell ECS only the MD5. */
    static final class Md5Header implements ExecutionInterceptor {

        @Override
        public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
            if (!(context.request() instanceof DeleteObjectsRequest)) {
                return context.httpRequest();
            }
            attributes.putAttribute(SdkExecutionAttribute.RESOLVED_CHECKSUM_SPECS, null);
            try (InputStream body =
                    context.requestBody().orElseThrow().contentStreamProvider().newStream()) {
                return context.httpRequest().toBuilder()
                        .putHeader(
                                "Content-MD5",
                                PartBuffer.of(body.readAllBytes()).md5())
                        .build();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
