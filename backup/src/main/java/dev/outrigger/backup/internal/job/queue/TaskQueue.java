package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.job.queue.TaskRefusedException.Reason;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.RepeatingThread;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A queue of durable background tasks. Tasks are stored before {@link #enqueue} returns, run by workers, tried again after a failure, and
 * continued after a crash of the process.
 *
 * <pre>{@code
 * try (TaskStore store = FileTaskStore.open(Path.of("/var/lib/node/tasks"));
 *         TaskQueue queue = TaskQueue.builder(store)
 *                 .type("compact", TaskOptions.defaults(), context -> compact(context.task().payload()))
 *                 .build()) {
 *     queue.start();
 *     Task task = queue.enqueue(TaskRequest.of("compact", "orders"));
 *     …
 * }
 * }</pre>
 *
 * <p>Each task runs at least once: see {@link JobHandler}. After a temporary failure it is tried again, with a delay of ten seconds times
 * the square of its attempts and at most an hour, until it has no attempts left. Waiting tasks run in the order of their priority,
 * then of the time when they are due.
 *
 * <p>Safe for use by any thread. All threads are daemons named {@code outrigger-task-…}: one timer, and workers while there are tasks to
 * run. They end with {@link #close()}. The host closes the store afterwards.
 */
public final class TaskQueue implements AutoCloseable {

    static final String CLOSED = "The backups of this node are closed, so it runs no more jobs until it starts again.";

    private static final Log LOG = Log.of("outrigger.task");
    private static final Duration RUNNING_INTERVAL = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

    private final TaskIndex index;
    private final TaskEventLogs eventLogs = new TaskEventLogs(this::isStalled);
    private final JobPauses pauses = new JobPauses();
    private final TaskTypes types;
    private final TaskWorkers workers;
    private final RepeatingThread timer =
            new RepeatingThread("outrigger-task-timer", LOG, RETRY_DELAY, () -> tick().toNanos());
    private final DaemonThreadPool defaultExecutor;
    private final DaemonThreadPool spareExecutor = DaemonThreadPool.unbounded("task-spare");
    private final boolean manualTicks;
    private final int maxPending;
    private final Function<Job, Optional<String>> savedOnRetry;
    private final Duration closeTimeout;
    private final Map<TaskId, PauseEnd> pauseEnds = new ConcurrentHashMap<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Ends the pause that follows one attempt. */
    private record PauseEnd(long fencingToken, BooleanSupplier condition) {}

    TaskQueue(TaskQueueBuilder settings) {
        this.index = new TaskIndex(
                settings.store,
                settings.types,
                settings.clock,
                new DueTimes(settings.clock, settings.nanoTime),
                eventLogs,
                settings.historyLimit,
                settings.digest);
        this.types = settings.types;
        this.defaultExecutor = DaemonThreadPool.of("task", settings.workers);
        this.manualTicks = settings.executor.isPresent();
        Executor executor = settings.executor.orElse(defaultExecutor);
        this.workers = new TaskWorkers(
                index,
                types,
                new TaskRunner(new Backoff(settings.random), pauses),
                new TaskWorkers.Settings(
                        settings.workers, executor, settings.executor.orElse(spareExecutor), timer::wake));
        this.maxPending = settings.maxPending;
        this.savedOnRetry = settings.savedOnRetry;
        this.closeTimeout = settings.closeTimeout;
        index.load();
    }

    /** Returns the builder of a queue. A process has one queue for a store. */
    public static TaskQueueBuilder builder(TaskStore store) {
        return new TaskQueueBuilder(store);
    }

    /** Returns where the tasks record that they pause the host. */
    public JobPauses pauses() {
        return pauses;
    }

    /** Adds a type as {@link TaskQueueBuilder#type} does, for a handler that needs the queue. Called before {@link #start}. */
    public void addType(String name, TaskOptions options, JobHandler handler) {
        types.add(name, options, handler);
    }

    /** Adds the handler of a {@linkplain TaskQueueBuilder#declare declared} type. Called before {@link #start}. */
    public void addType(JobType<?> type, TaskOptions options, JobHandler handler) {
        types.add(type.name(), options, handler);
    }

    /** Starts no tasks of some types for some time, not even interrupted ones. Replaces an earlier delay. */
    public void delay(Set<String> delayedTypes, Duration duration) {
        index.dueTimes().delay(delayedTypes, duration);
    }

    /** Ends the {@link #delay} early. */
    public void endDelay() {
        delay(Set.of(), Duration.ZERO);
        timer.wake();
    }

    /**
     * Starts to run tasks, including those that an earlier process did not finish.
     *
     * @throws IllegalStateException if the queue was started before, or is closed
     */
    public void start() {
        if (closed.get() || !started.compareAndSet(false, true)) {
            throw new IllegalStateException(
                    "The queue of jobs has been started or closed already. Start it only once.");
        }
        if (!manualTicks) {
            timer.start();
        }
    }

    /**
     * Stores a new task. After this returns, the task runs even if the process crashes before.
     *
     * @throws TaskRefusedException if too many tasks are waiting, or the queue is closed
     * @throws TaskStoreException if the task could not be stored
     */
    public Job enqueue(TaskRequest request) {
        Job task;
        synchronized (index) {
            requireCapacity();
            task = types.decoded(TaskTransitions.created(
                    index.newId(), request, index.clock().instant()));
            index.add(task);
        }
        timer.wake();
        return task;
    }

    private void requireCapacity() {
        if (closed.get()) {
            throw new TaskRefusedException(Reason.CLOSED, CLOSED);
        }
        if (index.counts().getOrDefault(TaskState.PENDING, 0) >= maxPending) {
            throw new TaskRefusedException(
                    Reason.FULL,
                    "The node takes no further job, since " + maxPending
                            + " are pending. Try again when some have ended.");
        }
    }

    /** Returns a task with its current progress. Takes no lock. */
    public Optional<Job> find(TaskId id) {
        return index.find(id).map(workers::shown);
    }

    /** Returns a page of tasks, the newest first. Takes no lock. */
    public List<Job> list(TaskQuery query) {
        NavigableMap<TaskId, Job> newest = index.tasks().descendingMap();
        Stream<Job> candidates = query.before().map(id -> newest.tailMap(id, false)).orElse(newest).values().stream();
        return candidates
                .filter(task -> query.state().map(task.state()::equals).orElse(true))
                .limit(query.limit())
                .map(workers::shown)
                .toList();
    }

    /** Tells whether a task is running, and only waits for its store. Takes no lock. */
    public boolean isStalled(Job task) {
        return workers.isStalled(task);
    }

    /**
     * Tells whether a task is stalled, or is due and waits for a stalled one at its location. The job of its coordinator then counts as
     * stalled too, and lets other jobs run. Takes no lock.
     */
    public boolean waitsForStore(Job task) {
        return workers.isStalled(task) || workers.isBehindStalled(task);
    }

    /** Returns the time by the clock of this queue. */
    public Instant now() {
        return index.clock().instant();
    }

    /** Returns the monotonic time by which this queue measures pauses. */
    public long nanoTime() {
        return index.dueTimes().nanoTime();
    }

    /** Returns a view of all tasks as they are stored, the newest first. Takes no lock. */
    public Collection<Job> tasks() {
        return index.newestFirst();
    }

    /** Returns the jobs of one type whose payload is readable, the newest first. Takes no lock. */
    public Stream<Job> tasks(JobType<?> type) {
        return tasks().stream().filter(type::matches).map(workers::withProgress);
    }

    /** Returns what a task works on. The payloads of the host's tasks are never read. */
    public JobSubject subjectOf(Job task) {
        return types.subjectOf(task);
    }

    /** Returns the word by which messages name a task. */
    public String nounOf(Job task) {
        return types.declarationOf(task).map(JobType::noun).orElse(task.type());
    }

    /**
     * Cancels a task. A waiting task is canceled at once, or after its handler has cleaned up if its type {@linkplain
     * TaskOptions#withCleanupOnCancel() requires it}. The handler of a running task is asked to stop, and may take time to do so.
     * Canceling a task again has no effect.
     *
     * @return the task after this call
     * @throws UnknownTaskException if the task does not exist
     * @throws TaskConflictException if the task is completed or has failed
     * @throws TaskStoreException if the change could not be stored
     */
    public Job cancel(TaskId id) {
        Instant now = index.clock().instant();
        Optional<Job> changed = index.update(id, current -> switch (current.state()) {
            case PENDING -> cancelPending(current, now);
            case RUNNING ->
                current.cancelRequested()
                        ? Optional.empty()
                        : Optional.of(TaskTransitions.cancelRequested(current, now));
            case CANCELED -> Optional.empty();
            case COMPLETED, FAILED ->
                throw new TaskConflictException(current.state(), "It has ended, so there is nothing to cancel.");
        });
        workers.cancel(id);
        timer.wake();
        return changed.map(workers::withProgress).orElseGet(() -> current(id));
    }

    private Optional<Job> cancelPending(Job task, Instant now) {
        if (!types.needsCleanup(task.type())) {
            return Optional.of(TaskTransitions.canceled(task, now));
        }
        return task.cancelRequested() ? Optional.empty() : Optional.of(TaskTransitions.cleanupRequested(task, now));
    }

    /**
     * Runs a failed or canceled task again, at once and with all its attempts. The text that its handler saved is still available,
     * unless {@link TaskQueueBuilder#saveOnRetry} replaces it.
     *
     * @return the task after this call
     * @throws UnknownTaskException if the task does not exist
     * @throws TaskConflictException if the task has not failed and is not canceled
     * @throws TaskRefusedException if too many tasks are waiting, or the queue is closed
     * @throws TaskStoreException if the change could not be stored
     */
    public Job retry(TaskId id) {
        Instant now = index.clock().instant();
        Job retried = index.update(id, current -> switch (current.state()) {
                    case FAILED, CANCELED -> {
                        requireCapacity();
                        yield Optional.of(TaskTransitions.retried(current, savedOnRetry.apply(current), now));
                    }
                    case PENDING, RUNNING, COMPLETED ->
                        throw new TaskConflictException(
                                current.state(), "Only a job that has failed or was canceled can be retried.");
                })
                .orElseThrow();
        timer.wake();
        return retried;
    }

    /**
     * Ends the pause of a task that has had to wait, because what it waits for has happened. Has no effect on other tasks, and is not stored.
     */
    public void resume(TaskId id) {
        if (find(id).filter(task -> task.waits() > 0).isPresent()) {
            index.dueTimes().makeDue(id);
            timer.wake();
        }
    }

    /**
     * Ends the pause after an attempt as soon as a condition holds. Called by that attempt, and is not stored.
     *
     * @param condition asked at each tick, so it must not block
     */
    public void resumeWhen(Job attempt, BooleanSupplier condition) {
        pauseEnds.put(attempt.id(), new PauseEnd(attempt.fencingToken(), condition));
    }

    /**
     * Changes the input of a job that has not ended. Unlike a saved text, the change survives a retry. A running attempt keeps its input.
     *
     * @return the input after this call
     * @throws UnknownTaskException if the job does not exist
     * @throws TaskStoreException if the change could not be stored
     */
    public <I> I amend(TaskId id, JobType<I> type, UnaryOperator<I> change) {
        Instant now = index.clock().instant();
        Optional<Job> amended = index.update(
                id,
                current -> Optional.of(change.apply(type.inputOf(current)))
                        .filter(input -> !current.state().isFinal() && !input.equals(type.inputOf(current)))
                        .map(input -> types.decoded(
                                TaskTransitions.amended(current, type.encoder().apply(input), now))));
        return type.inputOf(amended.orElseGet(() -> current(id)));
    }

    /** Makes a waiting task due when the wall clock shows its time, although that clock may have been set since the task was stored. */
    public void followWallClock(TaskId id) {
        if (index.find(id).filter(index.dueTimes()::followWallClock).isPresent()) {
            timer.wake();
        }
    }

    private Job current(TaskId id) {
        return find(id).orElseThrow(() -> new UnknownTaskException(id));
    }

    /**
     * Returns the events of a task after a given one. The last 256 are stored while the task runs and for some time afterwards. If they are
     * not available, returns an event with the current state instead, and an end event if the task has ended.
     *
     * @param seen the id of the last event that the caller knows; empty if it knows none
     * @throws UnknownTaskException if the task does not exist
     */
    public List<TaskEvent> eventsAfter(TaskId id, OptionalLong seen) {
        return eventLogs.eventsAfter(seen, current(id), () -> current(id));
    }

    /**
     * Passes the events of a task to a listener: before this returns, those that {@link #eventsAfter} returns, and then all further ones.
     *
     * @throws UnknownTaskException if the task does not exist
     */
    public TaskWatch watch(TaskId id, OptionalLong seen, TaskListener listener) {
        return eventLogs.watch(seen, current(id), () -> current(id), listener);
    }

    /**
     * Returns a future that completes with the task when the task has ended. If the queue closes before, it completes exceptionally with a
     * {@link TaskRefusedException}. Dependent actions run on the same threads as listeners: they must not block or call the queue. Cancel the future
     * to stop waiting.
     *
     * @throws UnknownTaskException if the task does not exist
     */
    public CompletableFuture<Job> whenEnded(TaskId id) {
        CompletableFuture<Job> ended = new CompletableFuture<>();
        TaskWatch watch = watch(id, OptionalLong.empty(), new EndListener(ended));
        ended.whenComplete((task, failure) -> watch.close());
        return ended;
    }

    /** Returns the numbers of tasks. Takes no lock. */
    public TaskStats stats() {
        return new TaskStats(index.counts(), types.completed(), types.failed(), countWaiting(), index.unreadable());
    }

    private int countWaiting() {
        return Math.toIntExact(index.tasks().values().stream()
                .filter(task -> task.state() == TaskState.PENDING && task.waits() > 0)
                .count());
    }

    /**
     * Runs everything that is due.
     *
     * @return the time until the next tick, unless an event makes one necessary earlier
     */
    Duration tick() {
        pauseEnds.forEach(this::endPauseIfDue);
        workers.tick(index.clock().instant());
        Duration longest = workers.isIdle() && pauseEnds.isEmpty() ? IDLE_INTERVAL : RUNNING_INTERVAL;
        return workers.untilNextStart()
                .filter(wait -> wait.compareTo(longest) < 0)
                .orElse(longest);
    }

    private void endPauseIfDue(TaskId id, PauseEnd end) {
        Optional<Job> task = index.find(id)
                .filter(found -> found.fencingToken() == end.fencingToken()
                        && !found.state().isFinal());
        if (task.isEmpty()) {
            pauseEnds.remove(id, end);
        } else if (task.get().state() == TaskState.PENDING && end.condition().getAsBoolean()) {
            index.dueTimes().makeDue(id);
        }
    }

    /**
     * Closes the queue. It accepts and starts no more tasks, asks running handlers to stop, and waits for them until its {@linkplain
     * TaskQueueBuilder#closeTimeout timeout}. Their tasks continue after the next start, whether the handlers have stopped or not. No
     * thread is interrupted. Listeners are told that there are no more events. A second call returns at once.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        workers.shutdown();
        long deadline = System.nanoTime() + closeTimeout.toNanos();
        try {
            timer.stop(closeTimeout);
            defaultExecutor.close(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            spareExecutor.close(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            pauses.stop();
            workers.revokeAll();
            eventLogs.close();
        }
    }

    private record EndListener(CompletableFuture<Job> future) implements TaskListener {

        @Override
        public boolean onEvent(TaskEvent event) {
            if (event.kind() == TaskEvent.Kind.END) {
                future.complete(event.task());
            }
            return !future.isDone();
        }

        @Override
        public void onEnd() {
            future.completeExceptionally(new TaskRefusedException(Reason.CLOSED, CLOSED));
        }
    }
}
