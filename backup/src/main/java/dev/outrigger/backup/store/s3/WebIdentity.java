package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreException.Kind;
import java.nio.file.Path;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * Gets credentials for the token of a Kubernetes service account. Only this class needs the module {@code sts}.
 *
 * <p>The default chain of the SDK can do that too. But its client ignores the proxy and starts a thread for the whole process, and if STS refuses,
 * the chain goes on with the role of the machine and hides the reason.
 */
final class WebIdentity {

    private WebIdentity() {}

    static CredentialSource source(
            String tokenFile,
            S3Environment environment,
            SdkHttpClient http,
            Region region,
            ClientOverrideConfiguration configuration)
            throws StoreException {
        String role = environment
                .first("aws.roleArn", "AWS_ROLE_ARN")
                .orElseThrow(() -> new StoreException(
                        Kind.REFUSED,
                        "AWS_WEB_IDENTITY_TOKEN_FILE is set, but AWS_ROLE_ARN is not.",
                        "Set it to the role that the token may assume."));
        StsClient sts = StsClient.builder()
                .httpClient(http)
                .region(region)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .overrideConfiguration(configuration)
                .build();
        StsWebIdentityTokenFileCredentialsProvider provider = StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(sts)
                .roleArn(role)
                .webIdentityTokenFile(Path.of(tokenFile))
                .build();
        return new CredentialSource(
                provider,
                NoCredentialsException.advise(
                        "Check that the file in AWS_WEB_IDENTITY_TOKEN_FILE can be read, and that STS can be reached."),
                true,
                () -> {
                    provider.close();
                    sts.close();
                });
    }
}
