package dev.outrigger.backup.internal.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.ObjectName;
import org.junit.jupiter.api.Test;

class DamageTextTest {

    private static final BackupId BACKUP = new BackupId("b1~2");
    private static final BackupFile FILE =
            new BackupFile(new ObjectName("a.tar.zst"), 0, Sha256.of(new byte[0]), Recipients.NONE);

    @Test
    void damageNamesTheFileAndTheBackupButNoDetailOfTheFormat() {
        assertThat(DamageText.of(
                        BACKUP, FILE, Damage.of(Damage.Kind.CORRUPT, "the archive has a malformed PAX header")))
                .isEqualTo("The file a.tar.zst of backup b1 is damaged. " + DamageText.REMEDY);
    }

    @Test
    void aMissingFileIsToldFromAnArchiveThatLacksAnEntry() {
        assertThat(DamageText.of(BACKUP, FILE, Damage.missing(FILE.name()))).contains("b1 is missing.");
        assertThat(DamageText.of(BACKUP, FILE, Damage.of(Damage.Kind.CORRUPT, "the archive lacks the file 'x'")))
                .contains("b1 is damaged.");
    }

    @Test
    void anArchiveOfALaterVersionIsNotCalledDamaged() {
        Damage damage = CorruptArchiveException.newerFormat("header.json", 3).damage();

        assertThat(DamageText.of(BACKUP, FILE, damage)).contains("newer format").doesNotContain("damaged");
    }
}
