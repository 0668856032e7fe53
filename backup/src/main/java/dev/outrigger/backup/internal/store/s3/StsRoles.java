package dev.outrigger.backup.internal.store.s3;

import java.nio.file.Path;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * Gets the credentials of roles from STS. Only this class needs the module {@code sts}.
 *
 * <p>The SDK can do that by itself. But its client knows neither our proxy nor our authorities, and starts a thread for the whole process.
 * Stores such as MinIO and Ceph serve STS at their own address, with the same certificate.
 */
final class StsRoles {

    static final String USUAL_CAUSE = "the answer of STS is not understood";

    private StsRoles() {}

    /** How STS is reached: as the store is. */
    record Access(SdkHttpClient http, Region region, ClientOverrideConfiguration configuration) {}

    /** Assumes a role with the token in a file, such as that of a Kubernetes service account. */
    static CredentialSource withToken(
            CredentialChain chain, String role, Optional<String> session, Path token, CredentialAdvice advice) {
        StsClient sts = client(chain, Optional.empty(), AnonymousCredentialsProvider.create());
        StsWebIdentityTokenFileCredentialsProvider provider = StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(sts)
                .roleArn(role)
                .roleSessionName(session.orElse(null))
                .webIdentityTokenFile(token)
                .build();
        return new CredentialSource(provider, advice::explain, () -> {
            provider.close();
            sts.close();
        });
    }

    /** Assumes the role of a profile with the credentials of another source, and releases that one too. */
    static CredentialSource withKeys(
            CredentialChain chain, String role, AwsProfile profile, CredentialSource keys, CredentialAdvice advice) {
        StsClient sts = client(chain, profile.property("region"), keys::resolve);
        // The default is that of the SDK, because a trust policy can depend on it.
        String session = profile.property("role_session_name").orElse("aws-sdk-java-" + System.currentTimeMillis());
        StsAssumeRoleCredentialsProvider provider = StsAssumeRoleCredentialsProvider.builder()
                .stsClient(sts)
                .refreshRequest(request -> request.roleArn(role)
                        .roleSessionName(session)
                        .externalId(profile.property("external_id").orElse(null)))
                .build();
        return new CredentialSource(provider, advice::explain, () -> {
            provider.close();
            sts.close();
            keys.release().run();
        });
    }

    private static StsClient client(
            CredentialChain chain, Optional<String> region, AwsCredentialsProvider credentials) {
        Access access = chain.sts();
        return StsClient.builder()
                .httpClient(access.http())
                .region(region.map(Region::of).orElse(access.region()))
                .credentialsProvider(credentials)
                .overrideConfiguration(access.configuration().toBuilder()
                        .defaultProfileFile(chain.profile().files())
                        .build())
                .build();
    }
}
