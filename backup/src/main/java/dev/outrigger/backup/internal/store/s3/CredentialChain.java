package dev.outrigger.backup.internal.store.s3;

import static dev.outrigger.backup.internal.store.s3.NoCredentialsException.advise;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.s3.CredentialAdvice.Client;
import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;

/**
 * Chooses the source of credentials. The order is that of the SDK's default chain, but the first source that is set up is the only one that is
 * asked. The SDK goes on after a failure, hides its reason, and then keeps the role of the machine until the process ends.
 */
record CredentialChain(S3Environment environment, AwsProfile profile, StsRoles.Access sts) {

    /** Returns the source. Sends no request. */
    CredentialSource choose(S3Settings settings) throws StoreException {
        if (settings.credentials().isPresent()) {
            return ofHost(settings.credentials().get());
        }
        return keysOr(keys().isPresent() ? withoutKeys() : firstAfterKeys());
    }

    private MalformedAwsSettingsException withoutSts(NoClassDefFoundError e) {
        return new MalformedAwsSettingsException(
                new Diagnosis(
                        "AWS_WEB_IDENTITY_TOKEN_FILE or " + profile
                                + " names a role, but the library for it is missing.",
                        "Add software.amazon.awssdk:sts to the class path."),
                e);
    }

    private static CredentialSource ofHost(Supplier<S3Credentials> host) {
        Diagnosis diagnosis = advise("The application has failed to supply its own S3 keys. Check where it keeps them.")
                .andLogHas("its error");
        return new CredentialSource(
                () -> {
                    S3Credentials keys = host.get();
                    return toAws(keys.accessKey(), keys.secretKey(), keys.sessionToken());
                },
                e -> new NoCredentialsException(diagnosis, false, e),
                () -> {});
    }

