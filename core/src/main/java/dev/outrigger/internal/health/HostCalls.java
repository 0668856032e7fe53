package dev.outrigger.internal.health;

import dev.outrigger.internal.health.CallPause.Stage;
import dev.outrigger.internal.runtime.ExpectedFailure;
import dev.outrigger.internal.runtime.Log;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Admits the library's calls of the host's checks, providers, metrics sources and status lines, and refuses them while the library has the
 * engine closed. A call of a closed native engine crashes the JVM, and some databases open themselves again when they are asked.
 *
 * <p>A call is admitted on its own thread, right before it begins. So no call begins after a {@link Pause} has, however long it was queued.
 *
 * <p>Safe for use by any thread. The lock is never held during a call or a wait, so the event loop may take it.
 */
public final class HostCalls {

    private static final Log LOG = Log.of("outrigger.health");

    /** How long a pause waits for the calls that run already. */
    static final Duration CALL_WAIT = Duration.ofSeconds(3);

    /** A pause up to this length changes no verdict. */
    static final Duration BRIEF = Duration.ofSeconds(5);

    /** A close or open action may take this long, whatever the liveness grace is. A restart would only begin a long recovery again. */
    static final Duration MIN_ACTION_LIMIT = Duration.ofMinutes(5);

    /** Admits each call, and records none. */
    public static final HostCalls NEVER_PAUSED = new HostCalls(false, () -> 0, Duration.ZERO, () -> {});

    private final boolean mayPause;
    private final LongSupplier nanoTime;
    private final Duration actionLimit;
    private final Runnable onChange;

    // Guarded by this.
    private final List<Pause> pauses = new ArrayList<>();

    /** The threads that are within a call, unless a pause has waited for that call in vain. */
    private final List<Thread> callers = new ArrayList<>();

    /** How long the engine has been closed in all, until {@link #updatedAt}. */
    private long closedNanos;

    private long updatedAt;

    /**
     * @param grace how long a close or open action may run, if that is more than {@link #MIN_ACTION_LIMIT}
     * @param onChange runs when a pause begins or ends, but not when its time is over; must not block
     */
    HostCalls(LongSupplier nanoTime, Duration grace, Runnable onChange) {
        this(true, nanoTime, grace, onChange);
    }

    private HostCalls(boolean mayPause, LongSupplier nanoTime, Duration grace, Runnable onChange) {
        this.mayPause = mayPause;
        this.nanoTime = nanoTime;
        this.actionLimit = grace.compareTo(MIN_ACTION_LIMIT) > 0 ? grace : MIN_ACTION_LIMIT;
        this.onChange = onChange;
    }

    /** What is closed. That decides how long a pause lasts if nobody ends it. */
    public enum Scope {
        /** One table is being closed. Lasts {@link #BRIEF}. */
        TABLE,
        /** The last open table is closed. Lasts until it is ended, and makes the node unready after {@link #BRIEF}. */
        ENGINE,
        /** The node stops. Lasts for ever. */
        NODE
    }

    /** A time without calls. It takes effect when it is passed to {@link #begin}. */
    public static final class Pause {

        private final Scope scope;
        private final Optional<JobPauses.Job> job;
        private volatile HostCalls calls = NEVER_PAUSED;
        private volatile long beganAt;
        private volatile boolean ended;

        /** For each running close or open action, the age of this pause when the action began. */
        private final List<Long> actions = new CopyOnWriteArrayList<>();

        Pause(Scope scope, Optional<JobPauses.Job> job) {
            this.scope = scope;
            this.job = job;
        }

        /** Returns the calls that this pause keeps from beginning. */
        public HostCalls calls() {
            return calls;
        }

        /** Notes that a close or open action begins while the engine is closed. Returns what the caller runs at its end. */
        public Runnable beginAction() {
            HostCalls current = calls;
            Long age = current.mayPause ? current.nanoTime() - beganAt : 0;
            actions.add(age); // The monitor wakes up several times before the limit, so it needs no notice.
            return () -> {
                actions.remove(age);
                calls.changed();
            };
        }

