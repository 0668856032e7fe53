package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.IntervalSchedule;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.VerifyTask;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PlannedTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A job that recurs at a location. Each has a row in the {@link ScheduleTable}. */
public record ScheduledJob(Kind kind, Location location) {

    /** How often the newest backup is verified by default. That downloads all of it, which costs money in a bucket. */
    static final Duration VERIFY_IN_DIRECTORY = Duration.ofDays(7);

    static final Duration VERIFY_IN_BUCKET = Duration.ofDays(30);

    /** What the job does. A new kind needs a constant and a schedule here, and a type of job that accepts {@link StoredBackupTaskPayload.All}. */
    public enum Kind {
        /** Makes a backup of all tables. */
        BACKUP(BackupTask.JOB),
        /** Makes an additional backup of all tables at once, because a backup is damaged. */
        REPAIR(BackupTask.JOB),
        /** Applies the retention rule. It has no times of its own, since it follows each backup. */
        RETENTION(CleanupTask.JOB),
        /** Verifies all backups. */
        VERIFY_ALL(VerifyTask.JOB_OF_ALL),
        /** Verifies the newest backup of an incremental policy without a verification, since later backups reuse its pieces unread. */
        VERIFY_NEWEST(VerifyTask.JOB),
        /** Tests the restore of the last backup. */
        TEST_RESTORE(TestRestoreTask.JOB);

        @SuppressWarnings("ImmutableEnumChecker") // Its functions have no state.
        private final JobType<?> type;

        Kind(JobType<?> type) {
            this.type = type;
        }

        JobType<?> type() {
            return type;
        }

        /** Tells whether the job runs at regular intervals. */
        boolean isRecurring() {
            return this != REPAIR;
        }

        /** Tells whether the policy names the time. If nobody has chosen it, it is never too late for the job. */
        boolean hasChosenTime() {
            return this != VERIFY_NEWEST;
        }

        public boolean makesBackup() {
            return this == BACKUP || this == REPAIR;
        }

        /** Returns the schedule that a policy has for this kind, also while it is paused. */
        public Optional<Schedule> scheduleIn(BackupPolicy policy) {
            PlannedTimes times = policy.times();
            return switch (this) {
                case BACKUP, REPAIR -> Schedule.of(policy.backupInterval(), times.backups(), times.zone());
                case RETENTION -> Optional.empty();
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
            return type.noun();
        }

        /** Returns the name that is stored. For a recurring kind, it is also the type of its jobs. */
        public String label() {
            return this == REPAIR ? "repair" : type.name();
        }
    }

    /** Returns the jobs that recur under the policies, also while they are paused. */
    public static List<ScheduledJob> all(ConfiguredPolicies policies) {
        List<ScheduledJob> all = new ArrayList<>();
        for (BackupPolicy policy : policies.policies()) {
            Location at = Location.parse(policy.location());
            for (Kind kind : Kind.values()) {
                boolean recurs = kind == Kind.RETENTION
                        ? policies.retention(at).isPresent()
                        : kind.isRecurring() && kind.scheduleIn(policy).isPresent();
                if (recurs) {
                    all.add(new ScheduledJob(kind, at));
                }
            }
        }
        return all;
    }

    /** Returns the job that a task of the schedule will start; empty for other tasks. */
    public static Optional<ScheduledJob> of(Job task) {
        return PlannedRun.of(task).map(PlannedRun::job);
    }

    /** Returns the job whose times and row this one shares: for a repair the scheduled backup, and otherwise this job. */
    ScheduledJob recurring() {
        return kind == Kind.REPAIR ? new ScheduledJob(Kind.BACKUP, location) : this;
    }

    /**
     * Tells whether a job does all the work of this one, whoever has requested it. The test restore of a backup that an operator has chosen counts
     * only if it shows that test restores work again.
     */
    public boolean isDoneBy(Job job) {
        return switch (kind.type.findInput(job).orElse(null)) {
            case BackupRequest request ->
                request.location().equals(location) && request.tables().isEmpty();
            case StoredBackupTaskPayload request ->
                request.location().equals(location)
                        && !request.dryRun()
                        && ((request.backup().isEmpty() && request.selection().isEmpty())
                                || (kind == Kind.TEST_RESTORE && job.state() == TaskState.COMPLETED));
            case null, default -> false;
        };
    }

    /** Returns the jobs that do the work of this one now, or wait to do it. */
    public Stream<Job> unfinished(Collection<Job> jobs) {
        return jobs.stream().filter(job -> !job.state().isFinal() && isDoneBy(job));
    }

    /** Returns the subject of a sentence, such as {@code The scheduled backup at s3://bucket/kv}. */
    public String describe() {
        return (kind == Kind.RETENTION ? "Retention" : "The scheduled " + kind.noun()) + " at " + location;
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
