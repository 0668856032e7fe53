import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.settings.Settings;
import java.time.ZoneId;

class ScheduledBackups {

    static BackupsBuilder schedule(BackupsBuilder backups, String location) {
        return backups.policy(BackupPolicy.at(location) // must be at or below a root of the builder
                        .backupAt("02:00")
                        .timeZone(ZoneId.of("Europe/Berlin"))
                        .verifyAt("0 4 * * sun") // checks all backups for damage on Sundays
                        .keepDaily(7)
                        .keepWeekly(4)
                        .keepMonthly(12))
                .settings(Settings.fromEnvironment(System.getenv()));
    }
}