        /** Ends the pause. A second call does nothing. */
        public void end() {
            ended = true;
            calls.changed();
        }

        boolean hasEnded() {
            return ended;
        }
    }

    /** Says that a call was not made. It has no stack trace, since nothing has gone wrong. */
    public static final class PausedException extends Exception implements ExpectedFailure {

        private static final long serialVersionUID = 1;

        private PausedException() {
            super(
                    "The host is not asked while its engine is closed for a backup, a restore or a stop.",
                    null,
                    false,
                    false);
        }
    }

    /**
     * Makes a call on this thread.
     *
     * @throws PausedException if calls are paused
     */
    public <T> T call(Callable<T> call) throws Exception {
        if (!mayPause) {
            return call.call();
        }
        enter();
        try {
            return call.call();
        } finally {
            exit();
        }
    }

    /**
     * Makes a call that an operator has asked for. It is admitted while the node stops, but not while a job has closed a table or the engine.
     *
     * @throws PausedException if a job pauses the calls
     */
    public <T> T callDespiteStop(Callable<T> call) throws Exception {
        if (!mayPause) {
            return call.call();
        }
        synchronized (this) {
            if (isPausedByJob()) {
                throw new PausedException();
            }
            callers.add(Thread.currentThread());
        }
        try {
            return call.call();
        } finally {
            exit();
        }
    }

    /** Tells whether a pause can ever take effect. If not, nobody needs to keep last values. */
    public boolean mayPause() {
        return mayPause;
    }

    public boolean isPaused() {
        return mayPause && state().isPresent();
    }

    /** Returns the time of the clock that measures the pauses. */
    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** Returns how long the oldest present pause has lasted; zero without one. */
    public synchronized Duration pauseAge() {
        long now = update();
        return Duration.ofNanos(pauses.isEmpty() ? 0 : now - pauses.get(0).beganAt);
    }

    /** Returns the pause, if a job has had the whole engine closed for {@link #BRIEF} or longer. */
    public Optional<CallPause> closedEngine() {
        return mayPause ? state().filter(CallPause::isOutage) : Optional.empty();
    }

    /** Waits until no job pauses the calls for a closed table or engine. The pause of a node that stops is not waited for. */
    public synchronized void awaitOpen() throws InterruptedException {
        while (isPausedByJob()) {
            TimeUnit.NANOSECONDS.timedWait(this, Math.min(untilChange(state()), BRIEF.toNanos()));
        }
    }

    /** Pauses the calls for good, because the host is about to stop its engine. */
    public void stop() {
        begin(new Pause(Scope.NODE, Optional.empty()));
    }

    /** Tells whether {@link #awaitRunning} would have to wait. */
    public boolean areRunning() {
        return !otherCallers().isEmpty();
    }

    /** Tells whether a call is running that can use the engine before this thread gives its locks back. */
    public boolean areRunningUnblocked() {
        for (Thread caller : otherCallers()) {
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(caller.getId());
            if (info == null || info.getLockOwnerId() != Thread.currentThread().getId()) {
                return true;
            }
        }
        return false;
    }

    /** Waits for the running calls, until {@link #CALL_WAIT} after the given {@link System#nanoTime()}. Then warns of those that are left. */
    public void awaitRunning(long sinceNanos) throws InterruptedException {
        awaitCallers(sinceNanos + CALL_WAIT.toNanos());
        giveUpWaiting();
    }

    /** Warns of the running calls. No later pause waits for them, since a check that hangs would delay the close of each table. */
    public void giveUpWaiting() {
        List<String> threads = forgetCallers();
        if (!threads.isEmpty()) {
            LOG.warn(
                    "A check, provider or metrics source of the application is still running on {}, and the"
                            + " engine is closed all the same. If that call uses a native engine, the process can"
                            + " crash. Make the call faster, or let it hold a lock that the engine's close takes too.",
                    String.join(", ", threads));
        }
    }

