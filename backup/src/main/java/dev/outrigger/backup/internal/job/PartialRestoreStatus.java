package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.result.RestoreResult;
import dev.outrigger.backup.internal.job.result.TableResults;
import dev.outrigger.task.TaskId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tells of a restore that has brought back only some of its tables. It does so until later restores have brought back the others, and at most
 * for a day, since the operator may do without them. Never changes the health of the node. The records of jobs are the source, so a restart
 * changes nothing. Members of a cluster that are stuck in a restore come first. Safe for use by many threads, and does not block.
 */
public final class PartialRestoreStatus {

    private static final Duration MAX_AGE = Duration.ofHours(24);

    private static final int MAX_NAMED = 3;

    private final TaskQueue queue;
    private final InstantSource clock;
    private final Supplier<Optional<String>> membersBehind;

    /** Spares parsing the results at each request. */
    private volatile Known known = new Known(List.of(), Optional.empty());

    /**
     * A restore of which tables are still missing.
     *
     * @param job empty if the notice is about members, since every member shows that and only one has the job
     * @param message names those tables, and says what to do
     */
    public record Notice(Optional<TaskId> job, String message) {}

    private record Known(List<TaskId> jobs, Optional<Notice> notice) {}

    /**
     * Creates the status of a node.
     *
     * @param membersBehind describes the members that are stuck in a restore, if there are any
     */
    public PartialRestoreStatus(TaskQueue queue, InstantSource clock, Supplier<Optional<String>> membersBehind) {
        this.membersBehind = membersBehind;
        this.queue = queue;
        this.clock = clock;
    }

    /** Returns what the status says in place of "All is well". */
    public Optional<String> headline() {
        return notice().map(notice ->
                notice.job().isPresent() ? "A restore has partly failed" : "Members are behind in a restore");
    }

    /** Returns the newest such restore. */
    public Optional<Notice> notice() {
        return membersBehind
                .get()
                .map(message -> new Notice(Optional.empty(), message))
                .or(this::ofJobs);
    }

    private Optional<Notice> ofJobs() {
        Instant oldest = clock.instant().minus(MAX_AGE);
        List<Job> restores = queue.tasks(RestoreTask.JOB)
                .filter(job ->
                        job.state() == TaskState.COMPLETED && job.updatedAt().isAfter(oldest))
                .toList();
        List<TaskId> ids = restores.stream().map(Job::id).toList();
        Known last = known;
        if (!last.jobs().equals(ids)) {
            last = new Known(ids, find(restores));
            known = last;
        }
        return last.notice();
    }

    private static Optional<Notice> find(List<Job> newestFirst) {
        Set<String> restored = new HashSet<>();
        for (Job job : newestFirst) {
            List<TableResults.Table> tables = tablesOf(job);
            List<String> missing = namesOf(tables, "failed").stream()
                    .filter(name -> !restored.contains(name))
                    .toList();
            if (!missing.isEmpty()) {
                return Optional.of(new Notice(Optional.of(job.id()), describe(job.id(), missing)));
            }
            restored.addAll(namesOf(tables, "completed"));
        }
        return Optional.empty();
    }

    private static List<TableResults.Table> tablesOf(Job job) {
        try {
            return RestoreResult.read(job.result())
                    .map(result -> result.tables().listed())
                    .orElse(List.of());
        } catch (RuntimeException e) {
            return List.of(); // One damaged record must not take down the status.
        }
    }

    private static List<String> namesOf(List<TableResults.Table> tables, String status) {
        return tables.stream()
                .filter(table -> table.status().equals(status))
                .map(table -> table.name().value())
                .toList();
    }

    private static String describe(TaskId job, List<String> tables) {
        String names = String.join(", ", tables.subList(0, Math.min(MAX_NAMED, tables.size())))
                + (tables.size() > MAX_NAMED ? " and more" : "");
        return "Job " + job.value() + " has not restored " + (tables.size() == 1 ? "table " : "tables ") + names
                + ". The job says why. Restore what is missing before you make a new backup.";
    }
}
