package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.operation.restore.TableExistenceUnknownException;
import dev.outrigger.backup.internal.repository.MissingKeyException;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskResult;
import dev.outrigger.text.Excerpt;
import dev.outrigger.text.IoCause;
import dev.outrigger.text.Sentences;
import java.io.IOException;
import java.util.Optional;

/**
 * One attempt at a job. This base class decides for all jobs whether another attempt follows, and what the queue is told.
 *
 * <pre>
 *   attempt ──► result, or a failure of its own ───────────────────────────────► ended
 *      └─ exception ──► canceled, or no attempt left? ── yes ──► cleanUp ──────► ended
 *                                 └─ no ──► everything stays for the next attempt
 * </pre>
 *
 * <p>Used by one thread, once.
 */
public abstract class JobAttempt {

    private static final int MAX_TABLE_ERROR_CHARS = 850;

    protected final JobServices services;
    protected final TaskJobControl control;

    private boolean isLast = true;

    protected JobAttempt(JobServices services, TaskJobControl control) {
        this.services = services;
        this.control = control;
    }

    /**
     * Does the work.
     *
     * @throws TaskFailure if the job has failed, and nothing is left to clean up
     * @throws RejectedRequestException if another attempt would fail too
     */
    protected abstract TaskResult attempt()
            throws IOException, InterruptedException, RejectedRequestException, TaskFailure;

    /**
     * Undoes or settles the work of all attempts, after the last one has failed or was canceled.
     *
     * @return a result if the job has one all the same; otherwise it ends with the failure
     */
    protected Optional<TaskResult> cleanUp(Throwable failure) throws IOException, TaskFailure {
        return Optional.empty();
    }

    /** Releases what the job holds from one attempt to the next. Called last, unless another attempt follows. */
    protected void ended() {}

    /** Runs the attempt. A {@link JobStoppedException} is rethrown: the queue knows why it has asked the job to stop. */
    public final TaskResult run() throws TaskFailure, InterruptedException {
        try {
            return attemptOrCleanUp();
        } catch (JobStoppedException e) {
            if (e.reason() == JobStoppedException.Reason.RESTORING) {
                throw TaskFailure.waiting("A restore has priority. This job begins again by itself after it.", e);
            }
            throw e;
        } catch (TaskFailure e) {
            isLast &= e.kind() != TaskFailure.Kind.WAITING || !control.mayWait();
            throw e;
        } catch (RejectedRequestException e) {
            throw TaskFailure.terminal(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw failure(e);
        } finally {
            if (isLast) {
                ended();
            }
        }
    }

    private TaskResult attemptOrCleanUp()
            throws IOException, InterruptedException, RejectedRequestException, TaskFailure {
        try {
            return attempt();
        } catch (IOException | InterruptedException | RejectedRequestException | RuntimeException | Error e) {
            // Checked only once, because the queue expects an attempt that has seen the cancellation to clean up.
            isLast = control.isCanceled() || isFinal(e);
            Optional<TaskResult> result = isLast ? tryCleanUp(e) : Optional.empty();
            if (result.isEmpty()) {
                throw e;
            }
            return result.get();
        }
    }

    private Optional<TaskResult> tryCleanUp(Throwable failure) throws IOException, TaskFailure {
        try {
            return cleanUp(failure);
        } catch (IOException | RuntimeException | Error e) {
            isLast = isFinal(e);
            throw e;
        }
    }

    /** Tells whether a failure leaves the job no further attempt. Does not ask the queue whether the job is canceled. */
    protected final boolean isFinal(Throwable failure) {
        if (failure instanceof JobStoppedException stop) {
            return stop.reason() == JobStoppedException.Reason.CANCELED;
        }
        if (failure instanceof StoreException store) {
            return store.isPermanent() || !control.mayWait();
        }
        if (failure instanceof MissingKeyException) {
            return !control.mayWait();
        }
        if (failure instanceof OutOfMemoryError && control.mayWait()) {
            return false;
        }
        return failure instanceof RejectedRequestException
                || (failure instanceof Error && !(failure instanceof OutOfMemoryError))
                || control.isLastAttempt();
    }

    /**
     * Returns the failure of an attempt whose store or disk failed. A job waits for a key, or a store that does not answer; if the store refuses, another
     * attempt would fail too.
     */
    static TaskFailure failure(IOException e) {
        String error = describe(e);
        if (e instanceof StoreException store) {
            return store.isPermanent() ? TaskFailure.terminal(error, e) : TaskFailure.waiting(error, e);
        }
        return e instanceof MissingKeyException ? TaskFailure.waiting(error, e) : TaskFailure.retryable(error, e);
    }

    /** Returns the error of a job whose host, store or disk failed. Clients may read it. */
    static String describe(IOException failure) {
        return hasMessageForClients(failure)
                ? String.valueOf(failure.getMessage())
                : RepositoryFactory.describe(failure);
    }

    /**
     * Returns the cause of any failure and its remedy, for clients. The caller logs the failure.
     *
     * @param what has failed, for a failure that does not say so itself
     */
    public static String describe(Throwable failure, String what) {
        if (failure instanceof IOException io && (io instanceof StoreException || hasMessageForClients(io))) {
            return describe(io);
        }
        if (failure instanceof OutOfMemoryError) {
            return what + ": the node has no memory left. Give its Java process more memory.";
        }
        IoCause cause = IoCause.of(failure);
        return cause == IoCause.UNKNOWN
                ? what + " because of an unexpected error. Look it up in the log of that node."
                : cause.explain(what);
    }

    /** Puts a sentence before a table's error. Shortens the error first, or the queue could cut the third sentence as a mere detail. */
    static String withTableError(String sentence, String error) {
        return Sentences.join(sentence, Excerpt.of(error, MAX_TABLE_ERROR_CHARS));
    }

    private static boolean hasMessageForClients(IOException failure) {
        return failure instanceof TableException
                || failure instanceof TableExistenceUnknownException
                || failure instanceof MissingKeyException;
    }
}
