package dev.outrigger.internal.probe;

import static java.util.Objects.requireNonNull;

import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.shard.ShardProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * <p>A node with many shards writes no whole list for a short page. Its provider is called for the pages that wait, and only their shards are kept.
 *
 * <p>All state is confined to the event loop, except for a list while it is written, and for fields whose comment says otherwise.
 */
final class ShardListCache {

    private static final Log LOG = Log.of("outrigger.health");
    static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

    /** How long a request for one page of the list waits for it. */
    static final Duration PAGE_TIMEOUT = Duration.ofSeconds(1);

    /** The time from the end of one call for pages to the next, so that clients cannot keep the host busy. */
    static final Duration PAGE_INTERVAL = Duration.ofMillis(100);

    private static final int MAX_PAGES_PER_CALL = 16;

    /** The list of so many shards takes about a megabyte, which is not worth further calls for pages. */
    private static final int FEW_SHARDS = 10_000;

    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long the memory of a list is kept while no request needs it. */
    private static final long BUFFER_RETENTION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final String TIMED_OUT = "shards: the host did not list them in time; try again";
    private static final String FAILED =
            "shards: the host failed to list them; the outrigger.health log has the error at the level DEBUG";
    private static final String TOO_MANY =
            "shards: too many to list; ask for one page with ?limit=" + ShardPageQuery.MAX_SHORT_LIMIT;
    private static final String NO_MEMORY =
            "shards: not enough memory to list them; ask for a shorter page with ?limit=, or raise -Xmx";
    private static final String BUSY = "shards: too busy to list them; try again";
    private static final String PAUSED = "shards: the host is not asked for them while its engine is closed";

    private final ShardProvider provider;
    private final HostCalls hostCalls;
    private final Executor lane;
    private final EventLoopScheduler loop;
    private final LongSupplier nanoTime;
    private final List<Waiter> waiters = new ArrayList<>();

    /** The list of the last call for each recent page, the oldest first. It answers only while the host must not be called. */
    private final Map<ShardPageQuery, ShardListJson> recentPages = new LinkedHashMap<>();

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

    /** Whether the running call writes the whole list, and may overwrite the latest one. */
    private boolean writingAll;

    /** Whether the last call for pages has ended less than {@link #PAGE_INTERVAL} ago. */
    private boolean resting;

    private boolean overdue;
    private long runCount;
    private long requestCount;
    private long endedAt;
    private long pagesEndedAt;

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

    /**
     * @param request its number, by which its timer finds it without keeping the response in memory
     * @param firstRun the number of the first call of the provider whose list is new enough for this request
     * @param needsAll whether the request waits for the whole list. Otherwise a call for its page serves it too
     */
    private record Waiter(
            long request,
            ShardListResponse pending,
            CompletableFuture<Response> response,
            long firstRun,
            boolean needsAll) {}

    /** Marks the list as outdated, so that later requests are answered from a new call of the provider. Called on any thread. */
    void invalidate() {
        invalid = true;
    }

    /**
     * Adds the list of shards to a response, now or within half a second. A request for a page of the list waits for up to a second for its own call.
     *
     * @param hung whether a call of the provider hangs, so that no further thread should be blocked by it
     * @param shardCount how many shards the last poll has found
     */
    Response respond(ShardListResponse pending, boolean hung, int shardCount) {
        boolean paused = hostCalls.isPaused();
        ShardListJson recent = paused ? recentPages.get(pending.page()) : null;
        if (recent != null) {
            return pending.withShards(this, recent);
        }
        if (paused && latest == null) {
            return pending.withoutShards(PAUSED);
        }
        boolean needsAll = shardCount <= FEW_SHARDS || !pending.page().isShort();
        if (!writingAll && (paused || (!invalid && nanoTime.getAsLong() - endedAt < MAX_AGE_NANOS))) {
            ShardListJson list = latest;
            if (failure.isEmpty() && list != null) {
                return pending.withShards(this, list);
            }
            if (needsAll) {
                return pending.withoutShards(failure.isEmpty() ? FAILED : failure);
            }
        }
        if (hung || overdue) {
            return pending.withoutShards(TIMED_OUT);
        }
        long request = requestCount++;
        loop.schedule(() -> fail(waiting -> waiting.request() == request, TIMED_OUT), timeout(pending, needsAll));
        long firstRun = writingAll && !invalid ? runCount : runCount + 1;
        Waiter waiter = new Waiter(request, pending, new CompletableFuture<>(), firstRun, needsAll);
        waiters.add(waiter);
        startForWaiters();
        return Response.async(waiter.response(), () -> waiters.remove(waiter));
    }

    private Duration timeout(ShardListResponse pending, boolean needsAll) {
        if (pending.page().equals(ShardPageQuery.ALL)) {
            return PROBE_TIMEOUT;
        }
        // A call for other pages does not serve this one, which then waits for two calls.
        boolean isQueued = !needsAll && (running || resting);
        return isQueued ? PAGE_TIMEOUT.multipliedBy(2).plus(PAGE_INTERVAL) : PAGE_TIMEOUT;
    }

