package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.util.Optional;

/**
 * One attempt at a job. This base class asks the queue whether another attempt follows, and cleans up after the last.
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

    /** Runs the attempt. All exceptions pass, and the queue turns them into the outcome. */
    public final TaskResult run() throws IOException, InterruptedException, RejectedRequestException, TaskFailure {
        try {
            return attemptOrCleanUp();
        } catch (TaskFailure e) {
            isLast &= control.isFinal(e);
            throw e;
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
            isLast = control.isCanceled() || control.isFinal(e);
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
            isLast = control.isCanceled() || control.isFinal(e);
            throw e;
        }
    }
}
