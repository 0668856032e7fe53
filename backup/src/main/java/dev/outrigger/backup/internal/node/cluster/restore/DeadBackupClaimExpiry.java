package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.job.BackupClaim;
import dev.outrigger.backup.internal.job.BackupClaims;
import dev.outrigger.backup.internal.job.BackupRestoreOrder;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a restore from waiting for a backup whose coordinator is gone. While a restore waits, the coordinator renews the claim of its backup,
 * and the other members revoke a claim that stays unchanged for the member timeout. Used by one thread at a time.
 */
public final class DeadBackupClaimExpiry {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final int RENEWALS_PER_TIMEOUT = 6;

    private final BackupRestoreOrder order;
    private final BackupClaims claims;
    private final ShardPlacement placement;
    private final Duration timeout;
    private final InstantSource clock;

    /** For how long each version of a claim has held back a restore. */
    private Map<BackupClaim, Duration> ages = Map.of();

    private Instant lastCall;

    /** @param clock a monotonic clock */
    public DeadBackupClaimExpiry(
            JobServices services, ShardPlacement placement, Duration timeout, InstantSource clock) {
        this.order = services.order();
        this.claims = new BackupClaims(services.restore().plans());
        this.placement = placement;
        this.timeout = timeout;
        this.clock = clock;
        this.lastCall = clock.instant();
    }

    /** Asks the plan store only while a member has an unfinished backup. */
    void maintain(RestorePlans.Listing found) throws IOException {
        if (found.unreadable().stream().noneMatch(BackupClaim::isClaim)
                && order.unfinishedBackups().findAny().isEmpty()) {
            return;
        }
        order.update();
        Duration elapsed = elapsed();
        Map<BackupClaim, Duration> next = new HashMap<>();
        for (BackupClaim claim : claims.list()) {
            if (found.plans().stream().anyMatch(claim::holdsBack)) {
                Duration age =
                        Optional.ofNullable(ages.get(claim)).map(elapsed::plus).orElse(Duration.ZERO);
                next.put(claim, age);
                renewOrRevoke(claim, age);
            } else if (claim.state() == BackupClaim.State.REVOKED && !order.isOwn(claim) && hasLeft(claim)) {
                claims.remove(claim.job());
            }
        }
        ages = next;
    }

    /** Returns the time since the last call, at most one renewal interval: if the plan store was down, nobody could renew a claim. */
    private Duration elapsed() {
        Instant now = clock.instant();
        Duration gap = Duration.between(lastCall, now);
        lastCall = now;
        return gap.compareTo(renewalInterval()) < 0 ? gap : renewalInterval();
    }

    private Duration renewalInterval() {
        return timeout.dividedBy(RENEWALS_PER_TIMEOUT);
    }

    private void renewOrRevoke(BackupClaim claim, Duration age) throws IOException {
        if (order.isOwn(claim)) {
            if (age.compareTo(renewalInterval()) >= 0) {
                claims.write(claim);
            }
        } else if (age.compareTo(timeout) >= 0 && claims.write(claim.with(BackupClaim.State.REVOKED))) {
            LOG.warn(
                    "A restore no longer waits for {}, since that member has been silent for memberTimeout.",
                    claim.describe());
        }
    }

    private boolean hasLeft(BackupClaim claim) {
        return LiveMembers.of(placement)
                .filter(live -> claim.member().filter(live.members()::contains).isEmpty())
                .isPresent();
    }
}
