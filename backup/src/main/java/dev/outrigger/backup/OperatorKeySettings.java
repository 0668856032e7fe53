package dev.outrigger.backup;

import dev.outrigger.backup.internal.base.encryption.HostIdentities;
import dev.outrigger.backup.internal.base.encryption.KeyFile;
import dev.outrigger.backup.internal.base.encryption.KeySettings;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.text.TypedValues;
import java.nio.file.Path;
import java.util.List;

/** The operator's settings for the keys of backups. Immutable. */
record OperatorKeySettings(Settings settings) {

    /** Replaces the values that are set. Reads no file. */
    void replace(KeySources keys) {
        KeySettings files = new KeySettings(settings);
        files.ifFileSet(
                Setting.BACKUP_SIGNING_KEY_FILE,
                file -> keys.signingKey =
                        file.map(path -> KeySources.signingKeyIn(new KeyFile("backup-signing-key-file", path))));
        files.ifFilesListed(Setting.BACKUP_ACCEPT_SIGNING_KEY_FILE, paths -> replaceAccepted(keys, paths));
        settings.ifSet(Setting.BACKUP_ACCEPT_UNSIGNED, word -> keys.unsignedAccepted = TypedValues.flag(word));
        files.ifFileSet(
                Setting.BACKUP_RECIPIENTS_FILE,
                file -> keys.recipients =
                        file.map(path -> KeySources.recipientsIn(new KeyFile("backup-recipients-file", path))));
        files.ifFileSet(
                Setting.BACKUP_IDENTITY_FILE,
                file -> keys.identities =
                        file.map(path -> HostIdentities.inFile(new KeyFile("backup-identity-file", path))));
    }

    private static void replaceAccepted(KeySources keys, List<Path> paths) {
        keys.alsoAccepted.clear();
        for (Path path : paths) {
            keys.alsoAccepted.add(KeySources.signingKeyIn(new KeyFile("backup-accept-signing-key-file", path)));
        }
    }
}
