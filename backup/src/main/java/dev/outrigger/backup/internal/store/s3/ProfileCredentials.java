package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.s3.CredentialAdvice.Client;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;

/** The credentials of an AWS profile. The SDK interprets the profile, unless it has a role, which {@link StsRoles} must assume. */
record ProfileCredentials(CredentialChain chain) {

    /** Tells whether a profile is meant to give credentials, so that its failure must not lead to another source. */
    static boolean isSetUp(AwsProfile profile) {
        return profile.has("aws_(access_key_id|secret_access_key|session_token)|sso_.*|login_session"
                + "|credential_process|role_arn|web_identity_token_file");
    }

    /** @param depth how many roles lead to this profile */
    CredentialSource of(AwsProfile profile, int depth) {
        String name = profile
                + (depth == 0 ? "" : " (the source of '" + chain.profile().name() + "')");
        Optional<String> role = profile.property("role_arn");
        Optional<String> token = profile.property("web_identity_token_file");
        if (role.isPresent() && token.isPresent()) {
            CredentialAdvice advice = new CredentialAdvice(
                    "The web identity of " + name,
                    StsRoles.USUAL_CAUSE,
                    "Check its web_identity_token_file, and that the role trusts the issuer of that token.",
                    Client.OWN);
            return StsRoles.withToken(
                    chain, role.get(), profile.property("role_session_name"), Path.of(token.get()), advice);
        }
        if (role.isPresent() && profile.has("source_profile|credential_source")) {
            CredentialAdvice advice = new CredentialAdvice(
                    "The role of " + name,
                    StsRoles.USUAL_CAUSE,
                    "Check that STS can be reached, and that the source of the profile may assume its role without MFA.",
                    Client.OWN);
            return StsRoles.withKeys(chain, role.get(), profile, sourceOfRole(profile, depth), advice);
        }
        ProfileCredentialsProvider provider = ProfileCredentialsProvider.builder()
                .profileFile(profile.files())
                .profileName(profile.name())
                .build();
        return new CredentialSource(provider, e -> explain(e, profile, name), provider::close);
    }

    private CredentialSource sourceOfRole(AwsProfile profile, int depth) {
        Optional<AwsProfile> other = profile.property("source_profile").map(profile::named);
        String named = profile.property("credential_source").orElse("").toLowerCase(Locale.ROOT);
        if (other.isPresent()
                && named.isEmpty()
                && depth < profile.files().profiles().size()) {
            // As in the AWS CLI, the keys of a source come before its role. So a profile can be its own source.
            return CredentialChain.keys(
                            other.get()::property, "aws_access_key_id", "aws_secret_access_key", "aws_session_token")
                    .orElseGet(() -> of(other.get(), depth + 1));
        }
        return switch (other.isPresent() ? "" : named) {
            case "environment" -> chain.keysOr(CredentialChain.withoutKeys());
            case "ecscontainer" -> chain.container();
            case "ec2instancemetadata" -> chain.machine();
            default ->
                CredentialSource.broken(
                        "The role of " + profile + " has no source that may assume it.",
                        "Set either a source_profile that leads to credentials, or credential_source to Environment,"
                                + " EcsContainer or Ec2InstanceMetadata.");
        };
    }

    private static NoCredentialsException explain(RuntimeException e, AwsProfile profile, String name) {
        boolean isSso = profile.has("sso_.*");
        if (isSso || profile.has("login_session")) {
            String login = "Log in with aws " + (isSso ? "sso " : "") + "login --profile " + profile.name()
                    + ", as a user who has access to the role of that profile.";
            String library =
                    "Add software.amazon.awssdk:" + (isSso ? "sso and ssooidc" : "signin") + " to the class path.";
            boolean lacksLibrary =
                    S3Errors.cause(e, ClassNotFoundException.class).isPresent();
            return new CredentialAdvice(
                            "The login of " + name,
                            lacksLibrary
                                    ? "a library is missing"
                                    : "the session is missing or has expired, or the profile is incomplete",
                            lacksLibrary ? library : login,
                            Client.SDK)
                    .explain(e);
        }
        if (profile.has("credential_process")) {
            // The SDK quotes what the process has printed, also to its standard error.
            return new CredentialAdvice(
                            "The credential_process of " + name,
                            "it has ended with an error, or has printed no keys",
                            "Run its command as the user of this process.",
                            Client.SDK)
                    .explainWithoutError(e);
        }
        return new CredentialAdvice(
                        "The use of " + name,
                        profile.exists() ? "it is incomplete" : "it does not exist",
                        "Give it both aws_access_key_id and aws_secret_access_key, or role_arn with source_profile,"
                                + " credential_source or web_identity_token_file.",
                        Client.SDK)
                .explain(e);
    }
}
