package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.job.queue.TaskListener;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.UnknownTaskException;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Ends the pause of a job as soon as another job of this node is out of its way. */
final class JobWakeUp {

    private JobWakeUp() {}

    /** Called by an attempt that is about to wait. Holds for that one pause. */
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
            // It has left the history, which the first listener notices.
        }
    }
}
