package dev.outrigger.backup;

import dev.outrigger.backup.internal.format.encryption.KeyFile;
import dev.outrigger.backup.internal.format.encryption.KeySettings;
import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.backup.internal.format.encryption.ReloadingIdentities;
import dev.outrigger.backup.internal.format.encryption.TimedKeyReader;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The sources of the keys of a {@link BackupsBuilder}. Files are read only once no later setting can replace them. Used by one thread. */
final class KeySources {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final Pattern PUBLIC_KEYS = Pattern.compile("(age1\\w{58}\\s*){1,16}");

    Optional<Source<SigningKey>> signingKey = Optional.empty();

    /** Whether the operator has set the signing key, if only to {@code none}. */
    boolean isSigningKeySet;

    final List<Source<SigningKey>> alsoAccepted = new ArrayList<>();
    boolean unsignedAccepted;
    boolean clearAllowed;
    Optional<Source<ParsedRecipients>> recipients = Optional.empty();
    Optional<ReloadingIdentities> identities = Optional.empty();
    private final List<Settings> operator = new ArrayList<>();

    /** Provides a key that the host has passed in code, or that is in a file. */
    @FunctionalInterface
    interface Source<T> {

        T read() throws IOException;
    }

    record InFile<T>(KeyFile file, Function<KeyFile.Content, T> parser) implements Source<T> {
        @Override
        public T read() throws IOException {
            return parser.apply(TimedKeyReader.readOnce(file));
        }
    }

    static <T> Source<T> given(T value) {
        return () -> value;
    }

    static Source<SigningKey> signingKeyIn(KeyFile file) {
        return new InFile<>(file, KeySources::signingKey);
    }

    private static SigningKey signingKey(KeyFile.Content file) {
        if (PUBLIC_KEYS
                .matcher(new String(file.bytes(), StandardCharsets.US_ASCII))
                .matches()) {
            LOG.warn(
                    "{} has only public keys of age, so anybody can forge its signatures. Use a file with a secret",
                    file.name());
        }
        return SigningKey.in(file);
    }

    static Source<ParsedRecipients> recipientsIn(KeyFile file) {
        return new InFile<>(file, content -> ParsedRecipients.parse(List.of(content.text())));
    }

    /** Returns the sources as they are now. Settings that {@link #read} has not applied yet are left out. */
    KeySources copy() {
        KeySources copy = new KeySources();
        copy.signingKey = signingKey;
        copy.alsoAccepted.addAll(alsoAccepted);
        copy.unsignedAccepted = unsignedAccepted;
        copy.clearAllowed = clearAllowed;
        copy.recipients = recipients;
        copy.identities = identities;
        return copy;
    }

    /** Returns the files that are in use, after the keys were read. */
    List<KeyFile> files() {
        List<Source<?>> sources = new ArrayList<>(alsoAccepted);
        signingKey.ifPresent(sources::add);
        recipients.ifPresent(sources::add);
        List<KeyFile> files = new ArrayList<>();
        for (Source<?> source : sources) {
            if (source instanceof InFile<?> stored) {
                files.add(stored.file());
            }
        }
        identities.flatMap(ReloadingIdentities::usableFile).ifPresent(files::add);
        return files;
    }

    /** Checks the settings of an operator, and keeps them for {@link #read}. */
    void add(Settings settings) {
        new KeySources().apply(settings);
        operator.add(settings);
    }

    /** Replaces the sources that an operator has set. Reads no file. */
    void apply(Settings settings) {
        KeySettings files = new KeySettings(settings);
        files.ifFileSet(Setting.BACKUP_SIGNING_KEY_FILE, file -> {
            signingKey = file.map(path -> signingKeyIn(new KeyFile("backup-signing-key-file", path)));
            isSigningKeySet = true;
        });
        files.ifFilesListed(Setting.BACKUP_ACCEPT_SIGNING_KEY_FILE, this::replaceAccepted);
        settings.ifSet(Setting.BACKUP_ACCEPT_UNSIGNED, word -> unsignedAccepted = TypedValues.flag(word));
        files.ifFileSet(
                Setting.BACKUP_RECIPIENTS_FILE,
                file -> recipients = file.map(path -> recipientsIn(new KeyFile("backup-recipients-file", path))));
        files.ifFileSet(
                Setting.BACKUP_IDENTITY_FILE,
                file -> identities =
                        file.map(path -> ReloadingIdentities.inFile(new KeyFile("backup-identity-file", path))));
    }

    private void replaceAccepted(List<Path> paths) {
        alsoAccepted.clear();
        for (Path path : paths) {
            alsoAccepted.add(signingKeyIn(new KeyFile("backup-accept-signing-key-file", path)));
        }
    }

    /** Applies the settings of the operator, and reads all keys but the private ones. */
    BackupKeys read() throws IOException {
        operator.forEach(this::apply);
        List<SigningKey> accepted = new ArrayList<>();
        for (Source<SigningKey> source : alsoAccepted) {
            accepted.add(source.read());
        }
        return new BackupKeys(
                signingKey.isPresent() ? Optional.of(signingKey.get().read()) : Optional.empty(),
                List.copyOf(accepted),
                unsignedAccepted,
                clearAllowed,
                recipients.orElse(given(ParsedRecipients.NONE)).read(),
                identities);
    }
}
