package dev.outrigger.backup;

import dev.outrigger.backup.internal.encryption.HostIdentities;
import dev.outrigger.backup.internal.encryption.KeyFile;
import dev.outrigger.file.UnusableFileException;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.text.TypedValues;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What an operator has set of the keys. Immutable. */
record OperatorKeySettings(Settings settings) {

    private static final Pattern PUBLIC_KEY = Pattern.compile("(?i)age1\\w{58}([\\s,].*)?", Pattern.DOTALL);

    /** Replaces the values that are set. Reads no file. */
    void replace(KeySources keys) {
        settings.ifSet(
                Setting.BACKUP_SIGNING_KEY_FILE,
                text -> keys.signingKey =
                        fileOrNone("backup-signing-key-file", text).map(KeySources::signingKeyIn));
        settings.ifListed(Setting.BACKUP_ACCEPT_SIGNING_KEY_FILE, texts -> replaceAccepted(keys, texts));
        settings.ifSet(Setting.BACKUP_ACCEPT_UNSIGNED, word -> keys.unsignedAccepted = OperatorS3Settings.flag(word));
        settings.ifSet(
                Setting.BACKUP_RECIPIENTS_FILE,
                text -> keys.recipients =
                        fileOrNone("backup-recipients-file", text).map(KeySources::recipientsIn));
        settings.ifSet(
                Setting.BACKUP_IDENTITY_FILE,
                text -> keys.identities =
                        fileOrNone("backup-identity-file", text).map(HostIdentities::inFile));
    }

    private static void replaceAccepted(KeySources keys, List<String> texts) {
        keys.alsoAccepted.clear();
        for (String text : texts) {
            Optional<KeyFile> file = fileOrNone("backup-accept-signing-key-file", text);
            if (text.isEmpty() || (file.isEmpty() && texts.size() > 1)) {
                throw new UnusableFileException(
                        "an item is empty or none (expected: files separated by commas, or none alone)");
            }
            file.map(KeySources::signingKeyIn).ifPresent(keys.alsoAccepted::add);
        }
    }

    /** Throws only {@link UnusableFileException}, to which the settings do not add the value. It may be a key. */
    private static Optional<KeyFile> fileOrNone(String setting, String text) {
        if (KeyFile.isPrivateKey(text) || PUBLIC_KEY.matcher(text).matches()) {
            throw new UnusableFileException("the value is a key (expected: the name of its file, or none)");
        }
        try {
            return TypedValues.is(text, "none") ? Optional.empty() : Optional.of(new KeyFile(setting, Path.of(text)));
        } catch (InvalidPathException e) {
            throw new UnusableFileException(
                    "a character that no path has on this system or in this locale (expected: the name of a file, or none)");
        }
    }
}
