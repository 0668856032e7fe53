package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.context.OutageTracker.Subject;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Decides for one attempt at a job whether a failed request is repeated in place, and waits until then. Safe for use by many threads.
 *
 * <pre>
 *   works ── a request fails ──► waits ── the time is up, the job must stop, or a condition fails ──► ended
 *     ▲                            │
 *     └── all that failed succeed ─┘
 * </pre>
 *
 * <p>Requests that fail while another one waits share its time. Once the retries have ended, each request fails as it would without them. So
 * the job sees only failures that the store has reported, and ends, cleans up or waits in the queue as it does for those.
 */
public final class Retries {

    /** Repeats nothing. */
    public static final Retries NONE = none(new JobControl() {});

    /** Stands for all requests at a location. The success of any of them shows that this kind works again. */
    public static final String ANY_KIND = "";

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** How often a file must fail alone if the job does not wait for it. The first failure may have been the last moment of an outage. */
    private static final int FAILURES_ALONE = 2;

    /** How often a waiting thread asks whether the job must stop. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final OutageTracker outages;
    private final Ticker ticker;
    private final JobControl control;
    private final List<Condition> conditions = new CopyOnWriteArrayList<>();

    private volatile boolean ended;
    private volatile boolean knowsBadFile;

    /** Whether a limit of {@link #onlyWithin} is exceeded. The job may then continue, but must not wait. */
    private volatile boolean isAtLimit;

    /** Is read without the lock, which is held while the job's log is written. */
    private volatile boolean isWaiting;

    // Guarded by this.
    private int waiting;
    private OptionalLong outageBegan = OptionalLong.empty();

    Retries(OutageTracker outages, JobControl control) {
        this.outages = outages;
        this.ticker = outages.ticker();
        this.control = control;
    }

    /** Returns retries that repeat nothing, and still tell a throttled request when it {@linkplain #mustHurry must hurry}. */
    public static Retries none(JobControl control) {
        return new OutageTracker(() -> 0, Duration.ZERO).retries(control);
    }

    public boolean isEnabled() {
        return !outages.limit().isZero();
    }

    /**
     * Lets requests wait only while a condition holds, until the result is closed. A waiting thread asks before its first pause, and then at an
     * interval. Only one thread asks at a time.
     */
    public Condition onlyWhile(Duration interval, BooleanSupplier holds) {
        return add(new Condition(interval, holds, false));
    }

    /**
     * As {@link #onlyWhile}, for a limit that the next attempt may exceed too. A file that fails alone then counts as bad without a wait, or
     * no attempt would get past it. Only for jobs that record no damage for such a file.
     */
    public Condition onlyWithin(Duration interval, BooleanSupplier isWithinLimit) {
        BooleanSupplier holds = () -> {
            if (!isWithinLimit.getAsBoolean()) {
                isAtLimit = true;
            }
            return !isAtLimit;
        };
        return add(new Condition(interval, holds, true));
    }

    private Condition add(Condition condition) {
        if (!equals(NONE)) { // All jobs share that one.
            conditions.add(condition);
        }
        return condition;
    }

    /**
     * Begins the tries of one request.
     *
     * @param kind is the same for requests that an outage affects alike, also in another attempt
     */
    public Tries begin(Location location, String kind) {
        return new Tries(new Subject(location, kind));
    }

    /** Tells whether a request of the attempt has failed, and is being repeated. */
    public boolean isWaiting() {
        return isWaiting;
    }

    /**
     * Tells a throttled request whether to stop waiting, and evaluates the conditions as any other wait does. A {@linkplain #onlyWithin limit}
     * counts only while the job is stalled. Otherwise no attempt that exceeds it could get through a bucket that throttles now and then.
     */
    public boolean mustHurry() {
        return !mayWait(control.storeWaits().isStalled());
    }

    /** Tells whether the job was cancelled, or must stop for another reason. */
    private boolean mustStop() {
        try {
            control.throwIfStopped();
            return false;
        } catch (JobStoppedException e) {
            return true; // The job asks again when it handles the failure of the store.
        }
    }

    /** Registers a waiting request, and returns when the outage began. */
    private synchronized long join(StoreException failure, long now) {
        if (waiting == 0) {
            isWaiting = true;
            control.waiting(failure.describe());
        }
        waiting++;
        if (outageBegan.isEmpty()) {
            outageBegan = OptionalLong.of(now);
        }
        return outageBegan.getAsLong();
    }

    /** Unregisters a waiting request. After a success, later failures count as a new outage, since on a poor link some request always waits. */
    private synchronized void leave(boolean succeeded) {
        waiting--;
        if (succeeded || waiting == 0) {
            outageBegan = OptionalLong.empty();
        }
        if (waiting == 0) {
            isWaiting = false;
            control.resumed();
        }
    }

