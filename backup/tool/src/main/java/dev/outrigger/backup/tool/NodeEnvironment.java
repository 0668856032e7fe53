package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.encryption.KeyFile;
import dev.outrigger.backup.internal.format.encryption.KeySettings;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.store.s3.S3Environment;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.text.TypedValues;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The keys and S3 settings in the {@code OUTRIGGER_…} variables of a node, so that an init container can share the node's environment. Immutable.
 *
 * <p>A variable is checked only when it is asked for. So a malformed variable does no harm if an option overrides it.
 */
final class NodeEnvironment {

    /** For the commands that ignore the variables. */
    static final NodeEnvironment NONE = new NodeEnvironment(Map.of(), false);

    private static final String DEFAULT_REGION = "us-east-1";

    private final Map<String, String> environment;
    private final boolean areRead;

    private NodeEnvironment(Map<String, String> environment, boolean areRead) {
        this.environment = environment;
        this.areRead = areRead;
    }

    static NodeEnvironment of(Map<String, String> environment) {
        return new NodeEnvironment(environment, true);
    }

    static String name(Setting setting) {
        return "OUTRIGGER_" + setting.name();
    }

    /** Names the option, and the variable if the command reads it, for a message about a missing value. */
    String optionOrVariable(String option, Setting setting) {
        return areRead ? option + " or " + name(setting) : option;
    }

    Optional<String> s3Endpoint() {
        return checked(Setting.S3_ENDPOINT, text -> S3Settings.builder().endpoint(URI.create(text)));
    }

    /** Returns the region as a node would. With an endpoint, a node ignores the AWS profile's region, which may be meant for another store. */
    Optional<String> s3Region() {
        return checked(Setting.S3_REGION, S3Settings.builder()::region)
                .or(() -> only(Setting.S3_ENDPOINT)
                        .value(Setting.S3_ENDPOINT)
                        .map(any -> new S3Environment(System::getProperty, environment::get)
                                .region()
                                .orElse(DEFAULT_REGION)));
    }

    /** Returns the node's own signing key, and then the others that it accepts. */
    List<KeyFile> signingKeyFiles(Path directory) {
        List<KeyFile> files = new ArrayList<>();
        file(Setting.BACKUP_SIGNING_KEY_FILE, directory).ifPresent(files::add);
        Setting accepted = Setting.BACKUP_ACCEPT_SIGNING_KEY_FILE;
        read(
                accepted,
                settings -> new KeySettings(settings)
                        .ifFilesListed(
                                accepted, paths -> paths.forEach(path -> files.add(file(accepted, path, directory)))));
        return files;
    }

    boolean acceptsUnsigned() {
        return checked(Setting.BACKUP_ACCEPT_UNSIGNED, TypedValues::flag)
                .map(TypedValues::flag)
                .orElse(false);
    }

    Optional<KeyFile> identityFile(Path directory) {
        return file(Setting.BACKUP_IDENTITY_FILE, directory);
    }

    private Optional<KeyFile> file(Setting setting, Path directory) {
        List<Path> found = new ArrayList<>();
        read(setting, settings -> new KeySettings(settings).ifFileSet(setting, file -> file.ifPresent(found::add)));
        return found.stream().findFirst().map(path -> file(setting, path, directory));
    }

    private static KeyFile file(Setting setting, Path path, Path directory) {
        return new KeyFile(name(setting), directory.resolve(path), directory);
    }

    private Optional<String> checked(Setting setting, Consumer<String> check) {
        read(setting, settings -> settings.ifSet(setting, check));
        return only(setting).value(setting);
    }

    private void read(Setting setting, Consumer<Settings> reader) {
        try {
            reader.accept(only(setting));
        } catch (IllegalArgumentException e) {
            // Omits the cause, which may quote a password.
            throw new ToolException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    /** Returns settings with only this variable. Others may belong to the host or to a later version, and would be rejected as unknown. */
    private Settings only(Setting setting) {
        Map<String, String> variable = new HashMap<>(environment);
        variable.keySet().retainAll(List.of(name(setting)));
        return Settings.fromEnvironment(variable);
    }
}
