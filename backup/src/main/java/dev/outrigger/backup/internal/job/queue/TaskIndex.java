package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskId;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * All stored tasks in memory. Every change is first written to the store, then made here, then published to watchers. Reads take no
 * lock; changes take the lock of this object.
 */
final class TaskIndex {

    private static final Log LOG = Log.of("outrigger.task");
    private static final int IDS_PER_MILLISECOND = 0x1_0000;
    private static final Pattern TIME_AND_COUNTER = Pattern.compile("(0[0-9a-f]{11})-([0-9a-f]{4})-");

    /** A job that has worked on many tables has a long result, and a thousand of them would fill a small heap. */
    private static final long MAX_HISTORY_CHARS = Runtime.getRuntime().maxMemory() / 8;

    private final TaskStore store;
    private final TaskTypes types;
    private final InstantSource clock;
    private final DueTimes dueTimes;
    private final TaskEventLogs eventLogs;
    private final int historyLimit;
    private final TaskDigest digest;
    private final SecureRandom random = new SecureRandom();

    /** The time and the counter of the last id. Guarded by this. */
    private long lastId;

    private final ConcurrentNavigableMap<TaskId, Job> tasks = new ConcurrentSkipListMap<>();

    /**
     * @param historyLimit the maximum number of ended tasks
     * @param digest selects those that stay beyond it
     */
    TaskIndex(
            TaskStore store,
            TaskTypes types,
            InstantSource clock,
            DueTimes dueTimes,
            TaskEventLogs eventLogs,
            int historyLimit,
            TaskDigest digest) {
        this.store = store;
        this.types = types;
        this.clock = clock;
        this.dueTimes = dueTimes;
        this.eventLogs = eventLogs;
        this.historyLimit = historyLimit;
        this.digest = digest;
    }

    /**
     * Reads the tasks of earlier processes from the store.
     *
     * @throws TaskStoreException if the store cannot be read
     */
    synchronized void load() {
        for (Job task : store.load()) {
            replace(types.decoded(task));
            lastId = Math.max(lastId, numberOf(task.id()));
        }
        digest.loaded(newestFirst());
        prune();
    }

    /** Returns the time and the counter of an id; 0 for an id of another kind. */
    private static long numberOf(TaskId id) {
        Matcher matcher = TIME_AND_COUNTER.matcher(id.value());
        return matcher.lookingAt() ? Long.parseLong(matcher.group(1) + matcher.group(2), 16) : 0;
    }

    /**
     * Returns a new id from the time in milliseconds, a counter and 64 random bits. Ids increase even if the clock is set back, also after a
     * restart.
     */
    synchronized TaskId newId() {
        lastId = Math.max(lastId + 1, clock.millis() * IDS_PER_MILLISECOND);
        return new TaskId(String.format(
                Locale.ROOT,
                "%012x-%04x-%016x",
                lastId / IDS_PER_MILLISECOND,
                lastId % IDS_PER_MILLISECOND,
                random.nextLong()));
    }

    /**
     * Adds a new task.
     *
     * @throws TaskStoreException if it was not stored
     */
    synchronized void add(Job task) {
        if (!put(task)) {
            throw new IllegalStateException("A job with the id " + task.id() + " exists already.");
        }
    }

    /**
     * Changes a task.
     *
     * @param transition computes the next version; empty for no change
     * @return the new version; empty if the transition made no change
     * @throws UnknownTaskException if the task does not exist
     * @throws TaskStoreException if the change was not stored
     */
    synchronized Optional<Job> update(TaskId id, Function<Job, Optional<Job>> transition) {
        Optional<Job> next = transition.apply(find(id).orElseThrow(() -> new UnknownTaskException(id)));
        if (next.isPresent() && !put(next.get())) {
            // The store has a newer version than the index, because memory ran out during the last change.
            replace(store.find(id).map(types::decoded).orElseThrow(() -> new UnknownTaskException(id)));
            return update(id, transition);
        }
        prune();
        return next;
    }

    /** Stores the next version of a task. Returns false if the store does not have the version before it. */
    private boolean put(Job next) {
        if (next.state().isFinal()) {
            digest.ending(next);
        }
        try {
            if (!store.put(next)) {
                return false;
            }
        } catch (TaskStoreException e) {
            // A failed write may have reached the store.
            store.find(next.id())
                    .filter(stored -> stored.version() == next.version())
                    .map(types::decoded)
                    .ifPresent(this::replace);
            throw e;
        }
        replace(next);
        return true;
    }

    private void replace(Job task) {
        dueTimes.update(task);
        eventLogs.publishChange(tasks.put(task.id(), task), task);
    }

    /** Removes the oldest ended tasks if they are too many or too large. */
    private void prune() {
        List<Job> ended = tasks.values().stream()
                .filter(task -> task.state().isFinal())
                .sorted(Comparator.comparing((Job task) -> task.finishedAt().orElseThrow())
                        .thenComparing(Job::id))
                .toList();
        List<Job> expired = new ArrayList<>(ended.subList(0, ended.size() - countToKeep(ended.reversed())));
        expired.removeIf(task -> digest.needs(task.id()));
        try {
            for (Job task : expired) {
                store.remove(task);
                tasks.remove(task.id());
                dueTimes.remove(task.id());
                eventLogs.remove(task.id());
            }
        } catch (TaskStoreException e) {
            LOG.warn(
                    "The record of a finished job could not be removed; the node tries again when the next job ends",
                    e);
        }
    }

    /** The newest job stays whatever its size, since a client may wait for its result. */
    private int countToKeep(List<Job> newestFirst) {
        int count = 0;
        long chars = 0;
        for (Job task : newestFirst) {
            chars += task.payload().length()
                    + task.saved().orElse("").length()
                    + task.result().json().orElse("").length();
            if (count == historyLimit || (count > 0 && chars > MAX_HISTORY_CHARS)) {
                break;
            }
            count++;
        }
        return count;
    }

    Optional<Job> find(TaskId id) {
        return Optional.ofNullable(tasks.get(id));
    }

    /** Returns all tasks by id, the oldest first. The view is weakly consistent. */
    ConcurrentNavigableMap<TaskId, Job> tasks() {
        return tasks;
    }

    Collection<Job> newestFirst() {
        return Collections.unmodifiableCollection(tasks.descendingMap().values());
    }

    /** Returns the number of tasks in each state. */
    Map<TaskState, Integer> counts() {
        Map<TaskState, Integer> counts = new EnumMap<>(TaskState.class);
        for (TaskState state : TaskState.values()) {
            counts.put(state, 0);
        }
        tasks.values().forEach(task -> counts.merge(task.state(), 1, Integer::sum));
        return counts;
    }

    long unreadable() {
        return store.unreadable();
    }

    DueTimes dueTimes() {
        return dueTimes;
    }

    InstantSource clock() {
        return clock;
    }

    TaskEventLogs eventLogs() {
        return eventLogs;
    }
}
