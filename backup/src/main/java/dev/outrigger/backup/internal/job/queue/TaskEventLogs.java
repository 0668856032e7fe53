package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.job.queue.TaskEvent.Kind;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskId;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The event logs of the tasks that run or are watched, and of the last 64 that ended. Safe for use by any thread.
 */
final class TaskEventLogs {

    private static final int MAX_ENDED = 64;

    private final Map<TaskId, TaskEventLog> logs = new ConcurrentHashMap<>();

    /** Ended tasks that still have a log, the first one to remove at the head. Guarded by itself. */
    private final Deque<TaskId> ended = new ArrayDeque<>();

    private final Predicate<Job> isStalled;

    TaskEventLogs(Predicate<Job> isStalled) {
        this.isStalled = isStalled;
    }

    /** Publishes a new version of a task if its state has changed. */
    void publishChange(@Nullable Job before, Job now) {
        if (before != null && hasSameState(before, now)) {
            return;
        }
        if (now.state() == TaskState.RUNNING) {
            logs.computeIfAbsent(now.id(), id -> new TaskEventLog(now, isStalled));
        }
        TaskEventLog log = logs.get(now.id());
        if (log == null) {
            return;
        }
        markActive(now.id());
        log.publish(Kind.STATE, now.updatedAt(), now, "");
        if (now.state().isFinal()) {
            log.publish(Kind.END, now.updatedAt(), now, "");
            markEnded(now.id());
        }
    }

    /** Ignores saved texts and progress. */
    private static boolean hasSameState(Job before, Job now) {
        return before.state() == now.state()
                && before.attempts() == now.attempts()
                && before.cancelRequested() == now.cancelRequested();
    }

    private void markEnded(TaskId id) {
        Optional<TaskId> oldest = Optional.empty();
        synchronized (ended) {
            ended.remove(id);
            ended.addLast(id);
            if (ended.size() > MAX_ENDED) {
                oldest = Optional.of(ended.removeFirst());
            }
        }
        oldest.ifPresent(this::remove);
    }

    /** Keeps the log of a task that runs again. */
    private void markActive(TaskId id) {
        synchronized (ended) {
            ended.remove(id);
        }
    }

    void publishProgress(Job now, Instant time) {
        publish(Kind.PROGRESS, now, time, "");
    }

    void publishLine(Job now, Instant time, String line) {
        publish(Kind.LOG, now, time, line);
    }

    private void publish(Kind kind, Job now, Instant time, String line) {
        TaskEventLog log = logs.get(now.id());
        if (log != null) {
            log.publish(kind, time, now, line);
        }
    }

    List<TaskEvent> eventsAfter(OptionalLong seen, Job known, Supplier<Job> current) {
        return logOf(known).eventsAfter(seen, current);
    }

    TaskWatch watch(OptionalLong seen, Job known, Supplier<Job> current, TaskListener listener) {
        return logOf(known).watch(seen, current, listener);
    }

    private TaskEventLog logOf(Job task) {
        TaskEventLog log = logs.computeIfAbsent(task.id(), id -> new TaskEventLog(task, isStalled));
        if (task.state().isFinal()) {
            markEnded(task.id());
        }
        return log;
    }

    /** Removes the log of a task that was removed. */
    void remove(TaskId id) {
        TaskEventLog log = logs.remove(id);
        if (log != null) {
            log.notifyEnd();
        }
    }

    /** Ends all logs. */
    void close() {
        logs.keySet().forEach(this::remove);
    }

    /** The last events of one task and its listeners. Safe for use by any thread; listeners are called under its lock. */
    private static final class TaskEventLog {

        private static final Log LOG = Log.of("outrigger.task");
        static final int MAX_EVENTS = 256;
        private static final long IDS_PER_MILLISECOND = 1_000;

        private final Predicate<Job> isStalled;

        /** Oldest first. Guarded by this. */
        private final Deque<TaskEvent> events = new ArrayDeque<>();

        /** Guarded by this. */
        private final List<TaskListener> listeners = new ArrayList<>();

        /** Guarded by this. */
        private long lastId;

        /** Creates a log. Its ids are higher than those of earlier logs of the same task, also in earlier processes. */
        TaskEventLog(Job task, Predicate<Job> isStalled) {
            this.isStalled = isStalled;
            this.lastId = task.updatedAt().toEpochMilli() * IDS_PER_MILLISECOND;
        }

        synchronized void publish(Kind kind, Instant time, Job task, String line) {
            lastId++;
            TaskEvent event = event(kind, time, task, line);
            events.addLast(event);
            if (events.size() > MAX_EVENTS) {
                events.removeFirst();
            }
            for (TaskListener listener : List.copyOf(listeners)) {
                if (!deliver(event, listener)) {
                    listeners.remove(listener);
                }
            }
            if (kind == Kind.END) {
                notifyEnd();
            }
        }

        private TaskEvent event(Kind kind, Instant time, Job task, String line) {
            return new TaskEvent(lastId, kind, time, task, isStalled.test(task), line);
        }

        private static boolean deliver(TaskEvent event, TaskListener listener) {
            try {
                return listener.onEvent(event);
            } catch (RuntimeException | Error e) { // Foreign code: it must not affect the task or other listeners.
                LOG.warn("A listener of a job failed and was removed", e);
                return false;
            }
        }

        /** Tells all listeners that there are no more events, and removes them. */
        synchronized void notifyEnd() {
            for (TaskListener listener : List.copyOf(listeners)) {
                notifyEnd(listener);
            }
            listeners.clear();
        }

        private static void notifyEnd(TaskListener listener) {
            try {
                listener.onEnd();
            } catch (RuntimeException | Error e) { // Foreign code, as above.
                LOG.warn("A listener of a job failed at the end of its events", e);
            }
        }

        /**
         * Returns the events after the one with the id {@code seen}. If they are not stored any more, or {@code seen} is empty, returns an
         * event with the current state instead, and an end event if the task has ended.
         */
        synchronized List<TaskEvent> eventsAfter(OptionalLong seen, Supplier<Job> task) {
            return eventsAfter(seen, task.get());
        }

        private List<TaskEvent> eventsAfter(OptionalLong seen, Job current) {
            List<TaskEvent> missed = new ArrayList<>();
            if (seen.isPresent() && hasEventsSince(seen.getAsLong())) {
                events.stream().filter(event -> event.id() > seen.getAsLong()).forEach(missed::add);
            } else {
                missed.add(event(Kind.STATE, current.updatedAt(), current, ""));
                if (current.state().isFinal()) {
                    missed.add(event(Kind.END, current.updatedAt(), current, ""));
                }
            }
            return missed;
        }

        private boolean hasEventsSince(long seen) {
            return seen <= lastId
                    && seen >= (events.isEmpty() ? lastId : events.getFirst().id() - 1);
        }

        /**
         * Passes the missed events to a listener, then all further ones.
         *
         * @param task returns the current task; called under the lock, so that no later change is missed
         */
        synchronized TaskWatch watch(OptionalLong seen, Supplier<Job> task, TaskListener listener) {
            Job current = task.get();
            for (TaskEvent event : eventsAfter(seen, current)) {
                if (!deliver(event, listener)) {
                    return () -> {};
                }
            }
            if (current.state().isFinal()) {
                notifyEnd(listener);
                return () -> {};
            }
            listeners.add(listener);
            return () -> remove(listener);
        }

        private synchronized void remove(TaskListener listener) {
            listeners.remove(listener);
        }
    }
}
