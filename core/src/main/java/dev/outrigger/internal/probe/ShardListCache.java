package dev.outrigger.internal.probe;

import static java.util.Objects.requireNonNull;

import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.shard.ShardProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes the list of shards for all requests that need it: on the ops lane, one list at a time and at most one a
 * second. A request that has waited for half a second gets a response without the list: a kubelet waits for {@code /livez} for one second,
 * and would restart a node whose list is slow.
 *
 * <p>Long lists are copied piece by piece, as fast as the client reads, each piece from the newest list. So there are two lists at most, however
 * many slow clients there are: the newest one, and one that is written.
 *
 * <p>All state is confined to the event loop, except for a list while it is written, and for fields whose comment says otherwise.
 */
final class ShardListCache {

    private static final Log LOG = Log.of("outrigger.health");
    static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

    /** How long a request for one page of the list waits for it. */
    static final Duration PAGE_TIMEOUT = Duration.ofSeconds(1);

    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long the memory of a list is kept while no request needs it. */
    private static final long BUFFER_RETENTION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final String TIMED_OUT = "shards: the host did not list them in time; try again";
    private static final String FAILED =
            "shards: the host failed to list them; the outrigger.health log has the error at the level DEBUG";
    private static final String TOO_MANY = "shards: too many to list; ask for one page with ?limit=";
    private static final String BUSY = "shards: too busy to list them; try again";
    private static final String PAUSED = "shards: the host is not asked for them while its engine is closed";

    private final ShardProvider provider;
    private final HostCalls hostCalls;
    private final Executor lane;
    private final EventLoopScheduler loop;
    private final LongSupplier nanoTime;
    private final List<Waiter> waiters = new ArrayList<>();

    /** The newest list, which bodies read on other threads. */
    private volatile @Nullable ShardListJson latest;

    /** The bodies that are not completely sent yet. Changed on any thread. */
    private final AtomicInteger openBodies = new AtomicInteger();

    /** The list before the latest one, whose memory is used for the next one. */
    private @Nullable ShardListJson spare;

    /** Why there is no new list; empty if there is one. */
    private String failure = "";

    /** Whether new requests need a list that has not been begun yet. Set on any thread. */
    private volatile boolean invalid;

    private boolean running;
    private boolean overdue;
    private long runCount;
    private long endedAt;

    /** @param lane runs the calls of the provider */
    ShardListCache(
            ShardProvider provider,
            HostCalls hostCalls,
            Executor lane,
            EventLoopScheduler loop,
            LongSupplier nanoTime) {
        this.provider = provider;
        this.hostCalls = hostCalls;
        this.lane = lane;
        this.loop = loop;
        this.nanoTime = nanoTime;
        this.endedAt = nanoTime.getAsLong() - MAX_AGE_NANOS;
    }

    /** @param firstRun the number of the first call of the provider whose list is new enough for this request */
    private record Waiter(ShardListResponse pending, CompletableFuture<Response> response, long firstRun) {}

    /** Marks the list as outdated, so that later requests are answered from a new call of the provider. Called on any thread. */
    void invalidate() {
        invalid = true;
    }

    /**
     * Adds the list of shards to a response, now or within half a second. A request for a page of the list waits for up to a second.
     *
     * @param hung whether a call of the provider hangs, so that no further thread should be blocked by it
     */
    Response respond(ShardListResponse pending, boolean hung) {
        boolean paused = hostCalls.isPaused();
        if (paused && latest == null) {
            return pending.withoutShards(PAUSED);
        }
        if (!running && (paused || (!invalid && nanoTime.getAsLong() - endedAt < MAX_AGE_NANOS))) {
            ShardListJson list = latest;
            return failure.isEmpty() && list != null
                    ? pending.withShards(this, list)
                    : pending.withoutShards(failure.isEmpty() ? FAILED : failure);
        }
        if (hung || overdue) {
            return pending.withoutShards(TIMED_OUT);
        }
        if (!running && !start()) {
            return pending.withoutShards(BUSY);
        }
        Waiter waiter = new Waiter(pending, new CompletableFuture<>(), invalid ? runCount + 1 : runCount);
        waiters.add(waiter);
        return Response.async(waiter.response(), () -> waiters.remove(waiter));
    }

