package dev.outrigger.backup.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.jobs.BackupService;
import dev.outrigger.backup.internal.jobs.JobServices;
import dev.outrigger.backup.internal.manifest.Sha256;
import dev.outrigger.backup.internal.restore.RestorePlan;
import dev.outrigger.backup.internal.schedule.BackupScheduler;
import dev.outrigger.backup.internal.schedule.RunClaim;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * The schedule that the members of a cluster share. The first member that records a planned time does the work. Uses the
 * plan store, under names that are not restores, because it needs the same compare-and-set. Safe for use by many threads.
 */
final class ClusterScheduler extends BackupScheduler {

    private static final int NAME_DIGITS = 32;

    private final JobServices services;
    private final NodeAddress self;

    ClusterScheduler(JobServices services, BackupService backups, NodeAddress self) {
        super(services, backups);
        this.services = services;
        this.self = self;
    }

    /** The field {@code last_begun_at} has the planned time, so that random delays do not add up. */
    @Override
    protected Optional<Instant> claim(RunClaim claim) throws IOException {
        PlanStore store = services.restore().plans();
        RestoreId name = new RestoreId(RestorePlan.SCHEDULE_PREFIX
                + Sha256.of(claim.job().encode().getBytes(UTF_8)).hex().substring(0, NAME_DIGITS));
        Optional<PlanStore.StoredPlan> stored = store.read(name);
        if (stored.filter(run ->
                        new String(run.content(), UTF_8).contains(claim.task().value()))
                .isPresent()) {
            return Optional.empty(); // An earlier attempt has claimed the run, but the response was lost.
        }
        Optional<Instant> last = stored.flatMap(run -> parseLastRun(run, claim));
        if (last.isPresent()
                && claim.isCoveredBy(last.get(), services.backup().clock().instant())) {
            return last;
        }
        byte[] content = JsonWriter.object(json -> json.field("last_begun_at", claim.planned())
                .field("member", self.value())
                .field("task", claim.task().value())
                .field("left_out", claim.isLate()));
        return store.write(name, stored.map(PlanStore.StoredPlan::version).orElse(PlanStore.ABSENT), content)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(claim.planned());
    }

    /** A run that was left out does not count for a member that is in time, since the clock of the other may be wrong. */
    private static Optional<Instant> parseLastRun(PlanStore.StoredPlan stored, RunClaim claim) {
        try {
            JsonObject json = JsonReader.object(stored.content());
            return Optional.of(Instant.parse(json.string("last_begun_at")))
                    .filter(any ->
                            claim.isLate() || !json.optionalBoolean("left_out").orElse(false));
        } catch (JsonFormatException | DateTimeException e) {
            return Optional.empty(); // Unreadable content is replaced by the next run.
        }
    }
}
