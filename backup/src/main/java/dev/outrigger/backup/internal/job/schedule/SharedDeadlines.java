package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.task.Task;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Exchanges the {@linkplain OutstandingRun outstanding runs} with the other members of a cluster, since any of them may get the next run. One thread
 * exchanges, and any thread may read.
 */
final class SharedDeadlines {

    private static final RestoreId REGISTER = new RestoreId(RestorePlan.NO_PLAN_PREFIX + "deadlines");

    /** After its start, a member waits this long for what the others know. Then it judges alone. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private final JobDeadlines own;
    private final Map<ScheduledJob, JobTimetable> timings;
    private final PlanStore plans;
    private final InstantSource clock;
    private final Supplier<Collection<Task>> jobs;
    private final Instant openedAt;

    /** The other member that has taken the last planned time of a job. */
    private final Map<ScheduledJob, String> takenBy = new ConcurrentHashMap<>();

    private volatile Optional<Instant> readAt = Optional.empty();

    SharedDeadlines(
            JobDeadlines own,
            Map<ScheduledJob, JobTimetable> timings,
            PlanStore plans,
            InstantSource clock,
            Supplier<Collection<Task>> jobs) {
        this.own = own;
        this.timings = timings;
        this.plans = plans;
        this.clock = clock;
        this.jobs = jobs;
        this.openedAt = clock.instant();
    }

    boolean isAwaited() {
        return readAt.isEmpty() && isRecent(openedAt);
    }

    /** Returns a sentence that tells where else to look for a job, or an empty text. */
    String describe(ScheduledJob job) {
        if (readAt.filter(this::isRecent).isEmpty()) {
            return "Another member may have succeeded, but this node has not been able to read the cluster's shared state (PlanStore)";
        }
        String member = takenBy.get(job);
        return member == null ? "" : "Member " + member + " has started the last run";
    }

    private boolean isRecent(Instant time) {
        return Duration.between(time, clock.instant()).abs().compareTo(PATIENCE) < 0;
    }

    /** If another member writes at the same time, the next call merges again. */
    void exchange() throws IOException {
        if (timings.isEmpty()) {
            return;
        }
        Optional<PlanStore.StoredPlan> stored = plans.read(REGISTER);
        Optional<Map<String, OutstandingRun>> known =
                stored.isPresent() ? OutstandingRun.decode(stored.get().content()) : Optional.of(Map.of());
        Map<String, OutstandingRun> merged = new HashMap<>(known.orElse(Map.of()));
        Map<String, OutstandingRun> before = own.update();
        Instant now = clock.instant();
        for (Map.Entry<ScheduledJob, JobTimetable> each : timings.entrySet()) {
            ScheduledJob job = each.getKey();
            OutstandingRun theirs = merged.get(job.encode());
            if (theirs == null || theirs.isFarAhead(each.getValue(), now)) {
                merged.remove(job.encode());
            } else {
                own.learn(job, theirs);
            }
            OutstandingRun mine = before.get(job.encode());
            if (mine != null && (readAt.isEmpty() || !mine.planned().isAfter(now))) {
                readClaim(job, each.getValue(), known.isPresent());
            }
        }
        readAt = Optional.of(now);
        own.update().forEach((job, run) -> merged.merge(job, run, OutstandingRun::merge));
        // To write over a later version would erase what upgraded members know.
        if (known.isPresent() && !merged.equals(known.get())) {
            plans.write(
                    REGISTER,
                    stored.map(PlanStore.StoredPlan::version).orElse(PlanStore.ABSENT),
                    OutstandingRun.encode(merged));
        }
    }

    /** A member of another release may never share its success. So its claim counts as a success, and it reports its own failures. */
    private void readClaim(ScheduledJob job, JobTimetable timing, boolean isRegisterReadable) throws IOException {
        Optional<StoredRunClaim> ofAnother = plans.read(StoredRunClaim.nameOf(job))
                .flatMap(stored -> StoredRunClaim.decode(stored.content()))
                .filter(claim ->
                        jobs.get().stream().noneMatch(task -> task.id().value().equals(claim.task())));
        ofAnother.ifPresentOrElse(claim -> takenBy.put(job, claim.member()), () -> takenBy.remove(job));
        ofAnother
                .filter(claim -> !claim.leftOut() && !(claim.sharesSuccess() && isRegisterReadable))
                .map(claim -> new OutstandingRun(
                        timing.signature(), claim.planned(), timing.schedule().next(claim.planned()), Instant.EPOCH))
                .filter(run -> !run.isFarAhead(timing, clock.instant()))
                .ifPresent(run -> own.learn(job, run));
    }
}
