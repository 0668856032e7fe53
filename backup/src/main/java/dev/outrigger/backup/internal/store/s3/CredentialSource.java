package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.Diagnosis;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

/**
 * One source of credentials, as {@link CredentialChain} has chosen it. Safe for use by many threads.
 *
 * @param explanation turns a failure of the provider into what clients read
 * @param release closes what the provider uses
 */
record CredentialSource(
        AwsCredentialsProvider provider,
        Function<RuntimeException, NoCredentialsException> explanation,
        Runnable release) {

    /** Returns a source that is set up wrongly, and so fails each request. */
    static CredentialSource broken(String cause, String remedy) {
        return broken(new Diagnosis(cause, remedy), null);
    }

    static CredentialSource broken(Diagnosis diagnosis, @Nullable Throwable error) {
        return new CredentialSource(
                () -> {
                    throw new IllegalStateException(diagnosis.cause(), error);
                },
                e -> new NoCredentialsException(diagnosis, false, e),
                () -> {});
    }

    /** Returns the current credentials. Wraps any failure so that it can be recognized after the SDK has passed it on. */
    AwsCredentials resolve() {
        try {
            return provider.resolveCredentials();
        } catch (RuntimeException e) {
            // If the source of a role has failed, it has explained that.
            throw S3Errors.cause(e, NoCredentialsException.class).orElseGet(() -> explanation.apply(e));
        }
    }
}
