package dev.outrigger.backup.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.JobOutcome;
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
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The schedule that the members of a cluster share. When an interval is over, the first member that records the next run does the work. Uses the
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

    @Override
    protected boolean mayRun(TaskContext context, ScheduledJob job, Instant now) throws TaskFailure {
        if (context.saved().isPresent()) {
            return true; // An earlier attempt has claimed the run.
        }
        try {
            if (!tryClaim(job, context.task().id(), now)) {
                return false;
            }
        } catch (IOException e) {
            if (!context.mayWait() && job.kind().makesBackup()) {
                services.metrics().backup().recordEnd(JobOutcome.FAILED, now);
            }
            throw TaskFailure.waiting("the plan store of the cluster does not answer", e);
        } finally {
            // Does nothing if a run is scheduled already. Does not depend on the register.
            ensureNextScheduled(job, now);
        }
        if (job.kind() == ScheduledJob.Kind.BACKUP) {
            backupId(context);
        } else {
            context.save("begun");
        }
        return true;
    }

    /**
     * Tells whether the interval of the whole cluster is over and this member has claimed the run. It is over, too, if the last run lies in
     * the future. If the interval is not over, schedules the next run for its end.
     */
    private boolean tryClaim(ScheduledJob job, TaskId task, Instant now) throws IOException {
        PlanStore store = services.restore().plans();
        RestoreId name = new RestoreId(RestorePlan.SCHEDULE_PREFIX
                + Sha256.of(job.encode().getBytes(UTF_8)).hex().substring(0, NAME_DIGITS));
        Optional<PlanStore.StoredPlan> stored = store.read(name);
        if (stored.filter(run -> new String(run.content(), UTF_8).contains(task.value()))
                .isPresent()) {
            return true; // An earlier attempt has claimed the run, but the response was lost.
        }
        Optional<Instant> last = stored.flatMap(ClusterScheduler::parseLastRun);
        Duration interval = job.interval(services.policies()).orElseThrow();
        if (last.isPresent() && last.get().plus(interval).isAfter(now) && !isInFuture(last.get(), job)) {
            ensureNextScheduled(job, last.get());
            return false;
        }
        byte[] content = JsonWriter.object(json ->
                json.field("last_begun_at", now).field("member", self.value()).field("task", task.value()));
        return store.write(name, stored.map(PlanStore.StoredPlan::version).orElse(PlanStore.ABSENT), content)
                .isPresent();
    }

    private static Optional<Instant> parseLastRun(PlanStore.StoredPlan stored) {
        try {
            return Optional.of(Instant.parse(JsonReader.object(stored.content()).string("last_begun_at")));
        } catch (JsonFormatException | DateTimeException e) {
            return Optional.empty(); // Unreadable content is replaced by the next run.
        }
    }
}
