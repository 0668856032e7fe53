package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.job.queue.TaskListener;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.UnknownTaskException;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Resumes a waiting job as soon as another job of this node no longer blocks it. */
final class JobWakeUp {

    private JobWakeUp() {}

    /** Resumes {@code waiting} when {@code other} meets the condition. Called by an attempt before it waits, and applies to that wait only. */
    static void after(TaskQueue queue, TaskId waiting, TaskId other, Predicate<Task> isOutOfTheWay) {
        Optional<Long> attempt = queue.find(waiting).map(Task::fencingToken);
        // Neither find nor resume takes a lock of the queue, so a listener may call them.
        TaskListener listener = event -> {
            boolean isSamePause = queue.find(waiting).map(Task::fencingToken).equals(attempt);
            if (isSamePause && queue.find(other).map(isOutOfTheWay::test).orElse(true)) {
                queue.resume(waiting);
            }
            return isSamePause;
        };
        // The other job may end before the pause begins.
        queue.watch(waiting, OptionalLong.empty(), listener);
        try {
            queue.watch(other, OptionalLong.empty(), listener);
        } catch (UnknownTaskException e) {
            // The other job is no longer in the history. The listener on the waiting job notices that.
        }
    }
}
