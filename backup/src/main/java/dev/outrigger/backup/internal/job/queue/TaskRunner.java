package dev.outrigger.backup.internal.job.queue;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.backup.internal.repository.MissingKeyException;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.runtime.ExpectedFailure;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskFailure.Kind;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs handlers, and turns their exceptions into outcomes. No other class decides whether a job fails, waits or is tried again. No exception
 * of a handler gets past this class.
 */
public final class TaskRunner {

    private static final Log LOG = Log.of("outrigger.task");

    /** Shown instead of the message of an unexpected exception, which may contain class names, paths or secrets. */
    private static final String UNEXPECTED =
            "The job has failed with an unexpected error. Search the log of this node for the id of the job.";

    private static final String NO_MEMORY =
            "This node has no memory left. Give its Java process more memory, or lower backup-parallel-shards.";

    private static final String RESTORING = "A restore has priority. This job begins again by itself after it.";

    private static final Pattern BETWEEN_SENTENCES = Pattern.compile("(?<=\\.) ");

    /** A task that waits is logged about once an hour. */
    private static final int LOGGED_WAITS = 12;

    private final Backoff backoff;
    private final JobPauses pauses;

    /** Computes the next version of a task at the end of an attempt. */
    @FunctionalInterface
    interface Outcome {

        Job apply(Job task, Instant now);
    }

    TaskRunner(Backoff backoff, JobPauses pauses) {
        this.backoff = backoff;
        this.pauses = pauses;
    }

    /** Runs a handler for one attempt. */
    Outcome run(JobHandler handler, TaskAttempt attempt) {
        try {
            JobPauses.Job job = new JobPauses.Job(
                    attempt.task().type() + " job", attempt.task().id().value());
            TaskResult result = requireNonNull(
                    new HostPauseRecorder(pauses, job).runJob(() -> runWatched(handler, attempt)), "result");
            return (task, now) -> TaskTransitions.completed(task, result, now);
        } catch (Throwable e) { // Foreign code: this only ends the attempt, and must not end the worker thread.
            // An interrupt was meant for this attempt, and must not affect the next one on this thread.
            Thread.interrupted();
            return outcomeOf(attempt, e);
        }
    }

    private static TaskResult runWatched(JobHandler handler, TaskAttempt attempt) throws Exception {
        try {
            return attempt.storeWaits().run(() -> handler.run(attempt));
        } finally {
            attempt.endWatch();
        }
    }

    /** Returns the outcome of an attempt that ended before this class could return one, probably since there was no memory. */
    Outcome withoutOutcome(TaskAttempt attempt) {
        return outcomeOf(attempt, new OutOfMemoryError("the attempt has no outcome"));
    }

    /** Tells whether an attempt that ends with a failure is the last of its task, unless that is canceled. Needs no memory. */
    public static boolean isFinal(JobContext attempt, Throwable failure) {
        Kind kind = kindOf(attempt, failure);
        return kind == Kind.TERMINAL
                || (kind == Kind.RETRYABLE && isLastAttempt(attempt.task()) && !attempt.isStopping());
    }

    private static boolean isLastAttempt(Job task) {
        return task.attempts() >= task.maxAttempts();
    }

    private static Kind kindOf(JobContext attempt, Throwable failure) {
        if (failure instanceof OutOfMemoryError) { // Nobody knows how long the memory is full.
            return attempt.mayWait() && !attempt.isStopping() ? Kind.WAITING : Kind.RETRYABLE;
        }
        Kind kind = kindOf(failure);
        return kind == Kind.WAITING && !attempt.mayWait() ? Kind.TERMINAL : kind;
    }

    /** A job waits for a key, a restore, or a store that does not answer. If the store refuses, another attempt would fail too. */
    private static Kind kindOf(Throwable failure) {
        if (failure instanceof TaskFailure own) {
            return own.kind();
        }
        if (failure instanceof StoreException store) {
            return store.isPermanent() ? Kind.TERMINAL : Kind.WAITING;
        }
        if (failure instanceof MissingKeyException || yieldsToRestore(failure)) {
            return Kind.WAITING;
        }
        // An Error is probably permanent.
        return failure instanceof Exception && !(failure instanceof RejectedRequestException)
                ? Kind.RETRYABLE
                : Kind.TERMINAL;
    }

