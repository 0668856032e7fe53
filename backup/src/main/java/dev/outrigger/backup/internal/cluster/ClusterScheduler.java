package dev.outrigger.backup.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.calendar.Schedule;
import dev.outrigger.backup.internal.jobs.BackupService;
import dev.outrigger.backup.internal.jobs.JobServices;
import dev.outrigger.backup.internal.manifest.Sha256;
import dev.outrigger.backup.internal.restore.RestorePlan;
import dev.outrigger.backup.internal.schedule.BackupScheduler;
import dev.outrigger.backup.internal.schedule.ScheduledJob;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskId;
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
    protected Optional<Instant> claim(ScheduledJob job, Schedule schedule, Instant planned, TaskId task)
            throws IOException {
        PlanStore store = services.restore().plans();
        RestoreId name = new RestoreId(RestorePlan.SCHEDULE_PREFIX
                + Sha256.of(job.encode().getBytes(UTF_8)).hex().substring(0, NAME_DIGITS));
        Optional<PlanStore.StoredPlan> stored = store.read(name);
        if (stored.filter(run -> new String(run.content(), UTF_8).contains(task.value()))
                .isPresent()) {
            return Optional.empty(); // An earlier attempt has claimed the run, but the response was lost.
        }
        Optional<Instant> last = stored.flatMap(ClusterScheduler::parseLastRun);
        if (last.isPresent()
                && schedule.next(last.get()).isAfter(planned)
                && !isFarAhead(last.get(), job, services.backup().clock().instant())) {
            return last;
        }
        byte[] content = JsonWriter.object(json -> json.field("last_begun_at", planned)
                .field("member", self.value())
                .field("task", task.value()));
        return store.write(name, stored.map(PlanStore.StoredPlan::version).orElse(PlanStore.ABSENT), content)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(planned);
    }

    private static Optional<Instant> parseLastRun(PlanStore.StoredPlan stored) {
        try {
            return Optional.of(Instant.parse(JsonReader.object(stored.content()).string("last_begun_at")));
        } catch (JsonFormatException | DateTimeException e) {
            return Optional.empty(); // Unreadable content is replaced by the next run.
        }
    }
}
