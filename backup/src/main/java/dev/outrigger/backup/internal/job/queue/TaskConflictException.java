package dev.outrigger.backup.internal.job.queue;

/** The operation is not possible in the current state of the task. */
public final class TaskConflictException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    TaskConflictException(TaskState state, String rule) {
        super("The state of the job is " + state.label() + ". " + rule);
    }
}
