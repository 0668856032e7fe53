import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.spi.BackupPolicy;
import java.time.Duration;

class IncrementalBackups {

    static BackupsBuilder schedule(BackupsBuilder backups, String location) {
        return backups.policy(BackupPolicy.at(location)
                .backupAt("02:00")
                .incremental(100) // up to 100 backups share their pieces
                .verifyEvery(Duration.ofDays(7))
                .keepDaily(7)
                .keepWeekly(4)
                .keepMonthly(12));
    }
}
