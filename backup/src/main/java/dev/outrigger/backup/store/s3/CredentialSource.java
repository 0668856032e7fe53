package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.store.Diagnosis;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreException.Kind;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;

/**
 * Where the credentials of a client come from: the host, a web identity, or the default chain of the AWS SDK. Safe for use by many threads.
 *
 * @param diagnosis what clients read if the provider fails
 * @param webIdentity whether the provider sends only {@link S3Operation#ASSUME_ROLE}
 * @param release closes what the provider uses
 */
record CredentialSource(AwsCredentialsProvider provider, Diagnosis diagnosis, boolean webIdentity, Runnable release) {

    /**
     * Chooses the source. Sends no request.
     *
     * @param http used for requests to STS, as are {@code region} and {@code configuration}
     */
    static CredentialSource of(
            S3Settings settings,
            S3Environment environment,
            AwsProfile profile,
            SdkHttpClient http,
            Region region,
            ClientOverrideConfiguration configuration)
            throws StoreException {
        if (settings.credentials().isPresent()) {
            Supplier<S3Credentials> keys = settings.credentials().get();
            return new CredentialSource(
                    () -> toAws(keys.get()),
                    NoCredentialsException.advise(
                                    "The application has failed to supply its own S3 keys. Check where it keeps them.")
                            .andLogHas("its error"),
                    false,
                    () -> {});
        }
        Optional<String> tokenFile = environment.first("aws.webIdentityTokenFile", "AWS_WEB_IDENTITY_TOKEN_FILE");
        // Access keys have priority over a web identity, as in the SDK's default chain.
        if (tokenFile.isPresent()
                && environment.first("aws.accessKeyId", "AWS_ACCESS_KEY_ID").isEmpty()) {
            try {
                return WebIdentity.source(tokenFile.get(), environment, http, region, configuration);
            } catch (NoClassDefFoundError e) {
                throw new StoreException(
                        Kind.REFUSED,
                        new Diagnosis(
                                "AWS_WEB_IDENTITY_TOKEN_FILE is set, but the library for it is missing.",
                                "Add software.amazon.awssdk:sts to the class path."),
                        e);
            }
        }
        DefaultCredentialsProvider chain =
                DefaultCredentialsProvider.builder().profileName(profile.name()).build();
        return new CredentialSource(chain, profile.diagnosisWithoutCredentials(), false, chain::close);
    }

    private static AwsCredentials toAws(S3Credentials keys) {
        return keys.sessionToken()
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(keys.accessKey(), keys.secretKey(), token))
                .orElseGet(() -> AwsBasicCredentials.create(keys.accessKey(), keys.secretKey()));
    }

    /** Returns the current credentials. Wraps any failure so that it can be recognized after the SDK has passed it on. */
    AwsCredentials resolve() {
        try {
            return provider.resolveCredentials();
        } catch (RuntimeException e) {
            throw new NoCredentialsException(diagnosis, webIdentity, e);
        }
    }
}
