package dev.outrigger.backup.internal.job.queue;

import java.util.Map;

/**
 * The numbers of tasks. Immutable.
 *
 * @param states the number of tasks in each state
 * @param completed the number of tasks that this process has completed since its start, by type; contains all types with a handler
 * @param failed the number of tasks that failed permanently in this process, by type; {@code unknown} counts all types without a handler
 * @param waiting the number of tasks that wait for something outside of this process, such as a store that does not answer
 * @param unreadable the number of stored tasks that could not be read since the store was opened
 */
public record TaskStats(
        Map<TaskState, Integer> states,
        Map<String, Long> completed,
        Map<String, Long> failed,
        int waiting,
        long unreadable) {

    public TaskStats {
        states = Map.copyOf(states);
        completed = Map.copyOf(completed);
        failed = Map.copyOf(failed);
    }
}