    private static AwsCredentials toAws(String accessKey, String secretKey, Optional<String> sessionToken) {
        return sessionToken
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(accessKey, secretKey, token))
                .orElseGet(() -> AwsBasicCredentials.create(accessKey, secretKey));
    }

    /** Looks for keys at each request, because a host can set and rotate the system properties while it runs. */
    CredentialSource keysOr(CredentialSource other) {
        return new CredentialSource(() -> keys().orElse(other).resolve(), other.explanation(), other.release());
    }

    static CredentialSource withoutKeys() {
        return CredentialSource.broken("No access key is set.", "Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.");
    }

    private Optional<CredentialSource> keys() {
        return keys(environment::first, "aws.accessKeyId", "aws.secretAccessKey", "aws.sessionToken")
                .or(() -> keys(environment::first, "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"));
    }

    /** Unlike the providers of the SDK, this tells a key that lacks its other half from no key. */
    static Optional<CredentialSource> keys(
            Function<String, Optional<String>> values, String accessName, String secretName, String tokenName) {
        Optional<String> access = values.apply(accessName);
        Optional<String> secret = values.apply(secretName);
        if (access.isPresent() && secret.isPresent()) {
            AwsCredentials keys = toAws(access.get(), secret.get(), values.apply(tokenName));
            return Optional.of(new CredentialSource(() -> keys, withoutKeys().explanation(), () -> {}));
        }
        return access.or(() -> secret)
                .map(any -> CredentialSource.broken(
                        "Only one of " + accessName + " and " + secretName + " is set.", "Set both, or neither."));
    }

    private CredentialSource firstAfterKeys() throws StoreException {
        Optional<String> token = environment.first("aws.webIdentityTokenFile", "AWS_WEB_IDENTITY_TOKEN_FILE");
        try {
            return token.isPresent() ? webIdentity(Path.of(token.get())) : ReloadingCredentials.of(this);
        } catch (NoClassDefFoundError e) {
            throw withoutSts(e);
        }
    }

    /** Returns the source of the profile, or the next one if the profile says nothing about credentials. */
    CredentialSource profileOrLater() throws MalformedAwsSettingsException {
        profile.requireReadable("the credentials", "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
        if (profile.isMissing()) {
            return CredentialSource.broken("", "Correct AWS_PROFILE: " + profile + " does not exist.");
        }
        if (!ProfileCredentials.isSetUp(profile)) {
            return containerVariable().isPresent() ? container() : machine();
        }
        try {
            return new ProfileCredentials(this).of(profile, 0);
        } catch (NoClassDefFoundError e) {
            throw withoutSts(e);
        }
    }

    private CredentialSource webIdentity(Path token) throws StoreException {
        String role = environment
                .first("aws.roleArn", "AWS_ROLE_ARN")
                .orElseThrow(() -> new StoreException(
                        Kind.REFUSED,
                        "AWS_WEB_IDENTITY_TOKEN_FILE is set, but AWS_ROLE_ARN is not.",
                        "Set it to the role that the token may assume."));
        if (environment
                .first("aws.endpointUrlSts", "aws.endpointUrl", "AWS_ENDPOINT_URL_STS", "AWS_ENDPOINT_URL")
                .or(() -> profile.endpoint("sts"))
                .isEmpty()) {
            profile.requireReadable("the endpoint of STS", "set AWS_ENDPOINT_URL_STS");
        }
        return StsRoles.withToken(
                this,
                role,
                environment.first("aws.roleSessionName", "AWS_ROLE_SESSION_NAME"),
                token,
                new CredentialAdvice(
                        "The web identity",
                        StsRoles.USUAL_CAUSE,
                        "Check that the file in AWS_WEB_IDENTITY_TOKEN_FILE can be read, and that STS can be reached.",
                        Client.OWN_WEB_IDENTITY));
    }

    private Optional<String> containerVariable() {
        String relative = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
        String full = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
        return environment
                .first("aws.containerCredentialsPath", relative)
                .map(any -> relative)
                .or(() -> environment
                        .first("aws.containerCredentialsFullUri", full)
                        .map(any -> full));
    }

    /** Returns the endpoint that Amazon ECS and EKS Pod Identity give to a container. */
    CredentialSource container() {
        Optional<String> variable = containerVariable();
        if (variable.isEmpty()) {
            return CredentialSource.broken(
                    "The container has no endpoint for credentials.",
                    "Give it a role, or correct credential_source in the AWS profile.");
        }
        CredentialAdvice advice = new CredentialAdvice(
                "The container endpoint in " + variable.get(),
                "its address is not allowed, or it has no keys for this container",
                "Check that the agent of EKS Pod Identity or ECS is running, that the pod or task has a role,"
                        + " and the token in AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE.",
                Client.SDK);
        Diagnosis malformed = new Diagnosis(
                advice.source() + " has failed: its address or its token is malformed.",
                "Correct the address, or remove the line break from the token.");
        ContainerCredentialsProvider provider =
                ContainerCredentialsProvider.builder().build();
        return new CredentialSource(
                provider,
                // The JDK quotes a header that it rejects, so the log must not get that error.
                e -> S3Errors.cause(e, IllegalArgumentException.class).isPresent()
                        ? new NoCredentialsException(malformed, false, null)
                        : advice.explain(e),
                provider::close);
    }

    /** Returns the role of the machine. It needs no setting, so its failure may also mean that the operator has forgotten another source. */
    CredentialSource machine() {
        String remedy = "Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, "
                + (profile.exists() ? "add keys to " + profile : "name a profile in AWS_PROFILE")
                + ", or give the machine a role.";
        boolean isDisabled = SdkSystemSetting.AWS_EC2_METADATA_DISABLED
                .getStringValue()
                .filter(Boolean::parseBoolean)
                .isPresent();
        if (isDisabled) {
            return CredentialSource.broken("", remedy + " AWS_EC2_METADATA_DISABLED turns that role off.");
        }
        CredentialAdvice advice = new CredentialAdvice(
                "The metadata service of the machine",
                "it has no role",
                remedy + " In a container, that role needs a hop limit of 2.",
                Client.SDK);
        InstanceProfileCredentialsProvider provider = InstanceProfileCredentialsProvider.builder()
                .profileFile(profile.files())
                .profileName(profile.name())
                .build();
        return new CredentialSource(provider, advice::explainBriefly, provider::close);
    }
}
