package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.spi.S3Settings;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** Asks for server-side encryption in every request that begins an object. A bucket's policy may refuse any that does not. */
record EncryptionHeaders(S3Settings settings) implements ExecutionInterceptor {

    @Override
    public SdkRequest modifyRequest(Context.ModifyRequest context, ExecutionAttributes attributes) {
        if (settings.encryption().isEmpty()) {
            return context.request();
        }
        String algorithm = settings.encryption().get();
        String key = settings.kmsKey().orElse(null);
        if (context.request() instanceof PutObjectRequest put) {
            return put.toBuilder()
                    .serverSideEncryption(algorithm)
                    .ssekmsKeyId(key)
                    .build();
        }
        if (context.request() instanceof CreateMultipartUploadRequest create) {
            return create.toBuilder()
                    .serverSideEncryption(algorithm)
                    .ssekmsKeyId(key)
                    .build();
        }
        return context.request();
    }
}
