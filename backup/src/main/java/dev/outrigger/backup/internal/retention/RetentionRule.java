package dev.outrigger.backup.internal.retention;

import dev.outrigger.backup.internal.names.RuleName;
import dev.outrigger.backup.spi.BackupPolicy;
import java.time.Duration;
import java.util.Optional;

/**
 * When backups that were made for a rule may be deleted. Immutable.
 *
 * @param name of the rule
 * @param newerBackups how many newer good backups of the same rule must exist; 1 or more
 * @param minAge how old the backup must be by the clock of the store; empty if the age does not matter
 */
public record RetentionRule(RuleName name, long newerBackups, Optional<Duration> minAge) {

    /** @throws IllegalArgumentException if the number is below 1 */
    public RetentionRule {
        if (newerBackups < 1) {
            throw new IllegalArgumentException("newer backups: " + newerBackups + " (expected: >= 1)");
        }
    }

    /**
     * Returns the rule of a policy; empty if it keeps everything. A clock alone never decides: as many newer backups must exist as the
     * schedule makes in the time for which backups are kept.
     *
     * @throws IllegalArgumentException if the name is malformed, or the policy keeps backups for a time, but names neither an interval nor a number
     */
    static Optional<RetentionRule> of(BackupPolicy policy) {
        RuleName name = new RuleName(policy.rule());
        if (policy.keepLast().isEmpty() && policy.keepFor().isEmpty()) {
            return Optional.empty();
        }
        if (policy.keepLast().isEmpty() && policy.backupInterval().isEmpty()) {
            throw new IllegalArgumentException("keep for: " + policy.keepFor().get()
                    + " (expected: beside it backupEvery or keepLast, since no clock alone deletes a backup)");
        }
        long scheduled = policy.keepFor().isPresent() && policy.backupInterval().isPresent()
                ? divideRoundingUp(
                        policy.keepFor().get(), policy.backupInterval().get())
                : 1;
        return Optional.of(new RetentionRule(name, Math.max(policy.keepLast().orElse(1), scheduled), policy.keepFor()));
    }

    private static long divideRoundingUp(Duration dividend, Duration divisor) {
        long whole = dividend.dividedBy(divisor);
        return divisor.multipliedBy(whole).equals(dividend) ? whole : whole + 1;
    }
}
