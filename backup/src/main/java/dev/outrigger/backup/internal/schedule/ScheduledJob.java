package dev.outrigger.backup.internal.schedule;

import dev.outrigger.backup.internal.retention.BackupPolicies;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.store.Location;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A job that runs on a schedule.
 *
 * @param kind of the job
 * @param location of the backups
 */
public record ScheduledJob(Kind kind, Location location) {

    /** What is done. */
    public enum Kind {
        /** Makes a backup of all tables. */
        BACKUP,
        /** Makes an additional backup of all tables at once, because a backup is damaged. */
        REPAIR,
        /** Verifies all backups. */
        SCRUB,
        /** Rehearses the restore of the last backup. */
        PROVE;

        /** Tells whether the job runs at regular intervals. */
        boolean isRecurring() {
            return this != REPAIR;
        }

        public boolean makesBackup() {
            return this == BACKUP || this == REPAIR;
        }

        private String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public String encode() {
        return kind.label() + " " + location;
    }

    /** Parses the payload of a task; empty if it is malformed. */
    static Optional<ScheduledJob> decode(String record) {
        String[] words = record.split(" ", 2);
        try {
            return Stream.of(Kind.values())
                    .filter(kind -> words.length == 2 && kind.label().equals(words[0]))
                    .map(kind -> new ScheduledJob(kind, Location.parse(words[1])))
                    .findFirst();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the interval between two runs, if a policy has one. */
    public Optional<Duration> interval(BackupPolicies policies) {
        Optional<BackupPolicy> policy = policies.at(location);
        return switch (kind) {
            case BACKUP, REPAIR -> policy.flatMap(BackupPolicy::backupInterval);
            case SCRUB -> policy.flatMap(BackupPolicy::verifyEvery);
            case PROVE -> policy.flatMap(BackupPolicy::proveEvery);
        };
    }

    /** Returns the longest time between two runs, if a policy has one. */
    Optional<Duration> maxInterval(BackupPolicies policies) {
        Duration jitter = switch (kind) {
            case BACKUP -> policies.at(location).map(BackupPolicy::jitter).orElse(Duration.ZERO);
            case SCRUB, PROVE, REPAIR -> Duration.ZERO;
        };
        return interval(policies).map(interval -> interval.plus(jitter));
    }
}
