package dev.outrigger.backup;

import dev.outrigger.backup.internal.host.calendar.DurationText;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.backup.internal.operation.replacement.RestoreWait;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.internal.runtime.Log;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks what no single setter of a {@link BackupsBuilder} can: whether its settings fit together. */
final class BackupsValidation {

    private static final Log LOG = Log.of("outrigger.backup");

    private BackupsValidation() {}

    /** Throws an {@link IllegalArgumentException} that names the first setting that does not fit. */
    static void check(BackupsBuilder settings) {
        boolean isMember = settings.placement.isPresent();
        if (settings.roots.isEmpty()) {
            throw new IllegalArgumentException(
                    "root: none (expected: at least one location for backups, in backup-roots or in code)");
        }
        settings.roots.forEach(BackupsValidation::requireSupported);
        if (isMember && settings.plans.isEmpty()) {
            throw new IllegalArgumentException("plans: none (expected: a store that all members of the cluster share)");
        }
        if (isMember && settings.namedWriter().isEmpty()) {
            throw new IllegalArgumentException(
                    "writer: none (expected: the name of the cluster, in backup-writer or in code)");
        }
        if (isMember && settings.waitForRestore == RestoreWait.Mode.ALWAYS) {
            throw new IllegalArgumentException("backup-wait-for-restore: true (expected: false in a cluster, whose new"
                    + " members get their data from the others). Remove the setting (or the application's code: waitForRestore)."
                    + " If the whole cluster is lost, keep clients away and set backup-paused until it is restored");
        }
        settings.writer(); // A node id can be too long for the name of a writer.
        settings.keys.check(settings.policies.paused() ? List.of() : settings.policies.policies());
        for (BackupPolicy policy : settings.policies.policies()) {
            Location location = Location.parse(policy.location());
            if (settings.roots.stream().noneMatch(root -> root.contains(location))) {
                throw new IllegalArgumentException(
                        "policy: '" + location + "' (expected: at or under one of the roots " + settings.roots + ")");
            }
            if (ScheduledJob.Kind.BACKUP.scheduleIn(policy).isPresent()
                    && !settings.policies.paused()
                    && settings.isOnlyRead(location)) {
                throw new IllegalArgumentException(
                        "Backups are scheduled at " + location
                                + ", which the host has declared onlyRead. Schedule them at another location, or remove the schedule.");
            }
            requireRoomForJitter(policy);
            settings.policies.retention(location).ifPresent(rule -> warnOfOneSeries(policy, rule));
        }
    }

    private static void warnOfOneSeries(BackupPolicy policy, RetentionRule rule) {
        int length = policy.seriesLength().orElse(0);
        long reach = rule.reach(policy);
        if (reach <= length) {
            LOG.warn(
                    "The policy of {} may keep nothing older than its last {} backups, and up to {} share their pieces, so one damaged piece can cost all of them."
                            + " Keep more backups than a series has",
                    policy.location(),
                    reach,
                    length);
        }
    }

    private static void requireRoomForJitter(BackupPolicy policy) {
        Optional<Duration> latest = policy.times().latestDelay();
        if (latest.isPresent() && latest.get().compareTo(policy.jitter().plusMinutes(1)) < 0) {
            throw new IllegalArgumentException("latest delay: " + DurationText.of(latest.get())
                    + " (expected: at least a minute more than the random delay of " + DurationText.of(policy.jitter())
                    + ", since both count from the planned time)");
        }
    }

    /** A directory bucket lists names in no order, and takes no Content-MD5. */
    private static void requireSupported(Location root) {
        if (root instanceof S3Location s3 && s3.bucket().matches(".*--xa?-s3")) {
            throw new IllegalArgumentException("root: '" + root
                    + "' is in a directory bucket of S3 Express One Zone (expected: a general purpose bucket)");
        }
    }
}
