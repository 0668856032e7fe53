package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.store.Diagnosis;
import java.util.Optional;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/** The profile that the AWS SDK uses. Errors quote nothing from the files except names of profiles. */
record AwsProfile(ProfileFile files, String name) {

    private static final String DEFAULT = "default";

    /** Reads the AWS config and credentials files of this process. */
    static AwsProfile load() throws MalformedAwsSettingsException {
        String name = ProfileFileSystemSetting.AWS_PROFILE
                .getStringValue()
                .filter(value -> !value.isBlank())
                .orElse(DEFAULT);
        try {
            return new AwsProfile(ProfileFile.defaultProfileFile(), name);
        } catch (RuntimeException e) {
            throw new MalformedAwsSettingsException(
                    new Diagnosis(
                                    "The AWS profile '" + name + "' cannot be read.",
                                    "Check the syntax and the permissions of the files config and credentials,"
                                            + " by default in ~/.aws.")
                            .andLogHas("the error"),
                    e);
        }
    }

    Optional<String> property(String key) {
        return files.profile(name).flatMap(profile -> profile.property(key)).filter(value -> !value.isBlank());
    }

    /** Returns the endpoint for S3, which may be malformed. */
    Optional<String> endpoint() {
        return property("services")
                .flatMap(section -> files.getSection("services", section))
                .flatMap(services -> services.property("s3.endpoint_url"))
                .or(() -> property("endpoint_url"));
    }

    /** Describes a profile or section name that does not exist. The SDK silently ignores it, and may use another store with other credentials. */
    Optional<String> mistake() {
        if (isMissing()) {
            return Optional.of(this + " does not exist");
        }
        return property("services")
                .filter(section -> files.getSection("services", section).isEmpty())
                .map(section -> this + " names a section of services that does not exist");
    }

    boolean exists() {
        return files.profile(name).isPresent();
    }

    /** Tells whether the operator has named a profile that does not exist. */
    boolean isMissing() {
        return !name.equals(DEFAULT) && !exists();
    }

    /** Tells whether a client takes anything from the profile. If not, the profile may be meant for another store. */
    static boolean isUsedWith(S3Settings settings) {
        return settings.endpoint().isEmpty() || settings.credentials().isEmpty();
    }

    @Override
    public String toString() {
        return "the AWS profile '" + name + "'";
    }
}
