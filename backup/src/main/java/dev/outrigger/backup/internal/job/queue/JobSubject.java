package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.util.Optional;

/**
 * What a job works on, as the list of jobs shows it.
 *
 * @param location in canonical form. A stalled job holds up only those of its type at the same location
 * @param token links a job with its parts. A job without one is known to its parts by its id
 */
public record JobSubject(
        Role role,
        Optional<String> location,
        Optional<BackupId> backup,
        Optional<TableName> table,
        boolean dryRun,
        Optional<String> token) {

    /** How the list of jobs classifies a job for operators. */
    public enum Role {
        /** Somebody has started it, or would look for it. */
        MAIN,
        /** It is a part of another job. */
        PART,
        /** It is a routine job. */
        BACKGROUND
    }

    /** Returns the subject of a job that names nothing. */
    public static JobSubject of(Role role) {
        return new JobSubject(role, Optional.empty(), Optional.empty(), Optional.empty(), false, Optional.empty());
    }
}
