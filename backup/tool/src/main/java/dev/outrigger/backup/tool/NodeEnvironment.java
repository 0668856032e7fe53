package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.encryption.KeyFile;
import dev.outrigger.backup.internal.format.encryption.KeySettings;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The writer, keys and S3 settings in the {@code OUTRIGGER_…} variables of a node, so that the tool works in the node's environment without options.
 * Remembers which of them it has handed out. Used by one thread.
 *
 * <p>A variable is checked only when it is asked for. So a malformed variable does no harm if an option overrides it. An unusable variable
 * fails the command if the {@linkplain VariablePolicy policy} is binding. Otherwise it counts as not set, with a warning that lacks its value.
 */
final class NodeEnvironment {

    private final Invocation invocation;
    private final VariablePolicy policy;
    private final Set<Setting> used = EnumSet.noneOf(Setting.class);

    /** Reads variables, and their files. */
    @FunctionalInterface
    private interface Reader<T> {

        Optional<T> read() throws IOException;
    }

    NodeEnvironment(Invocation invocation, VariablePolicy policy) {
        this.invocation = invocation;
        this.policy = policy;
    }

    static String name(Setting setting) {
        return "OUTRIGGER_" + setting.name();
    }

    VariablePolicy policy() {
        return policy;
    }

    /** Returns a variable without checking it, and without counting it as used. */
    Optional<String> peek(Setting setting) {
        return only(setting).value(setting);
    }

    Optional<String> writer() {
        return text(Setting.BACKUP_WRITER, "the writer name of the node", WriterName::new);
    }

    Optional<String> s3Endpoint() {
        return text(
                Setting.S3_ENDPOINT,
                "a URL such as https://host:9000",
                text -> S3Settings.builder().endpoint(URI.create(text)));
    }

    Optional<String> s3Region() {
        return text(Setting.S3_REGION, "a region such as eu-central-1", text -> {
            // A node takes any text. But one that cannot be a region must not fail a command that works without it.
            if (!policy.isBinding() && !text.matches("[\\w.-]+")) {
                throw new IllegalArgumentException("no region");
            }
            S3Settings.builder().region(text);
        });
    }

    boolean acceptsUnsigned() {
        return text(Setting.BACKUP_ACCEPT_UNSIGNED, "true or false", TypedValues::flag)
                .map(TypedValues::flag)
                .orElse(false);
    }

    /**
     * Returns the node's own signing key, and then the others that it accepts. If one is unusable, its backups would look forged. A command that
     * can do without signatures then gets no key, and any other fails.
     */
    List<SigningKeyFile> signingKeys() {
        return use(policy.needsSigningKeys(), "No signature is checked.", this::readSigningKeys)
                .orElse(List.of());
    }

    /** Returns empty if no identity file is named. Returns no identities if the file is missing, and the policy is binding. */
    Optional<Identities> identities() {
        return use(policy.isBinding(), "Nothing can be decrypted.", this::readIdentities);
    }

    /** Names the variables that were used, so that the operator knows where a store or a key has come from. */
    void reportUse(Location location) {
        if (!(location instanceof S3Location)) {
            used.removeAll(List.of(Setting.S3_ENDPOINT, Setting.S3_REGION));
        }
        reportUse();
    }

    void reportUse() {
        if (!used.isEmpty()) {
            List<String> names = used.stream().map(NodeEnvironment::name).toList();
            invocation.inform("Using " + String.join(", ", names) + " from the environment.");
        }
    }