    void begin(Pause pause) {
        if (mayPause) {
            synchronized (this) {
                pause.beganAt = update();
                pause.calls = this;
                pauses.add(pause);
            }
            onChange.run();
        }
    }

    /** Returns why calls are paused now. */
    synchronized Optional<CallPause> state() {
        if (pauses.isEmpty()) {
            return Optional.empty();
        }
        long now = update();
        CallPause worst = null;
        for (Pause pause : pauses) {
            Stage stage = stageOf(pause, now);
            if (worst == null || stage.compareTo(worst.stage()) > 0) {
                worst = new CallPause(pause.job, stage);
            }
        }
        return Optional.ofNullable(worst);
    }

    /** Returns how long one close or open action may run before it counts as hung. */
    Duration actionLimit() {
        return actionLimit;
    }

    /** Returns how long the engine has been closed in all, the present pause included. */
    synchronized long closedNanos() {
        update();
        return closedNanos;
    }

    /** Returns the nanoseconds after which {@link #state} may differ by itself from what it has returned; zero if it does so already. */
    synchronized long untilChange(Optional<CallPause> known) {
        if (!state().equals(known)) {
            return 0;
        }
        long wait = Long.MAX_VALUE;
        for (int i = 0; i < pauses.size(); i++) {
            long age = updatedAt - pauses.get(i).beganAt;
            long left = age < BRIEF.toNanos() ? BRIEF.toNanos() - age : untilActionHangs(pauses.get(i), age);
            wait = left > 0 ? Math.min(wait, left) : wait;
        }
        return wait;
    }

    private Stage stageOf(Pause pause, long now) {
        long age = now - pause.beganAt;
        if (pause.scope != Scope.ENGINE) {
            return Stage.PAUSED;
        }
        if (age < BRIEF.toNanos()) {
            return Stage.CLOSED;
        }
        return untilActionHangs(pause, age) > 0 ? Stage.OUTAGE : Stage.HUNG;
    }

    private long untilActionHangs(Pause pause, long age) {
        long wait = Long.MAX_VALUE;
        for (long ageAtBegin : pause.actions) {
            wait = Math.min(wait, actionLimit.toNanos() - (age - ageAtBegin));
        }
        return wait;
    }

    /** Counts the time of a closed engine, and forgets the pauses that are over. Returns the present time. */
    private long update() {
        long now = nanoTime.getAsLong();
        if (!pauses.isEmpty()) {
            if (pauses.stream().anyMatch(pause -> pause.scope == Scope.ENGINE)) {
                closedNanos += now - updatedAt;
            }
            pauses.removeIf(
                    pause -> pause.ended || (pause.scope == Scope.TABLE && now - pause.beganAt >= BRIEF.toNanos()));
        }
        updatedAt = now;
        return now;
    }

    private synchronized boolean isPausedByJob() {
        return state().isPresent() && pauses.stream().anyMatch(pause -> pause.scope != Scope.NODE);
    }

    private void changed() {
        synchronized (this) {
            update();
            notifyAll();
        }
        onChange.run();
    }

    private synchronized void enter() throws PausedException {
        if (state().isPresent()) {
            throw new PausedException();
        }
        callers.add(Thread.currentThread());
    }

    private synchronized void exit() {
        callers.remove(Thread.currentThread());
        notifyAll();
    }

    /** Leaves this thread out, because a check may close the sidecar, and cannot wait for itself. */
    private synchronized List<Thread> otherCallers() {
        return callers.stream()
                .filter(caller -> !caller.equals(Thread.currentThread()))
                .toList();
    }

    private synchronized void awaitCallers(long deadline) throws InterruptedException {
        while (!otherCallers().isEmpty() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    /** Returns the names of the threads that it has forgotten. */
    private synchronized List<String> forgetCallers() {
        List<Thread> left = otherCallers();
        callers.removeAll(left);
        return left.stream().map(Thread::getName).toList();
    }
}
