package dev.outrigger.example.kv;

import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The name by which a node recognizes its backups. By default that is its {@link NodeId}, which is lost with the data directory. */
final class BackupWriter {

    /** A setting of kv-node itself. Its variable is {@code OUTRIGGER_BACKUP_WRITER}. */
    static final String SETTING = "backup-writer";

    private static final Logger LOG = LoggerFactory.getLogger(BackupWriter.class);

    private static final String NAME_IS_LOST =
            "backup-wait-for-restore cannot work, because the node's writer name is lost"
                    + " with its data directory. Set OUTRIGGER_BACKUP_WRITER to ";

    private BackupWriter() {}

    static void applyTo(BackupsBuilder builder, Settings settings) {
        settings.read(SETTING, "a name that no other node has", builder::writer);
    }

    /** Says why a node that is to wait for a restore would not find its backups. Called before the node gets an id. */
    static void checkWait(Options options, Path data) throws IOException {
        Settings settings = options.settings();
        if (!settings.value(Setting.BACKUP_WAIT_FOR_RESTORE)
                .map(Boolean::parseBoolean)
                .orElse(false)) {
            return;
        }
        if (!settings.names().contains(SETTING)) {
            LOG.warn(
                    "{}{}.",
                    NAME_IS_LOST,
                    NodeId.load(data).orElse("the writer of its earlier backups, or to a new name if it has none"));
        }
        if (options.backups().roots().isEmpty()) {
            LOG.warn(
                    "backup-wait-for-restore cannot work if the backups in {} are lost with the data directory."
                            + " Set --backup-root to another disk or a bucket.",
                    data.resolve("backups"));
        }
    }
}
