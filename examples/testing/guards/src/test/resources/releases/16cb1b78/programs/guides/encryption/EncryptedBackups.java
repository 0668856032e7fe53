import dev.outrigger.backup.BackupsBuilder;
import java.nio.file.Path;

class EncryptedBackups {

    static BackupsBuilder encrypt(BackupsBuilder backups, Path keys) {
        return backups.signingKeyFile(keys.resolve("signing.key"))
                .recipientsFile(keys.resolve("recipients.txt"))
                .identityFile(keys.resolve("online.key")); // Needed for restores and test restores.
    }
}
