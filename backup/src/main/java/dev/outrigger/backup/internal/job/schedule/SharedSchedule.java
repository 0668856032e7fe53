package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.PlanStore.StoredPlan;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The schedule that the members of a cluster share in the plan store. The first member that claims a planned time does the work. If it dies, the
 * others wait for the next planned time. Any of them may get the next run, so they also exchange two columns of their {@link ScheduleTable}: the
 * deadlines, and the last backups.
 *
 * <p>Safe for use by many threads, of which one calls {@link #exchange}.
 */
public final class SharedSchedule implements BackupScheduler.Claims {

    /** After its start, a member waits this long for what the others know. Then it judges alone. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final Log LOG = Log.of("outrigger.backup");
    private static final RestoreId DEADLINES = new RestoreId(RestorePlan.NO_PLAN_PREFIX + "deadlines");
    private static final RestoreId LATEST_BACKUPS = new RestoreId(RestorePlan.NO_PLAN_PREFIX + "latest-backups");

    private final ScheduleTable own;
    private final Map<ScheduledJob, JobTimetable> timings;
    private final PlanStore plans;
    private final NodeAddress self;
    private final InstantSource clock;
    private final Instant openedAt;

    /** The other member that has taken the last planned time of a job. */
    private final Map<ScheduledJob, String> takenBy = new ConcurrentHashMap<>();

    private volatile Map<String, EndedRun> latestBackups = Map.of();
    private volatile Optional<Instant> readAt = Optional.empty();
    private volatile boolean isOfLaterVersion;

    SharedSchedule(
            ScheduleTable own,
            Map<ScheduledJob, JobTimetable> timings,
            PlanStore plans,
            NodeAddress self,
            InstantSource clock) {
        this.own = own;
        this.timings = timings;
        this.plans = plans;
        this.self = self;
        this.clock = clock;
        this.openedAt = clock.instant();
    }

    @Override
    public Optional<Instant> claim(TaskId task, PlannedRun run, Schedule schedule, boolean isLate) throws IOException {
        RestoreId name = RunClaim.nameOf(run.job());
        Optional<StoredPlan> stored = plans.read(name);
        Optional<RunClaim> earlier = stored.flatMap(entry -> RunClaim.decode(entry.content()));
        if (earlier.filter(claim -> claim.task().equals(task.value())).isPresent()) {
            return Optional.empty(); // An earlier attempt has claimed the run, but the response was lost.
        }
        // A run that was left out does not count for a member that is in time: the other's clock may be wrong.
        if (earlier.filter(claim -> (isLate || !claim.leftOut()) && claim.covers(run, schedule, clock.instant()))
                .isPresent()) {
            return earlier.map(RunClaim::planned);
        }
        return write(name, stored, new RunClaim(run.planned(), self.value(), task.value(), isLate).encode())
                ? Optional.empty()
                : Optional.of(run.planned());
    }

    Map<String, EndedRun> latestBackups() {
        return latestBackups;
    }

    boolean isAwaited() {
        return readAt.isEmpty() && isRecent(openedAt);
    }

    /** Tells whether members have stored deadlines that this version cannot read, so that it would miss their successes. */
    boolean isOfLaterVersion() {
        return isOfLaterVersion;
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

    /** Takes over what the other members know, and tells them what this one knows. If one of them writes at the same time, the next call merges again. */
    public void exchange() {
        try {
            exchange(LATEST_BACKUPS, RowDocument.LATEST_BACKUPS, known -> {
                latestBackups = known.orElse(Map.of());
                return own.latestBackups();
            });
            if (!timings.isEmpty()) {
                readClaims();
                exchange(DEADLINES, RowDocument.DEADLINES, this::mergeDeadlines);
            }
        } catch (IOException e) { // The cluster has no majority, which its own checks tell.
            LOG.debug("The latest backups of the other members are not known", e);
        }
    }

    /** @param merge receives empty for an entry of a later version. That is not overwritten, which would erase what upgraded members know */
    private <V> void exchange(
            RestoreId name, RowDocument<V> document, Function<Optional<Map<String, V>>, Map<String, V>> merge)
            throws IOException {
        Optional<StoredPlan> stored = plans.read(name);
        Optional<Map<String, V>> known =
                stored.isPresent() ? document.decode(stored.get().content()) : Optional.of(Map.of());
        Map<String, V> merged = merge.apply(known);
        if (known.isPresent() && !merged.equals(known.get())) {
            write(name, stored, document.encode(merged));
        }
    }

    private boolean write(RestoreId name, Optional<StoredPlan> over, byte[] content) throws IOException {
        return plans.write(name, over.map(StoredPlan::version).orElse(PlanStore.ABSENT), content)
                .isPresent();
    }

    private Map<String, Deadline> mergeDeadlines(Optional<Map<String, Deadline>> known) {
        Instant now = clock.instant();
        Map<String, Deadline> merged = new HashMap<>(known.orElse(Map.of()));
        timings.forEach((job, timing) -> {
            Deadline theirs = merged.get(job.encode());
            if (theirs == null || theirs.isFarAhead(timing, now)) {
                merged.remove(job.encode());
            } else {
                own.learn(job, theirs);
            }
        });
        isOfLaterVersion = known.isEmpty();
        readAt = Optional.of(now);
        own.deadlines().forEach((job, deadline) -> merged.merge(job, deadline, Deadline::merge));
        return merged;
    }

    /** Finds out who has taken the jobs that are due. */
    private void readClaims() throws IOException {
        Map<String, Deadline> deadlines = own.deadlines();
        for (ScheduledJob job : timings.keySet()) {
            Deadline mine = deadlines.get(job.encode());
            if (mine != null && (readAt.isEmpty() || !mine.planned().isAfter(clock.instant()))) {
                plans.read(RunClaim.nameOf(job))
                        .flatMap(stored -> RunClaim.decode(stored.content()))
                        .map(RunClaim::member)
                        .filter(member -> !member.equals(self.value()))
                        .ifPresentOrElse(member -> takenBy.put(job, member), () -> takenBy.remove(job));
            }
        }
    }
}
