package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.job.BackupService;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.backup.internal.job.schedule.RunClaim;
import dev.outrigger.backup.internal.job.schedule.StoredRunClaim;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.cluster.NodeAddress;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * The schedule that the members of a cluster share. The first member that records a planned time does the work. If it
 * dies, the others wait for the next planned time. Uses the plan store, under names that are not restores, because it needs the same
 * compare-and-set. Safe for use by many threads.
 */
final class ClusterScheduler extends BackupScheduler {

    private final JobServices services;
    private final NodeAddress self;

    ClusterScheduler(JobServices services, BackupService backups, NodeAddress self) {
        super(services, backups);
        this.services = services;
        this.self = self;
    }

    @Override
    protected Optional<Instant> claim(RunClaim claim) throws IOException {
        PlanStore store = services.restore().plans();
        RestoreId name = StoredRunClaim.nameOf(claim.job());
        Optional<PlanStore.StoredPlan> stored = store.read(name);
        Optional<StoredRunClaim> earlier = stored.flatMap(run -> StoredRunClaim.decode(run.content()));
        if (earlier.filter(run -> run.task().equals(claim.task().value())).isPresent()) {
            return Optional.empty(); // An earlier attempt has claimed the run, but the response was lost.
        }
        // A run that was left out does not count for a member that is in time: the other's clock may be wrong.
        Optional<Instant> last =
                earlier.filter(run -> claim.isLate() || !run.leftOut()).map(StoredRunClaim::planned);
        if (last.isPresent()
                && claim.isCoveredBy(last.get(), services.backup().clock().instant())) {
            return last;
        }
        byte[] content =
                new StoredRunClaim(claim.planned(), self.value(), claim.task().value(), claim.isLate(), true).encode();
        return store.write(name, stored.map(PlanStore.StoredPlan::version).orElse(PlanStore.ABSENT), content)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(claim.planned());
    }
}
