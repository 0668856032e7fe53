package dev.outrigger.backup.internal.job.queue;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.JobTransferLock;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The types that the library has declared, the types with a handler, and the number of ended tasks of each. Safe for use by any thread. */
final class TaskTypes {

    /** Counts all types without a handler, so that unexpected stored tasks create no new metrics. */
    static final String UNKNOWN = "unknown";

    private static final Log LOG = Log.of("outrigger.task");

    private final Map<String, JobType<?>> declared = new ConcurrentHashMap<>();
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final Map<String, Long> completed = new ConcurrentHashMap<>();
    private final Map<String, Long> failed = new ConcurrentHashMap<>();

    record Entry(TaskOptions options, JobHandler handler, JobTransferLock slot) {}

    TaskTypes() {
        failed.put(UNKNOWN, 0L);
    }

    void declare(JobType<?> type) {
        declared.put(type.name(), type);
    }

    /** Returns the declaration of a task's type; empty for a type of the host, or of another version. */
    Optional<JobType<?>> declarationOf(Job task) {
        return Optional.ofNullable(declared.get(task.type()));
    }

    /** Returns a task with its input, if its type is declared and its payload is readable. No other code decodes a payload. */
    Job decoded(Job task) {
        try {
            return TaskTransitions.withInput(
                    task, declarationOf(task).map(type -> type.decoder().apply(task.payload())));
        } catch (RuntimeException e) {
            LOG.warn("The request in the record of {} is unreadable, so the node ignores it", task, e);
            return TaskTransitions.withInput(task, Optional.empty());
        }
    }

    JobSubject subjectOf(Job task) {
        return declarationOf(task).flatMap(type -> type.subjectOf(task)).orElse(JobSubject.of(JobSubject.Role.MAIN));
    }

    /** @throws IllegalArgumentException if the name is malformed, reserved or in use */
    void add(String name, TaskOptions options, JobHandler handler) {
        String type = TaskRequest.of(name, "").type(); // validates the name
        Entry entry = new Entry(
                requireNonNull(options, "options"), requireNonNull(handler, "handler"), new JobTransferLock());
        if (type.equals(UNKNOWN) || entries.putIfAbsent(type, entry) != null) {
            throw new IllegalArgumentException("task type: '" + type + "' (expected: one that is not taken)");
        }
        completed.put(type, 0L);
        failed.put(type, 0L);
    }

    Optional<Entry> find(String type) {
        return Optional.ofNullable(entries.get(type));
    }

    /** Returns whether the handler has to clean up when a waiting task of this type is canceled. */
    boolean needsCleanup(String type) {
        return find(type).filter(entry -> entry.options().cleanupOnCancel()).isPresent();
    }

    void countEnded(Job task) {
        switch (task.state()) {
            case COMPLETED -> completed.computeIfPresent(task.type(), (type, count) -> count + 1);
            case FAILED -> failed.merge(entries.containsKey(task.type()) ? task.type() : UNKNOWN, 1L, Long::sum);
            case PENDING, RUNNING, CANCELED -> {
                // Not counted.
            }
        }
    }

    Map<String, Long> completed() {
        return completed;
    }

    Map<String, Long> failed() {
        return failed;
    }
}
