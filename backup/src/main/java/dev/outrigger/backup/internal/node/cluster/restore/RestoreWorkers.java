package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.JobStoppedException.Reason;
import dev.outrigger.backup.internal.context.JobTransferLock;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.job.TaskJobControl;
import dev.outrigger.backup.internal.job.queue.JobErrors;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Excerpt;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs the restore work of a member, one step at a time for each table. Failed work can start again after a backoff. Safe for use by many threads.
 */
final class RestoreWorkers {

    /** The least time between two heartbeats of a member. Well below the time after which a restore counts as stalled. */
    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);

    private static final Log LOG = Log.of("outrigger.backup");
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);
    private static final int MAX_OBSTACLE_CHARS = 900;
    private static final String SILENT =
            "The store of backups does not answer. Check the store, and the connection of this member to it.";
    private static final String BEHIND_PREDECESSOR =
            "Its application is still busy with an earlier restore of the table."
                    + " If that call hangs, restart this member.";

    private final Executor staging;
    private final Executor others;
    private final InstantSource clock;
    private final TaskJobControl.Listener listener;
    private final Function<JobControl, Retries> retriesOf;
    private final LongSupplier nanoTime;
    private final JobTransferLock downloads = new JobTransferLock();

    /** The tables of each restore that wait for the one that is being staged. Guarded by this. */
    private final Map<RestoreId, Deque<Work>> queued = new HashMap<>();

    /** Includes all restores that are busy. Guarded by this. */
    private final Set<RestoreId> started = new HashSet<>();

    private final Map<Staging, Work> busy = new HashMap<>(); // guarded by this
    private final Map<Staging, Backoff> backoffs = new HashMap<>(); // guarded by this
    private final Set<Finished> finished = new HashSet<>(); // guarded by this

    /** The fewest bytes that each table has lacked. A download that fails and begins again makes no progress until it gets further. */
    private final Map<Staging, Long> leastMissing = new HashMap<>(); // guarded by this

    private final Map<RestoreId, Long> heartbeatAt = new HashMap<>(); // guarded by this
    private final Set<RestoreId> dueHeartbeats = new HashSet<>(); // guarded by this

    /** The last failure of each restore that has made no progress since. */
    private final Map<RestoreId, String> obstacles = new ConcurrentHashMap<>();

    /**
     * Creates the workers. Both executors may reject work when the node closes.
     *
     * @param staging downloads shards, with one thread for each restore. One transfers at a time
     * @param others does all other work, for all tables at once, because the host's work for one table may depend on another table
     * @param listener receives the number of downloaded bytes
     * @param retriesOf returns the retries of one step
     */
    RestoreWorkers(
            Executor staging,
            Executor others,
            InstantSource clock,
            LongSupplier nanoTime,
            TaskJobControl.Listener listener,
            Function<JobControl, Retries> retriesOf) {
        this.retriesOf = retriesOf;
        this.staging = staging;
        this.others = others;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.listener = listener;
    }

    enum Kind {
        STAGE,
        SWAP,
        ABORT
    }

    private record Finished(Staging key, Kind kind) {}

    private record Backoff(Kind kind, int failures, Instant retryAt, String error) {}

    @FunctionalInterface
    interface Step {

        /**
         * Does the work.
         *
         * @throws JobStoppedException if it is stopped
         * @throws Exception if it has to be tried again later
         */
        void run(JobControl control) throws Exception;
    }

    /** Starts work, unless other work for the table is running or has just failed. */
    void start(Staging key, Kind kind, Step step) {
        Work work = new Work(key, kind, step);
        synchronized (this) {
            Backoff backoff = backoffs.get(key);
            if (busy.containsKey(key)
                    || (backoff != null
                            && backoff.kind() == kind
                            && backoff.retryAt().isAfter(clock.instant()))) {
                return;
            }
            Optional<Work> rival = started.stream()
                    .flatMap(restore -> Stream.ofNullable(busy.get(new Staging(restore, key.table()))))
                    .filter(work::conflictsWith)
                    .findAny();
            if (rival.isPresent()) {
                if (rival.get().kind != Kind.STAGE && kind != Kind.ABORT) {
                    obstacles.put(key.restore(), BEHIND_PREDECESSOR);
                }
                return;
            }
            obstacles.remove(key.restore(), BEHIND_PREDECESSOR);
            busy.put(key, work);
            started.add(key.restore());
            Deque<Work> earlier = kind == Kind.STAGE ? queued.putIfAbsent(key.restore(), new ArrayDeque<>()) : null;
            if (earlier != null) {
                earlier.add(work);
                return;
            }
        }
        execute(work);
    }

    private void execute(Work first) {
        for (Optional<Work> work = Optional.of(first); work.isPresent(); work = next(first)) {
            try {
                (first.kind == Kind.STAGE ? staging : others).execute(work.get());
                return;
            } catch (RejectedExecutionException | OutOfMemoryError e) {
                end(work.get(), false); // The node closes, or the process has no thread left.
            }
        }
    }

    /** Removes and returns the queued staging work of the same restore that is next, if there is any. */
    private synchronized Optional<Work> next(Work ended) {
        if (ended.kind != Kind.STAGE) {
            return Optional.empty();
        }
        Optional<Work> next =
                Optional.ofNullable(queued.get(ended.key.restore())).map(Deque::poll);
        if (next.isEmpty()) {
            queued.remove(ended.key.restore());
        }
        return next;
    }

    /** Returns the tables whose work is running or queued. */
    synchronized Set<Staging> busy() {
        return new HashSet<>(busy.keySet());
    }

    /** Tells whether work has completed since the process started. */
    synchronized boolean hasFinished(Staging key, Kind kind) {
        return finished.contains(new Finished(key, kind));
    }

    /** Returns why the work for a restore has failed, for clients; empty if it has made progress since. */
    synchronized Optional<String> obstacle(RestoreId restore) {
        boolean isSilent = busy.values().stream()
                .anyMatch(work -> work.key.restore().equals(restore) && work.storeWaits.isStalled());
        return Optional.ofNullable(obstacles.get(restore))
                .or(() -> isSilent ? Optional.of(SILENT) : Optional.empty())
                .or(() -> failedSwap(restore));
    }

    /** Returns the error of a swap, which the success of another table does not mend. Empty while a download makes progress. */
    private Optional<String> failedSwap(RestoreId restore) {
        return backoffs.entrySet().stream()
                .filter(failed -> failed.getKey().restore().equals(restore)
                        && failed.getValue().kind() == Kind.SWAP)
                .map(failed -> failed.getValue().error())
                .min(Comparator.naturalOrder())
                .filter(any -> !queued.containsKey(restore));
    }

    /** Tells whether the download for a restore has got further, and the other members should learn of that now. */
    synchronized boolean takeHeartbeat(RestoreId restore) {
        return dueHeartbeats.remove(restore);
    }

    private synchronized void recordDownload(Staging key, long missingBytes) {
        if (missingBytes < leastMissing.getOrDefault(key, Long.MAX_VALUE)) {
            leastMissing.put(key, missingBytes);
            long now = nanoTime.getAsLong();
            if (now - heartbeatAt.computeIfAbsent(key.restore(), first -> now) >= HEARTBEAT_INTERVAL.toNanos()) {
                heartbeatAt.put(key.restore(), now);
                dueHeartbeats.add(key.restore());
            }
        }
    }

    /** Stops staging for tables that are not wanted any more. */
    synchronized void stopUnless(Predicate<Staging> wanted) {
        busy.values().stream()
                .filter(work -> work.kind == Kind.STAGE && !wanted.test(work.key))
                .forEach(work -> work.stopped = true);
    }

    /** Stops all work that can be stopped. */
    synchronized void stop() {
        busy.values().forEach(work -> work.stopped = true);
    }

    /** Tells whether it is safe to remove the files of all other restores than these: no work for them runs, and no swap at all. */
    synchronized boolean mayRemoveExcept(Set<RestoreId> restores) {
        return busy.values().stream().allMatch(work -> work.kind != Kind.SWAP && restores.contains(work.key.restore()));
    }

    /** Removes the records of all other restores than these. They must have no work. */
    synchronized void forgetExcept(Set<RestoreId> restores) {
        finished.removeIf(done -> !restores.contains(done.key().restore()));
        backoffs.keySet().removeIf(key -> !restores.contains(key.restore()));
        obstacles.keySet().retainAll(restores);
        started.retainAll(restores);
        leastMissing.keySet().removeIf(key -> !restores.contains(key.restore()));
        heartbeatAt.keySet().retainAll(restores);
        dueHeartbeats.retainAll(restores);
    }

    private synchronized void end(Work work, boolean done) {
        busy.remove(work.key);
        if (done) {
            finished.add(new Finished(work.key, work.kind));
            backoffs.remove(work.key);
            obstacles.remove(work.key.restore());
        }
    }

    private synchronized void backOff(Staging key, Kind kind, String error) {
        int times = backoffs.containsKey(key) ? backoffs.get(key).failures() + 1 : 1;
        Duration wait = Duration.ofSeconds(Math.min(MAX_BACKOFF.toSeconds(), (long) times * times));
        backoffs.put(key, new Backoff(kind, times, clock.instant().plus(wait), error));
    }

    private static String describe(Throwable failure) {
        return JobErrors.describe(failure, "A step of the restore has failed");
    }

    private final class Work implements Runnable, JobControl {

        private final Staging key;
        private final Kind kind;
        private final Step step;
        private final StoreWaitTracker storeWaits;
        private final AtomicLong doneBytes = new AtomicLong();
        private volatile long downloadBytes;
        private volatile boolean stopped;
        private volatile boolean waits;
        private volatile Retries retries = Retries.NONE;

        private Work(Staging key, Kind kind, Step step) {
            this.key = key;
            this.kind = kind;
            this.step = step;
            this.storeWaits = kind == Kind.STAGE
                    ? new StoreWaitTracker(nanoTime, downloads, () -> {})
                    : new StoreWaitTracker(nanoTime);
        }

        /**
         * No swap overlaps with other work for the same table. So a successor always comes last, and no late drop removes what it
         * is putting in place.
         */
        private boolean conflictsWith(Work ofSameTable) {
            return kind == Kind.SWAP || ofSameTable.kind == Kind.SWAP;
        }

        @Override
        public void run() {
            boolean done = false;
            try {
                throwIfStopped();
                retries = retriesOf.apply(this);
                done = storeWaits.run(() -> {
                    step.run(this);
                    return true;
                });
            } catch (JobStoppedException e) {
                LOG.debug("Restore {}: {} of {} was stopped", key.restore(), kind, key.table());
            } catch (Exception | OutOfMemoryError | LinkageError | AssertionError e) {
                // Any error of the host, the store or the plans is retried.
                Thread.interrupted();
                String error = Excerpt.of(describe(e), MAX_OBSTACLE_CHARS);
                backOff(key, kind, error);
                if (kind != Kind.ABORT) { // Nobody waits for an abort.
                    obstacles.put(key.restore(), error);
                }
                LOG.warn("Restore {}: {} of {} failed; trying again", key.restore(), kind, key.table(), e);
            } finally {
                storeWaits.end();
                end(this, done);
                next(this).ifPresent(RestoreWorkers.this::execute);
            }
        }

        @Override
        public void remaining(long bytes, int shards) {
            LOG.debug("Restore {}: table {}, {} shards, {} bytes", key.restore(), key.table(), shards, bytes);
            downloadBytes = bytes;
            listener.progress(0, bytes);
        }

        @Override
        public void transferred(long bytes) {
            if (!waits) {
                obstacles.remove(key.restore());
            }
            listener.transferred(bytes);
            long done = doneBytes.addAndGet(bytes);
            listener.progress(done, downloadBytes);
            recordDownload(key, downloadBytes - done);
        }

        @Override
        public Retries retries() {
            return retries;
        }

        @Override
        public StoreWaitTracker storeWaits() {
            return storeWaits;
        }

        /** Records why the work waits. The coordinator reads the reason from the plan. */
        @Override
        public void waiting(String reason) {
            waits = true;
            obstacles.put(key.restore(), Excerpt.of(reason, MAX_OBSTACLE_CHARS));
            storeWaits.setFailing(true);
            LOG.warn("Restore {}: table {} waits, and then resumes. {}", key.restore(), key.table(), reason);
        }

        @Override
        public void resumed() {
            waits = false;
            storeWaits.setFailing(false);
            obstacles.remove(key.restore());
        }

        @Override
        public void log(String line) {
            LOG.info("Restore {}: {}", key.restore(), line);
        }

        @Override
        public void throwIfStopped() {
            if (stopped) {
                throw new JobStoppedException(Reason.CLOSING);
            }
        }
    }
}
