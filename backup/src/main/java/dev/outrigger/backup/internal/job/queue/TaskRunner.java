package dev.outrigger.backup.internal.job.queue;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.store.StoreErrorFormat;
import dev.outrigger.health.internal.JobPauses;
import dev.outrigger.log.ExpectedFailure;
import dev.outrigger.log.Log;
import dev.outrigger.log.LogEntry;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskResult;
import dev.outrigger.text.Sentences;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs handlers and returns the outcome. No exception of a handler gets past this class. */
final class TaskRunner {

    private static final Log LOG = Log.of("outrigger.task");

    /** Shown instead of the message of an unexpected exception, which may contain class names, paths or secrets. */
    private static final String UNEXPECTED =
            "The job has failed with an unexpected error. Search the log of this node for the id of the job.";

    private static final String NO_MEMORY =
            "This node has no memory left. Give its Java process more memory, or lower backup-parallel-shards.";

    private static final Pattern BETWEEN_SENTENCES = Pattern.compile("(?<=\\.) ");

    /** A task that waits is logged about once an hour. */
    private static final int LOGGED_WAITS = 12;

    private final Backoff backoff;
    private final JobPauses pauses;
    private final StoreWaits storeWaits;

    /** Computes the next version of a task at the end of an attempt. */
    @FunctionalInterface
    interface Outcome {

        Task apply(Task task, Instant now);
    }

    TaskRunner(Backoff backoff, JobPauses pauses, StoreWaits storeWaits) {
        this.backoff = backoff;
        this.pauses = pauses;
        this.storeWaits = storeWaits;
    }

    /** Runs a handler for one attempt. */
    Outcome run(TaskHandler handler, TaskAttempt attempt) {
        try {
            JobPauses.Job job = new JobPauses.Job(
                    attempt.task().type() + " job", attempt.task().id().value());
            TaskResult result = requireNonNull(
                    new HostPauseRecorder(pauses, job).runJob(() -> runWatched(handler, attempt)), "result");
            return (task, now) -> TaskTransitions.completed(task, result, now);
        } catch (TaskFailure e) {
            return outcomeOfFailure(attempt, e);
        } catch (Exception
                | OutOfMemoryError e) { // Foreign code: this only ends the attempt, and memory may come back.
            // An interrupt was meant for this attempt, and must not affect the next one on this thread.
            Thread.interrupted();
            return e instanceof OutOfMemoryError
                    ? outcomeWithoutMemory(attempt, e)
                    : outcomeOfException(attempt, e, UNEXPECTED);
        } catch (Throwable e) { // Any other Error is probably permanent, and must not end the worker thread.
            log(attempt, e, false);
            return (task, now) -> withCause(TaskTransitions.failed(task, UNEXPECTED, now), e);
        }
    }

    private static TaskResult runWatched(TaskHandler handler, TaskAttempt attempt) throws Exception {
        try {
            return attempt.storeWaits().run(() -> handler.run(attempt));
        } finally {
            attempt.endWatch();
        }
    }

    /** Returns the outcome of an attempt that ended before this class could return one, probably since there was no memory. */
    Outcome withoutOutcome(TaskAttempt attempt) {
        return outcomeWithoutMemory(attempt, new IllegalStateException("the attempt has no outcome"));
    }

    /** The task waits, because nobody knows how long the memory is full. */
    private Outcome outcomeWithoutMemory(TaskAttempt attempt, Throwable reason) {
        return attempt.mayWait() && !attempt.isStopping()
                ? outcomeOfFailure(attempt, TaskFailure.waiting(NO_MEMORY, reason))
                : outcomeOfException(attempt, reason, NO_MEMORY);
    }

    private Outcome outcomeOfFailure(TaskAttempt attempt, TaskFailure failure) {
        String error = String.valueOf(failure.getMessage());
        if (failure.kind() == TaskFailure.Kind.RETRYABLE) {
            return outcomeOfException(attempt, failure, error);
        }
        if (failure.kind() == TaskFailure.Kind.WAITING && attempt.mayWait()) {
            return outcomeOfWait(attempt, error, failure);
        }
        log(attempt, failure, false);
        return (task, now) -> withCause(TaskTransitions.failed(task, error, now), failure);
    }

