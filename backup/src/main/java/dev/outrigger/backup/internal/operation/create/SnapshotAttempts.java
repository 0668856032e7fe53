package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.SnapshotAttempt;
import java.util.UUID;

/** Names the attempts at a table. The names are random, since a counter would repeat after a crash, or if the id of a backup is used again. */
public final class SnapshotAttempts {

    private SnapshotAttempts() {}

    public static SnapshotAttempt next(BackupId backup) {
        return of(backup, UUID.randomUUID());
    }

    public static SnapshotAttempt of(BackupId backup, UUID unique) {
        return new SnapshotAttempt(backup.clientId(), name(unique));
    }

    /** Returns a name that an attempt could have, but none has. */
    public static String unusedName() {
        return name(UUID.randomUUID());
    }

    private static String name(UUID unique) {
        return "outrigger_" + unique.toString().replace("-", "");
    }

    /** Tells whether an attempt can have this name. */
    public static boolean isName(String text) {
        try {
            new SnapshotAttempt("", text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