    /** Releases the memory of a list that no request has needed for a while. Called at each tick of the event loop. */
    void tick() {
        boolean isUnused = !running && openBodies.get() == 0 && nanoTime.getAsLong() - endedAt > BUFFER_RETENTION_NANOS;
        if (isUnused && !hostCalls.isPaused()) {
            latest = null;
            spare = null;
        }
    }

    /** Keeps the latest list in memory until {@link #bodyClosed()}. Called on the event loop, and only if there is such a list. */
    void bodyOpened() {
        openBodies.incrementAndGet();
    }

    /** Called on any thread. */
    void bodyClosed() {
        openBodies.decrementAndGet();
    }

    /** Returns the newest list for a body that is open. The list does not change until its {@code removeReader()} is called. */
    ShardListJson acquireLatest() {
        while (true) {
            ShardListJson list = requireNonNull(latest);
            list.addReader();
            if (list == latest) {
                return list;
            }
            list.removeReader(); // The list was replaced meanwhile, and the ops lane may already be overwriting it.
        }
    }

    private boolean start() {
        invalid = false;
        try {
            ShardListJson list = reusableList();
            lane.execute(() -> write(list));
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            invalid = true;
            return false;
        }
        running = true;
        runCount++;
        long run = runCount;
        loop.schedule(
                () -> onTimeout(run, waiter -> waiter.pending().page().equals(ShardPageQuery.ALL)), PROBE_TIMEOUT);
        loop.schedule(
                () -> {
                    overdue |= isRunning(run);
                    onTimeout(run, waiter -> true);
                },
                PAGE_TIMEOUT);
        return true;
    }

    private ShardListJson reusableList() {
        ShardListJson unused = spare;
        if (openBodies.get() == 0) {
            unused = latest;
            spare = null;
        }
        return unused == null || unused.hasReaders() ? new ShardListJson() : unused;
    }

    /** Runs on the ops lane. Without memory, tries again until there is some, because no other list is written before this one ends. */
    private void write(ShardListJson list) {
        while (true) {
            try {
                String reason = fill(list);
                loop.execute(() -> end(list, reason));
                return;
            } catch (OutOfMemoryError e) {
                LockSupport.parkNanos(RETRY_DELAY_NANOS);
            }
        }
    }

    /** Returns why the list is not complete; empty if it is. */
    private String fill(ShardListJson list) {
        try {
            return hostCalls.call(() -> {
                list.fill(provider);
                return "";
            });
        } catch (HostCalls.PausedException e) {
            invalid = true;
            return PAUSED;
        } catch (Exception | Error e) {
            // Also catches an Error: the waiting requests need their responses, whatever the provider throws.
            LOG.debug("could not list the shards", e);
            return list.isFull() ? TOO_MANY : FAILED;
        }
    }

    private void end(ShardListJson list, String reason) {
        running = false;
        overdue = false;
        failure = reason;
        endedAt = nanoTime.getAsLong();
        if (reason.isEmpty() && list != latest) {
            spare = latest;
            latest = list;
        }
        completeWaiters(
                waiter -> waiter.firstRun() <= runCount,
                waiter -> reason.isEmpty()
                        ? waiter.pending().withShards(this, list)
                        : waiter.pending().withoutShards(reason));
        if (!waiters.isEmpty() && !running && !start()) {
            completeWaiters(waiter -> true, waiter -> waiter.pending().withoutShards(BUSY));
        }
    }

    private boolean isRunning(long run) {
        return running && run == runCount;
    }

    private void onTimeout(long run, Predicate<Waiter> waiting) {
        if (isRunning(run)) {
            completeWaiters(waiting, waiter -> waiter.pending().withoutShards(TIMED_OUT));
        }
    }

    private void completeWaiters(Predicate<Waiter> selected, Function<Waiter, Response> response) {
        List<Waiter> completed = waiters.stream().filter(selected).toList();
        waiters.removeAll(completed);
        completed.forEach(waiter -> waiter.response().complete(response.apply(waiter)));
    }
}