    /** Releases the memory of a list that no request has needed for a while. Called at each tick of the event loop. */
    void tick() {
        boolean isUnused = !running && openBodies.get() == 0 && nanoTime.getAsLong() - endedAt > BUFFER_RETENTION_NANOS;
        if (isUnused && !hostCalls.isPaused()) {
            latest = null;
            spare = null;
        }
        if (!recentPages.isEmpty()
                && nanoTime.getAsLong() - pagesEndedAt > BUFFER_RETENTION_NANOS
                && !hostCalls.isPaused()) {
            recentPages.clear();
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

    private void startForWaiters() {
        if (running) {
            return;
        }
        boolean all = false;
        List<ShardPageQuery> pages = new ArrayList<>();
        for (Waiter waiter : waiters) {
            ShardPageQuery page = waiter.pending().page();
            all |= waiter.needsAll();
            if (!resting && pages.size() < MAX_PAGES_PER_CALL && !pages.contains(page)) {
                pages.add(page);
            }
        }
        if ((all || !pages.isEmpty()) && !start(all ? List.of() : pages)) {
            fail(waiter -> true, BUSY);
        }
    }

    /** @param pages empty for the whole list */
    private boolean start(List<ShardPageQuery> pages) {
        boolean all = pages.isEmpty();
        if (all) {
            invalid = false;
        }
        try {
            ShardListJson list = all ? reusableList() : new ShardListJson();
            lane.execute(() -> write(list, pages));
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            invalid = true;
            return false;
        }
        running = true;
        writingAll = all;
        runCount++;
        long run = runCount;
        loop.schedule(() -> onTimeout(run), PAGE_TIMEOUT);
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
    private void write(ShardListJson list, List<ShardPageQuery> pages) {
        while (true) {
            try {
                String reason = fill(list, pages);
                loop.execute(() -> end(list, pages, reason));
                return;
            } catch (OutOfMemoryError e) {
                LockSupport.parkNanos(RETRY_DELAY_NANOS);
            }
        }
    }

    /** Returns why the list is not complete; empty if it is. */
    private String fill(ShardListJson list, List<ShardPageQuery> pages) {
        try {
            return hostCalls.call(() -> list.fill(provider, pages) ? "" : TOO_MANY);
        } catch (HostCalls.PausedException e) {
            invalid = true;
            return PAUSED;
        } catch (Exception | Error e) {
            // Also catches an Error: the waiting requests need their responses, whatever the provider throws.
            LOG.debug("could not list the shards", e);
            return e instanceof OutOfMemoryError ? NO_MEMORY : FAILED;
        }
    }

    private void end(ShardListJson list, List<ShardPageQuery> pages, String reason) {
        boolean all = writingAll;
        running = false;
        writingAll = false;
        overdue = false;
        if (all) {
            keep(list, reason);
        } else {
            keepPages(list, reason.isEmpty() ? pages : List.of());
            rest();
        }
        // A page can succeed where the whole list has failed.
        Predicate<Waiter> served = all
                ? waiter -> waiter.needsAll() || reason.isEmpty()
                : waiter -> pages.contains(waiter.pending().page());
        completeWaiters(
                waiter -> waiter.firstRun() <= runCount && served.test(waiter),
                waiter -> reason.isEmpty()
                        ? waiter.pending().withShards(this, list)
                        : waiter.pending().withoutShards(reason));
        startForWaiters();
    }

    private void keep(ShardListJson list, String reason) {
        failure = reason;
        endedAt = nanoTime.getAsLong();
        if (reason.isEmpty() && list != latest) {
            spare = latest;
            latest = list;
        }
        if (reason.isEmpty()) {
            recentPages.clear();
        }
    }

    private void keepPages(ShardListJson list, List<ShardPageQuery> pages) {
        pagesEndedAt = nanoTime.getAsLong();
        for (ShardPageQuery page : pages) {
            recentPages.remove(page);
            recentPages.put(page, list);
            if (recentPages.size() > MAX_PAGES_PER_CALL) {
                recentPages.remove(recentPages.keySet().iterator().next());
            }
        }
    }

    private void rest() {
        loop.schedule(
                () -> {
                    resting = false;
                    startForWaiters();
                },
                PAGE_INTERVAL);
        resting = true; // Not before, so that a lack of memory for the timer does not stop the pages for good.
    }

    private void onTimeout(long run) {
        if (running && run == runCount) {
            overdue = true;
            fail(waiter -> true, TIMED_OUT);
        }
    }

    private void fail(Predicate<Waiter> selected, String reason) {
        completeWaiters(selected, waiter -> waiter.pending().withoutShards(reason));
    }

    private void completeWaiters(Predicate<Waiter> selected, Function<Waiter, Response> response) {
        List<Waiter> completed = waiters.stream().filter(selected).toList();
        waiters.removeAll(completed);
        completed.forEach(waiter -> waiter.response().complete(response.apply(waiter)));
    }
}
