package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.IntervalSchedule;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PlannedTimes;
import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.S3Location;
import dev.outrigger.task.Task;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** A job that runs on a schedule. */
public record ScheduledJob(Kind kind, Location location) {

    /** How often the newest backup is verified by default. That downloads all of it, which costs money in a bucket. */
    static final Duration VERIFY_IN_DIRECTORY = Duration.ofDays(7);

    static final Duration VERIFY_IN_BUCKET = Duration.ofDays(30);

    /** What the job does. */
    public enum Kind {
        /** Makes a backup of all tables. */
        BACKUP("backup"),
        /** Makes an additional backup of all tables at once, because a backup is damaged. */
        REPAIR("repair"),
        /** Verifies all backups. */
        VERIFY_ALL("scrub"),
        /** Verifies the newest backup of an incremental policy without a verification, since later backups reuse its pieces unread. */
        VERIFY_NEWEST("verify"),
        /** Tests the restore of the last backup. */
        TEST_RESTORE("prove");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /** Tells whether the job runs at regular intervals. */
        boolean isRecurring() {
            return this != REPAIR;
        }

        public boolean makesBackup() {
            return this == BACKUP || this == REPAIR;
        }

        /** Returns the schedule that a policy has for this kind, also while it is paused. */
        public Optional<Schedule> scheduleIn(BackupPolicy policy) {
            PlannedTimes times = policy.times();
            return switch (this) {
                case BACKUP, REPAIR -> Schedule.of(policy.backupInterval(), times.backups(), times.zone());
                case VERIFY_ALL -> Schedule.of(policy.verifyEvery(), times.verifications(), times.zone());
                case VERIFY_NEWEST -> defaultVerification(policy);
                case TEST_RESTORE -> Schedule.of(policy.proveEvery(), times.rehearsals(), times.zone());
            };
        }

        private static Optional<Schedule> defaultVerification(BackupPolicy policy) {
            if (policy.seriesLength().isEmpty()
                    || !policy.times().verifiesByDefault()
                    || VERIFY_ALL.scheduleIn(policy).isPresent()) {
                return Optional.empty();
            }
            boolean isBucket = Location.parse(policy.location()) instanceof S3Location;
            return Optional.of(new IntervalSchedule(isBucket ? VERIFY_IN_BUCKET : VERIFY_IN_DIRECTORY));
        }

        /** Returns the name for people. */
        public String noun() {
            return switch (this) {
                case BACKUP, REPAIR -> "backup";
                case VERIFY_ALL, VERIFY_NEWEST -> "verification";
                case TEST_RESTORE -> "test restore";
            };
        }

        /** Returns the name that is stored. For a recurring kind, it is also the type of its jobs. */
        public String label() {
            return label;
        }
    }

    /** Returns the job that a task of the schedule will start; empty if its payload cannot be read. */
    public static Optional<ScheduledJob> of(Task task) {
        return PlannedRun.of(task).map(PlannedRun::job);
    }

    public String encode() {
        return kind.label() + " " + location;
    }

    /** Parses what {@link #encode} returns; empty if it is malformed. */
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
}
