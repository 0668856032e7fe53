package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/**
 * The profile that the AWS SDK uses. Errors quote nothing from the files except names of profiles.
 *
 * @param files without those that cannot be read
 */
record AwsProfile(ProfileFile files, String name, List<Flaw> flaws) {

    private static final String DEFAULT = "default";

    /** Only the message of the SDK has the number of the line. */
    private static final Pattern LINE = Pattern.compile("on (line \\d+)$");

    /** Reads the AWS config and credentials files of this process. */
    static AwsProfile load() {
        String name = ProfileFileSystemSetting.AWS_PROFILE
                .getStringValue()
                .filter(value -> !value.isBlank())
                .orElse(DEFAULT);
        ProfileFile.Aggregator files = ProfileFile.aggregator();
        List<Flaw> flaws = new ArrayList<>();
        for (AwsFile file : AwsFile.ofProcess()) {
            // The SDK would also skip a file that this process may not read, and then use another store.
            try {
                if (file.exists()) {
                    files.addFile(ProfileFile.builder()
                            .content(file.path())
                            .type(file.type())
                            .build());
                }
            } catch (RuntimeException e) {
                flaws.add(file.flaw(e));
            }
        }
        return new AwsProfile(files.build(), name, List.copyOf(flaws));
    }

    /** @param usualName is used in messages, which must not contain a path of the machine */
    record AwsFile(Path path, ProfileFile.Type type, ProfileFileSystemSetting setting, String usualName) {

        /** Returns both files. The first one takes precedence. */
        static List<AwsFile> ofProcess() {
            return List.of(
                    new AwsFile(
                            ProfileFileLocation.credentialsFilePath(),
                            ProfileFile.Type.CREDENTIALS,
                            ProfileFileSystemSetting.AWS_SHARED_CREDENTIALS_FILE,
                            "~/.aws/credentials"),
                    new AwsFile(
                            ProfileFileLocation.configurationFilePath(),
                            ProfileFile.Type.CONFIGURATION,
                            ProfileFileSystemSetting.AWS_CONFIG_FILE,
                            "~/.aws/config"));
        }

        /** Throws if nobody can tell, although a setting or the directory {@code .aws} suggests that the file exists. */
        private boolean exists() {
            try {
                return Files.readAttributes(path, BasicFileAttributes.class).isRegularFile();
            } catch (NoSuchFileException e) {
                return false;
            } catch (IOException e) {
                Path directory = path.resolveSibling("");
                if (setting.getStringValue().isPresent()
                        || Files.isDirectory(directory)
                        || Files.isSymbolicLink(directory)) {
                    throw new UncheckedIOException(e);
                }
                return false; // A service often may not enter the home directory that it has inherited.
            }
        }

        private Flaw flaw(RuntimeException e) {
            String source = System.getProperty(setting.property()) == null ? setting.name() : setting.property();
            String file = "the AWS file " + (setting.getStringValue().isPresent() ? "in " + source : usualName);
            Matcher line = LINE.matcher(String.valueOf(e.getMessage()));
            return e instanceof UncheckedIOException
                    ? new Flaw(file + " cannot be read, since " + IoCause.of(e).clause(), setting, false)
                    : new Flaw(
                            (line.find() ? line.group(1) : "a line") + " of " + file
                                    + " is neither [name] nor name = value",
                            setting,
                            true);
        }
    }

    /** @param isMalformed false if the file cannot be opened */
    record Flaw(String clause, ProfileFileSystemSetting setting, boolean isMalformed) {}

    /**
     * Fails if the SDK would see a malformed file. It parses both files whenever it builds a client, even if it is given others.
     *
     * @param hide see {@link S3Connection#open(S3Settings, PartBuffers, S3Environment, java.util.function.LongSupplier, Predicate)}
     */
    void hideMalformedFiles(Predicate<String> hide) throws MalformedAwsSettingsException {
        for (Flaw flaw : flaws) {
            if (flaw.isMalformed() && !hide.test(flaw.setting().property())) {
                throw new MalformedAwsSettingsException(
                        new Diagnosis(
                                "The AWS SDK cannot start, because " + flaw.clause() + ".",
                                "Correct that line. If the node needs nothing from the file, you can also name an empty one in "
                                        + flaw.setting().name() + ", and restart."),
                        null);
            }
        }
    }

    /**
     * Fails if a file cannot be read.
     *
     * @param need what the profile could name, and nothing else does
     * @param alternative how else to name it
     */
    void requireReadable(String need, String alternative) throws MalformedAwsSettingsException {
        if (!flaws.isEmpty()) {
            throw new MalformedAwsSettingsException(
                    new Diagnosis(
                            "No request is sent, because " + this + " could name " + need + ", and "
                                    + flaws.getFirst().clause() + ".",
                            "Correct that, or " + alternative + "."),
                    null);
        }
    }

    AwsProfile named(String other) {
        return new AwsProfile(files, other, flaws);
    }

    Optional<String> property(String key) {
        return files.profile(name).flatMap(profile -> profile.property(key)).filter(value -> !value.isBlank());
    }

    /** Tells whether the name of a property that has a value matches a regular expression. */
    boolean has(String keys) {
        return files.profile(name).stream()
                .flatMap(profile -> profile.properties().keySet().stream())
                .anyMatch(key -> key.matches(keys) && property(key).isPresent());
    }

    /** Returns the endpoint for a service such as {@code s3}, which may be malformed. */
    Optional<String> endpoint(String service) {
        return property("services")
                .flatMap(section -> files.getSection("services", section))
                .flatMap(services -> services.property(service + ".endpoint_url"))
                .or(() -> property("endpoint_url"));
    }

    /** Describes a file that is left out, or a name that does not exist. The SDK silently ignores that, and may use another store. */
    Optional<String> mistake() {
        if (!flaws.isEmpty()) {
            return Optional.of(flaws.getFirst().clause());
        }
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