    private static boolean yieldsToRestore(Throwable failure) {
        return failure instanceof JobStoppedException stop && stop.reason() == JobStoppedException.Reason.RESTORING;
    }

    /** Returns the error for clients; empty if the failure is unexpected. */
    private static Optional<String> errorOf(TaskAttempt attempt, Throwable failure) {
        if (failure instanceof TaskFailure || failure instanceof RejectedRequestException) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
        if (failure instanceof IOException io && attempt.isOfLibrary()) {
            return Optional.of(JobErrors.describe(io));
        }
        if (failure instanceof OutOfMemoryError) {
            return Optional.of(NO_MEMORY);
        }
        return yieldsToRestore(failure) ? Optional.of(RESTORING) : Optional.empty();
    }

    /** Returns what the log shows beside the error. */
    private static @Nullable Throwable causeOf(Throwable failure) {
        if (failure instanceof RejectedRequestException) {
            return null;
        }
        return failure instanceof TaskFailure ? failure.getCause() : failure;
    }

    private static StoreFault faultOf(@Nullable Throwable cause) {
        if (!(cause instanceof StoreException store) || cause instanceof StoreFullException) {
            return StoreFault.NONE;
        }
        if (store.isPermanent()) {
            return StoreFault.REFUSED;
        }
        return store.blamesStore() ? StoreFault.UNAVAILABLE : StoreFault.LOCAL;
    }

    private Outcome outcomeOf(TaskAttempt attempt, Throwable failure) {
        Kind kind = kindOf(attempt, failure);
        if (kind == Kind.RETRYABLE && attempt.isStopping()) { // The exception is the expected reaction, and no failure.
            return attempt.isCanceled() ? TaskTransitions::canceled : TaskTransitions::released;
        }
        boolean isFinal = kind == Kind.TERMINAL || isLastAttempt(attempt.task());
        Optional<String> expected = errorOf(attempt, failure);
        String error = expected.orElse(UNEXPECTED);
        Throwable cause = causeOf(failure);
        if (kind == Kind.WAITING) {
            logWait(attempt, error, cause);
        } else {
            logFailure(attempt, expected, cause, isFinal);
        }
        StoreFault fault = faultOf(cause);
        return (task, now) -> {
            if (kind != Kind.TERMINAL && (task.cancelRequested() || attempt.isCanceled())) {
                return TaskTransitions.canceled(task, now);
            }
            if (kind == Kind.WAITING) {
                Instant due = now.plus(backoff.delayAfterWaits(task.waits() + 1));
                return TaskTransitions.waiting(task, error, fault, due, now);
            }
            return isFinal
                    ? TaskTransitions.failed(task, error, fault, now)
                    : TaskTransitions.rescheduled(
                            task, error, fault, now.plus(backoff.delayAfter(task.attempts())), now);
        };
    }

    private static void logWait(TaskAttempt attempt, String error, @Nullable Throwable cause) {
        if (attempt.task().waits() % LOGGED_WAITS == 0 && !attempt.isStopping()) {
            entry(attempt.task())
                    .with(
                            "reason",
                            withoutSentences(String.valueOf(cause), error)) // It may contain paths of the machine.
                    .log(Sentences.join("The " + attempt.noun() + " job waits, and is tried again", error));
        }
    }

    /** Logs a failed attempt. The error of an expected failure is logged, and only its cause can have a stack trace. */
    private static void logFailure(
            TaskAttempt attempt, Optional<String> error, @Nullable Throwable cause, boolean isFinal) {
        Job task = attempt.task();
        String line = "Attempt " + task.attempts() + " at " + attempt.noun() + " " + task.id() + " failed"
                + (isFinal ? "" : ", and the node tries again");
        entry(task)
                .cause(cause)
                .log(error.map(text -> Sentences.join(line, beyondCause(text, cause)))
                        .orElse(line));
    }

    /** Returns the error without the sentences that the log would repeat when it appends the message of an expected cause. */
    private static String beyondCause(String error, @Nullable Throwable cause) {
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

    private static LogEntry entry(Job task) {
        return LogEntry.warn(LOG)
                .with("task", task.id())
                .with("type", task.type())
                .with("attempt", task.attempts());
    }
}
