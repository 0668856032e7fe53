package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.store.s3.CredentialAdvice.Client;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;

/** Finds the source of credentials that an AWS profile sets up. If it has several, the order is that of the SDK. Used once, by one thread. */
final class ProfileCredentials {

    private final CredentialChain chain;
    private final Set<String> visited = new HashSet<>();

    ProfileCredentials(CredentialChain chain) {
        this.chain = chain;
    }

    /** Returns empty if the profile says nothing about credentials. */
    Optional<CredentialSource> find() {
        AwsProfile profile = chain.profile();
        return profile.isMissing()
                ? Optional.of(CredentialSource.broken("", "Correct AWS_PROFILE: " + profile + " does not exist."))
                : find(profile);
    }

    private Optional<CredentialSource> find(AwsProfile profile) {
        visited.add(profile.name());
        Optional<String> role = profile.property("role_arn");
        Optional<String> token = profile.property("web_identity_token_file");
        if (role.isPresent() && token.isPresent()) {
            return Optional.of(webIdentity(profile, role.get(), Path.of(token.get())));
        }
        if (hasAny(profile, "sso_session", "sso_start_url", "sso_region", "sso_account_id", "sso_role_name")) {
            return Optional.of(login(profile, "single sign-on", "aws sso login", "sso and ssooidc", "sso/SsoClient"));
        }
        if (role.isPresent() && hasAny(profile, "source_profile", "credential_source")) {
            return Optional.of(role(profile, role.get()));
        }
        if (hasAny(profile, "login_session")) {
            return Optional.of(login(profile, "login", "aws login", "signin", "signin/SigninClient"));
        }
        if (hasAny(profile, "credential_process")) {
            CredentialAdvice advice = new CredentialAdvice(
                    "The credential_process of " + nameOf(profile),
                    "it has ended with an error, or has printed no keys",
                    "Run its command as the user of this process.",
                    Client.SDK);
            // The SDK quotes what the process has printed, also to its standard error.
            return Optional.of(ofSdk(profile, advice::explainWithoutError));
        }
        if (hasAny(profile, "aws_access_key_id", "aws_secret_access_key", "aws_session_token")) {
            CredentialAdvice advice = new CredentialAdvice(
                    "The access key of " + nameOf(profile),
                    "it is incomplete",
                    "Set both aws_access_key_id and aws_secret_access_key.",
                    Client.SDK);
            return Optional.of(ofSdk(profile, advice::explain));
        }
        return role.or(() -> token)
                .map(any -> withoutSource(
                        profile,
                        "it needs role_arn with source_profile, credential_source or web_identity_token_file"));
    }

    private static boolean hasAny(AwsProfile profile, String... keys) {
        return Stream.of(keys).anyMatch(key -> profile.property(key).isPresent());
    }

    private String nameOf(AwsProfile profile) {
        String selected = chain.profile().name();
        return profile + (profile.name().equals(selected) ? "" : " (the source of '" + selected + "')");
    }

    private CredentialSource webIdentity(AwsProfile profile, String role, Path token) {
        return StsRoles.withToken(
                chain.sts(),
                role,
                profile.property("role_session_name"),
                token,
                new CredentialAdvice(
                        "The web identity of " + nameOf(profile),
                        "the answer of STS is not understood",
                        "Check its web_identity_token_file, and that the role trusts the issuer of that token.",
                        Client.OWN));
    }

    /** @param client the class of the SDK that the login needs, below its package of services */
    private CredentialSource login(AwsProfile profile, String kind, String command, String modules, String client) {
        String source = "The " + kind + " of " + nameOf(profile);
        String resource = "software/amazon/awssdk/services/" + client + ".class";
        if (ProfileCredentialsProvider.class.getClassLoader().getResource(resource) == null) {
            return CredentialSource.broken(
                    source + " needs a library that is missing.",
                    "Add software.amazon.awssdk:" + modules + " to the class path.");
        }
        CredentialAdvice advice = new CredentialAdvice(
                source,
                "the session is missing or has expired, or the profile is incomplete",
                "Log in with " + command + " --profile " + profile.name()
                        + ", as a user who has access to the role of that profile.",
                Client.SDK);
        return ofSdk(profile, advice::explain);
    }

    private static CredentialSource ofSdk(
            AwsProfile profile, Function<RuntimeException, NoCredentialsException> explanation) {
        ProfileCredentialsProvider provider = ProfileCredentialsProvider.builder()
                .profileFile(profile.files())
                .profileName(profile.name())
                .build();
        return new CredentialSource(provider, explanation, provider::close);
    }

    private CredentialSource role(AwsProfile profile, String role) {
        return StsRoles.withKeys(
                chain.sts().in(profile.property("region")),
                role,
                profile,
                sourceOfRole(profile),
                new CredentialAdvice(
                        "The role of " + nameOf(profile),
                        "the answer of STS is not understood",
                        "Check that STS can be reached, and that the source of the profile may assume its role without MFA.",
                        Client.OWN));
    }

    private CredentialSource sourceOfRole(AwsProfile profile) {
        Optional<String> other = profile.property("source_profile");
        Optional<String> named = profile.property("credential_source");
        if (other.isEmpty()) {
            return switch (named.orElseThrow().toLowerCase(Locale.ROOT)) {
                case "environment" -> chain.keysOr(CredentialChain.withoutKeys());
                case "ecscontainer" -> chain.container();
                case "ec2instancemetadata" -> chain.machine();
                default ->
                    withoutSource(
                            profile, "credential_source must be Environment, EcsContainer or Ec2InstanceMetadata");
            };
        }
        if (named.isPresent()) {
            return withoutSource(profile, "it has both source_profile and credential_source");
        }
        if (visited.contains(other.get())) {
            return withoutSource(profile, "source_profile leads in a circle");
        }
        AwsProfile source = new AwsProfile(profile.files(), other.get());
        return find(source).orElseGet(() -> withoutSource(profile, source + " does not exist or has no credentials"));
    }

    private CredentialSource withoutSource(AwsProfile profile, String clause) {
        return CredentialSource.broken(
                "The role of " + nameOf(profile) + " has no source: " + clause + ".",
                "Give it one source that may assume it.");
    }
}
