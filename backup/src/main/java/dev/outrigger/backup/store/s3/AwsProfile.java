package dev.outrigger.backup.store.s3;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/** The profile that the AWS SDK uses, and what an error says about it. Of its content, errors show only names of profiles. */
record AwsProfile(ProfileFile files, String name) {

    private static final String DEFAULT = "default";
    private static final String SSO_CLIENT = "software/amazon/awssdk/services/sso/SsoClient.class";

    /** Reads the files of this process. */
    static AwsProfile load() throws MalformedAwsSettingsException {
        String name = ProfileFileSystemSetting.AWS_PROFILE
                .getStringValue()
                .filter(value -> !value.isBlank())
                .orElse(DEFAULT);
        try {
            return new AwsProfile(ProfileFile.defaultProfileFile(), name);
        } catch (RuntimeException e) {
            throw new MalformedAwsSettingsException(
                    "the AWS profile '" + name
                            + "' cannot be read (expected: well-formed files config and credentials); the log has more",
                    e);
        }
    }

    Optional<String> property(String key) {
        return files.profile(name).flatMap(profile -> profile.property(key)).filter(value -> !value.isBlank());
    }

    /** Describes a misspelt name. The SDK passes over it in silence, and may then ask another store with other credentials. */
    Optional<String> mistake() {
        if (isMissing()) {
            return Optional.of(this + " does not exist");
        }
        return property("services")
                .filter(section -> files.getSection("services", section).isEmpty())
                .map(section -> this + " names a section of services that does not exist");
    }

    private boolean isMissing() {
        return !name.equals(DEFAULT) && files.profile(name).isEmpty();
    }

    /** Says what is needed if the default chain of the SDK has found no credentials. */
    String expectedCredentials() {
        if (isMissing()) {
            return "a profile that exists in AWS_PROFILE, not '" + name + "'";
        }
        Optional<String> login = singleSignOn().map(profile -> "a current login by aws sso login --profile " + profile);
        if (login.isPresent() && AwsProfile.class.getClassLoader().getResource(SSO_CLIENT) == null) {
            return "software.amazon.awssdk:sso and ssooidc on the class path, for the single sign-on of " + this;
        }
        if (property("role_arn").isPresent()) {
            return login.map(text -> text + ", and ").orElse("") + "a role in " + this
                    + " that its source may assume without MFA; the log has more";
        }
        if (login.isPresent()) {
            return login.get() + ", with access to the role of that profile; the log has more";
        }
        if (property("credential_process").isPresent()) {
            return "a credential_process in " + this + " that succeeds; the log has more";
        }
        return "some in the settings, or where the AWS SDK looks for them"
                + (files.profile(name).isPresent() ? "; " + this + " gives none" : "");
    }

    /** Returns the name of the profile with single sign-on, which may be the source of a role. */
    private Optional<String> singleSignOn() {
        Set<String> seen = new HashSet<>();
        Optional<Profile> next = files.profile(name);
        while (next.isPresent() && seen.add(next.get().name())) {
            if (next.get().properties().keySet().stream().anyMatch(key -> key.startsWith("sso_"))) {
                return next.map(Profile::name);
            }
            next = next.get().property("source_profile").flatMap(files::profile);
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return "the AWS profile '" + name + "'";
    }
}
