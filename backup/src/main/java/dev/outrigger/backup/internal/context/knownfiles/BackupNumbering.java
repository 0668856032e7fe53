package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.format.names.BackupId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Numbers the backups of a table or a shard, from 1. Another attempt at the last backup has the same number. Not thread-safe. */
final class BackupNumbering {

    private @Nullable BackupId last;
    private int count;

    /** Returns the number that a backup has, or gets when it is counted. */
    int numberOf(BackupId backup) {
        return backup.equals(last) ? count : count + 1;
    }

    /** Counts a backup, and returns its number. */
    int count(BackupId backup) {
        count = numberOf(backup);
        last = backup;
        return count;
    }

    /** Returns the number of the last backup. */
    int count() {
        return count;
    }

    /** Continues the numbering of an earlier process. */
    void continueAfter(BackupId backup, int number) {
        last = backup;
        count = number;
    }

    Optional<BackupId> last() {
        return Optional.ofNullable(last);
    }
}