    /** @param consequence what it means for the command if it continues without these variables */
    private <T> Optional<T> use(boolean isRequired, String consequence, Reader<T> reader) {
        Set<Setting> before = Set.copyOf(used);
        try {
            return reader.read();
        } catch (IOException | IllegalArgumentException e) {
            if (isRequired) {
                // Omits the cause, which may quote a password.
                throw new ToolException(ExitCode.USAGE, String.valueOf(e.getMessage()));
            }
            used.retainAll(before);
            invocation.warn(consequence + " " + e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<String> text(Setting setting, String expected, Consumer<String> check) {
        return use(policy.isBinding(), "A variable is ignored.", () -> {
            parse(setting, expected, settings -> settings.ifSet(setting, check));
            peek(setting).ifPresent(any -> used.add(setting));
            return peek(setting);
        });
    }

    private Optional<List<SigningKeyFile>> readSigningKeys() throws IOException {
        Setting own = Setting.BACKUP_SIGNING_KEY_FILE;
        Setting accepted = Setting.BACKUP_ACCEPT_SIGNING_KEY_FILE;
        List<Path> ownFile = file(own).stream().toList();
        List<Path> acceptedFiles = files(accepted);
        List<SigningKeyFile> keys = new ArrayList<>(signingKeys(own, ownFile));
        keys.addAll(signingKeys(accepted, acceptedFiles));
        return Optional.of(keys);
    }

    private List<SigningKeyFile> signingKeys(Setting setting, List<Path> files) throws IOException {
        List<SigningKeyFile> keys = new ArrayList<>();
        for (Path file : files) {
            String subject = (files.size() == 1 ? "the file" : "file " + (keys.size() + 1)) + " of " + name(setting);
            keys.add(new SigningKeyFile(
                    "the key in " + (policy.isBinding() ? PathArguments.show(file) : subject),
                    content(setting, file, subject)));
        }
        return keys;
    }

    private Optional<Identities> readIdentities() throws IOException {
        Setting setting = Setting.BACKUP_IDENTITY_FILE;
        Optional<Path> file = file(setting);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            KeyFile.Content content = content(setting, file.get(), "the file of " + name(setting));
            return Optional.of(Identities.parse(List.of(content.text())));
        } catch (FileNotFoundException e) {
            // As on a node, so that the private key can stay offline until a restore needs it.
            return Optional.of(Identities.NONE);
        }
    }

    /** @param subject how a warning names the file without its path, which is the value of the variable */
    private KeyFile.Content content(Setting setting, Path file, String subject) throws IOException {
        KeyFile.Content content = policy.isBinding()
                ? new KeyFile(name(setting), file, invocation.directory()).read()
                : readRegularFile(file, subject);
        used.add(setting);
        return content;
    }

    /** Leaves a pipe alone. It may have no writer and so block for ever, or be the standard input, which an option reads. */
    private static KeyFile.Content readRegularFile(Path file, String subject) throws IOException {
        try {
            if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                throw new IOException(
                        "Cannot read " + subject + ": it is a directory, a pipe or a device. Give a regular file.");
            }
            try (InputStream in = Files.newInputStream(file)) {
                return KeyFile.read(subject, in);
            }
        } catch (FileSystemException e) {
            throw new IOException(ToolException.explain("Cannot read " + subject, e), e);
        }
    }

    private Optional<Path> file(Setting setting) {
        List<Path> found = new ArrayList<>();
        parse(
                setting,
                "the name of a file, or none",
                settings -> new KeySettings(settings).ifFileSet(setting, file -> file.ifPresent(found::add)));
        return found.stream().findFirst().map(invocation.directory()::resolve);
    }

    private List<Path> files(Setting setting) {
        List<Path> found = new ArrayList<>();
        parse(
                setting,
                "files separated by commas, or none",
                settings -> new KeySettings(settings).ifFilesListed(setting, found::addAll));
        return found.stream().map(invocation.directory()::resolve).toList();
    }

    /** @param expected for a warning, which cannot use the message of {@link Settings} because that quotes the value */
    private void parse(Setting setting, String expected, Consumer<Settings> parser) {
        try {
            parser.accept(only(setting));
        } catch (IllegalArgumentException e) {
            throw policy.isBinding()
                    ? e
                    : new UnusableFileException(name(setting) + " is malformed. Set it to " + expected + ".");
        }
    }

    /** Returns settings with only this variable. Others may belong to the host or to a later version, and would be rejected as unknown. */
    private Settings only(Setting setting) {
        Map<String, String> variable = new HashMap<>(invocation.variables());
        variable.keySet().retainAll(List.of(name(setting)));
        return Settings.fromEnvironment(variable);
    }
}