    /** Remembers the kind of failure that the last error of a task describes. */
    private Task withCause(Task task, Throwable failure) {
        storeWaits.setError(task.id(), failure instanceof TaskFailure ? failure.getCause() : null);
        return task;
    }

    private Outcome outcomeOfWait(TaskAttempt attempt, String error, TaskFailure failure) {
        String reason = String.valueOf(failure.getCause()); // Only for the log: it may contain paths of the machine.
        int waits = attempt.task().waits();
        if (waits % LOGGED_WAITS == 0 && !attempt.isStopping()) {
            entry(attempt.task())
                    .with("reason", withoutSentences(reason, error))
                    .log(Sentences.join("The " + kindOf(attempt.task()) + " job waits, and is tried again", error));
        }
        return (task, now) -> task.cancelRequested() || attempt.isCanceled()
                ? TaskTransitions.canceled(task, now)
                : withCause(
                        TaskTransitions.waiting(task, error, now.plus(backoff.delayAfterWaits(waits + 1)), now),
                        failure);
    }

    /** If the handler was asked to stop, the exception is the expected reaction and not a failure. */
    private Outcome outcomeOfException(TaskAttempt attempt, Throwable exception, String error) {
        if (attempt.isCanceled()) {
            return TaskTransitions::canceled;
        }
        if (attempt.isStopping()) {
            return TaskTransitions::released;
        }
        log(attempt, exception, attempt.task().attempts() < attempt.task().maxAttempts());
        return (task, now) -> task.cancelRequested()
                ? TaskTransitions.canceled(task, now)
                : withCause(failedOrRescheduled(task, error, now), exception);
    }

    /** The task is tried again if it has attempts left. */
    private Task failedOrRescheduled(Task task, String error, Instant now) {
        return task.attempts() >= task.maxAttempts()
                ? TaskTransitions.failed(task, error, now)
                : TaskTransitions.rescheduled(task, error, now.plus(backoff.delayAfter(task.attempts())), now);
    }

    /** Logs a failed attempt. A {@link TaskFailure} is expected, so its message is logged, and only its cause can have a stack trace. */
    private static void log(TaskAttempt attempt, Throwable reason, boolean isRepeated) {
        Task task = attempt.task();
        String line = "Attempt " + task.attempts() + " at " + kindOf(task) + " " + task.id() + " failed"
                + (isRepeated ? ", and the node tries again" : "");
        if (reason instanceof TaskFailure failure) {
            entry(task).cause(failure.getCause()).log(Sentences.join(line, beyondCause(failure)));
        } else {
            entry(task).cause(reason).log(line);
        }
    }

    /** Returns the manual's word for the type of a task. Each log entry also has the type itself as a field. */
    private static String kindOf(Task task) {
        return switch (task.type()) {
            case "gc" -> "cleanup";
            case "verify", "scrub" -> "verification";
            case "prove", "prove-shards" -> "test restore";
            case "backup-shards" -> "backup";
            default -> task.type();
        };
    }

    /** Returns the error without the sentences that the log would repeat when it appends the message of an expected cause. */
    private static String beyondCause(TaskFailure failure) {
        Throwable cause = failure.getCause();
        String message = String.valueOf(failure.getMessage());
        String error = cause instanceof ExpectedFailure ? StoreErrorFormat.withoutPrefix(message) : message;
        String added = cause instanceof ExpectedFailure ? String.valueOf(cause.getMessage()) : "";
        return error.contains(added)
                ? error
                : BETWEEN_SENTENCES
                        .splitAsStream(error)
                        .filter(sentence -> !added.contains(sentence))
                        .collect(Collectors.joining(" "));
    }

    /** Returns {@code text} without the sentences that occur in {@code known}. */
    private static String withoutSentences(String text, String known) {
        String rest = text;
        for (String sentence : BETWEEN_SENTENCES.split(known, -1)) {
            rest = rest.replace(sentence, "");
        }
        return rest.replaceAll("[:\\s]+$", "");
    }

    private static LogEntry entry(Task task) {
        return LogEntry.warn(LOG)
                .with("task", task.id())
                .with("type", task.type())
                .with("attempt", task.attempts());
    }
}
