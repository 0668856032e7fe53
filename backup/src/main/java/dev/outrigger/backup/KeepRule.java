package dev.outrigger.backup;

import dev.outrigger.backup.spi.BackupPolicy;
import java.time.Duration;

/**
 * Schedules, verifies and expires the backups at one location. Immutable.
 *
 * @deprecated use {@link BackupPolicy}, to which each method forwards
 */
@Deprecated
public final class KeepRule {

    final BackupPolicy policy;

    private KeepRule(BackupPolicy policy) {
        this.policy = policy;
    }

    /** Forwards to {@code BackupPolicy.at}. */
    public static KeepRule at(String location) {
        return new KeepRule(BackupPolicy.at(location));
    }

    /** Forwards to {@code BackupPolicy.backupEvery}. */
    public KeepRule backupEvery(Duration interval, Duration jitter) {
        return new KeepRule(policy.backupEvery(interval, jitter));
    }

    /** Forwards to {@code BackupPolicy.verifyEvery}. */
    public KeepRule verifyEvery(Duration interval) {
        return new KeepRule(policy.verifyEvery(interval));
    }

    /** Forwards to {@code BackupPolicy.keepLast}. */
    public KeepRule keepLast(int count) {
        return new KeepRule(policy.keepLast(count));
    }

    /** Forwards to {@code BackupPolicy.keepFor}. */
    public KeepRule keepFor(Duration duration) {
        return new KeepRule(policy.keepFor(duration));
    }
}
