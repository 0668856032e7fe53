package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.repository.BackupsBelow;
import dev.outrigger.backup.internal.repository.Repositories;
import dev.outrigger.backup.internal.repository.context.Interrupts;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Limits how long and how often a node searches below locations whose list is empty. Safe for use by many threads. */
final class SearchesBelow {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final Duration MAX_TIME = Duration.ofSeconds(5);

    /** A search can cost hundreds of requests. */
    private static final Duration REUSE = Duration.ofMinutes(1);

    /** For the status page, which can be open for weeks. */
    private static final Duration CACHED_REUSE = Duration.ofMinutes(10);

    private final Repositories repositories;
    private final LongSupplier nanoTime;
    private final Executor threads;

    /** Guarded by this. */
    private final Map<Location, Search> latest = new HashMap<>();

    /** @param before the result that counts while this search runs */
    private record Search(CompletableFuture<BackupsBelow> result, long begunAt, BackupsBelow before) {}

    SearchesBelow(Repositories repositories, LongSupplier nanoTime, Executor threads) {
        this.repositories = repositories;
        this.nanoTime = nanoTime;
        this.threads = threads;
    }

    /** Searches on the calling thread. A failure makes the result incomplete, since the list itself is right. */
    BackupsBelow now(Location location) {
        long begin = nanoTime.getAsLong();
        try {
            return repositories.below(location, () -> nanoTime.getAsLong() - begin < MAX_TIME.toNanos());
        } catch (IOException e) {
            LOG.debug("The search for backups below {} has failed", location, e);
            return BackupsBelow.UNKNOWN;
        }
    }

    /**
     * Returns what recent searches have found, and starts those that are due.
     *
     * @param cached whether the client accepts an older result
     * @param deadline until when to wait for them, by {@link System#nanoTime}
     */
    BackupsBelow recent(List<Location> locations, boolean cached, long deadline) throws IOException {
        BackupsBelow all = BackupsBelow.NONE;
        for (Search search : locations.stream()
                .map(location -> startIfDue(location, cached ? CACHED_REUSE : REUSE))
                .toList()) {
            all = all.plus(await(search, deadline));
        }
        return all;
    }

    private synchronized Search startIfDue(Location location, Duration reuse) {
        Search last = latest.get(location);
        if (last != null && (!last.result().isDone() || nanoTime.getAsLong() - last.begunAt() < reuse.toNanos())) {
            return last;
        }
        Search next = new Search(
                CompletableFuture.supplyAsync(() -> now(location), threads),
                nanoTime.getAsLong(),
                last == null || last.result().isCompletedExceptionally()
                        ? BackupsBelow.UNKNOWN
                        : last.result().join());
        latest.put(location, next);
        return next;
    }

    private static BackupsBelow await(Search search, long deadline) throws IOException {
        try {
            return search.result().get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return search.before();
        } catch (InterruptedException e) {
            throw Interrupts.toIoException(e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("unexpected failure", e);
        }
    }
}