    /** Returns false if the retries end before that time. */
    private boolean sleepUntil(long end) throws InterruptedIOException {
        try {
            while (mayWait(true)) {
                long left = end - ticker.nanoTime();
                if (left <= 0) {
                    return true;
                }
                ticker.sleep(Math.min(left, STEP_NANOS));
            }
            return false;
        } catch (InterruptedException e) {
            throw Interrupts.restoreFlag(e);
        }
    }

    private boolean mayWait(boolean limitsCount) {
        try {
            if (!mustStop()
                    && !ended
                    && conditions.stream()
                            .filter(condition -> limitsCount || !condition.isLimit)
                            .allMatch(Condition::holds)) {
                return true;
            }
        } catch (JobStoppedException e) {
            // A condition may stop the job too.
        }
        ended = true;
        return false;
    }

    /** Something that must hold while requests wait. */
    public final class Condition implements AutoCloseable {

        private final long intervalNanos;
        private final BooleanSupplier holds;
        private final boolean isLimit;
        private final AtomicBoolean isAsked = new AtomicBoolean();

        private volatile OptionalLong heldAt = OptionalLong.empty();

        private Condition(Duration interval, BooleanSupplier holds, boolean isLimit) {
            this.intervalNanos = interval.toNanos();
            this.holds = holds;
            this.isLimit = isLimit;
        }

        /** Evaluates the condition if it is due. That may take long, so other threads do not wait for it, and can still notice a cancellation. */
        private boolean holds() {
            OptionalLong last = heldAt;
            if ((last.isPresent() && ticker.nanoTime() - last.getAsLong() < intervalNanos)
                    || !isAsked.compareAndSet(false, true)) {
                return true;
            }
            try {
                return holds.getAsBoolean();
            } finally {
                heldAt = OptionalLong.of(ticker.nanoTime());
                isAsked.set(false);
            }
        }

        @Override
        public void close() {
            conditions.remove(this);
        }
    }

    /** The tries of one request. Used by one thread. */
    public final class Tries implements AutoCloseable {

        private final Subject subject;

        /** When the outage has begun; empty unless this request waits. */
        private OptionalLong since = OptionalLong.empty();

        private long pauseNanos = FIRST_PAUSE.toNanos();
        private int failuresAlone;
        private long aloneSince;
        private boolean hasFailedAlone;

        private Tries(Subject subject) {
            this.subject = subject;
        }

        /** Waits after a failure of the whole store. Returns whether to try again. */
        public boolean awaitStore(StoreException failure) throws InterruptedIOException {
            failuresAlone = 0;
            hasFailedAlone = false;
            if (ended) {
                return false;
            }
            if (since.isEmpty() ? outages.isLasting(subject) : nanosLeft() <= 0) {
                outages.failedForGood(subject, false);
                ended = true;
                return false;
            }
            return pause(failure);
        }

        /** Waits after a failure of one file, while the store answers another request. Returns whether to try again. */
        public boolean awaitFile(StoreException failure) throws InterruptedIOException {
            if (failuresAlone++ == 0) {
                aloneSince = ticker.nanoTime();
            }
            hasFailedAlone = false;
            boolean hasTime = !ended
                    && !knowsBadFile
                    && !outages.isLasting(subject)
                    && ticker.nanoTime() - aloneSince < outages.fileLimit().toNanos()
                    && (since.isEmpty() || nanosLeft() > 0);
            if (hasTime && pause(failure)) {
                return true;
            }
            if (ended && !isAtLimit) { // The retries ended early, so the next attempt waits for this file.
                return false;
            }
            if (failuresAlone < FAILURES_ALONE) {
                return true;
            }
            knowsBadFile = true;
            hasFailedAlone = true;
            if (!isAtLimit) { // At the limit the job has not waited for the file, so a verification still must.
                outages.failedForGood(subject, true);
            }
            return false;
        }

        /** Tells whether the last failure was one of several in a row that concerned only the file, and no further try was due. */
        public boolean hasFailedAlone() {
            return hasFailedAlone;
        }

        private long nanosLeft() {
            return since.getAsLong() + outages.limit().toNanos() - ticker.nanoTime();
        }

        private boolean pause(StoreException failure) throws InterruptedIOException {
            long now = ticker.nanoTime();
            if (since.isEmpty()) {
                if (!mayWait(true)) {
                    return false;
                }
                since = OptionalLong.of(join(failure, now));
            }
            long nanos =
                    Math.min(pauseNanos, since.getAsLong() + outages.limit().toNanos() - now);
            pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE.toNanos());
            return sleepUntil(now + nanos);
        }

        /** Records that a long request has got further than before. Its next failure is another outage. */
        public void advanced() {
            stopWaiting(true);
            pauseNanos = FIRST_PAUSE.toNanos();
            failuresAlone = 0;
        }

        /** Records that the request is complete. */
        public void succeeded() {
            advanced();
            outages.succeeded(subject);
        }

        private void stopWaiting(boolean succeeded) {
            if (since.isPresent()) {
                since = OptionalLong.empty();
                leave(succeeded);
            }
        }

        @Override
        public void close() {
            stopWaiting(false);
        }
    }
}
