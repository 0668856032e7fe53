package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.SublocationsWithBackups;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Limits how long and how often a node searches below locations whose list is empty. Safe for use by many threads. */
final class SublocationSearchLimiter {

    private static final Log LOG = Log.of("outrigger.backup");

    static final Duration MAX_TIME = Duration.ofSeconds(5);

    /** How long the result of a search is reused. A search can cost hundreds of requests. */
    private static final Duration REUSE = Duration.ofMinutes(1);

    /** The status page accepts older results, since it can be open for weeks. */
    static final Duration CACHED_REUSE = Duration.ofMinutes(10);

    private final RepositoryFactory repositories;
    private final LongSupplier nanoTime;
    private final Executor threads;

    /** Guarded by this. */
    private final Map<Location, Search> latest = new HashMap<>();

    private record Search(BackgroundCall<SublocationsWithBackups> call, long begunAt) {}

    SublocationSearchLimiter(RepositoryFactory repositories, LongSupplier nanoTime, Executor threads) {
        this.repositories = repositories;
        this.nanoTime = nanoTime;
        this.threads = threads;
    }

    /** Searches on the calling thread. A failure only marks the result as incomplete, since the list of backups is still correct. */
    SublocationsWithBackups now(Location location) {
        long begin = nanoTime.getAsLong();
        try {
            return repositories.below(location, () -> nanoTime.getAsLong() - begin < MAX_TIME.toNanos());
        } catch (IOException e) {
            LOG.debug("The search for backups below {} has failed", location, e);
            return SublocationsWithBackups.UNKNOWN;
        }
    }

    /**
     * Returns what recent searches have found, and starts those that are due.
     *
     * @param cached whether the client accepts an older result
     * @param deadline until when to wait for them, by {@link System#nanoTime}
     */
    SublocationsWithBackups recent(List<Location> locations, boolean cached, long deadline) throws IOException {
        SublocationsWithBackups all = SublocationsWithBackups.NONE;
        for (BackgroundCall<SublocationsWithBackups> search : locations.stream()
                .map(location -> startIfDue(location, cached ? CACHED_REUSE : REUSE))
                .toList()) {
            all = all.plus(search.await(deadline));
        }
        return all;
    }

    private synchronized BackgroundCall<SublocationsWithBackups> startIfDue(Location location, Duration reuse) {
        Search last = latest.get(location);
        BackgroundCall<SublocationsWithBackups> call =
                last == null ? new BackgroundCall<>(threads, SublocationsWithBackups.UNKNOWN) : last.call();
        boolean isDue = last == null || nanoTime.getAsLong() - last.begunAt() >= reuse.toNanos();
        if (isDue && call.tryStart(() -> now(location))) {
            latest.put(location, new Search(call, nanoTime.getAsLong()));
        }
        return call;
    }
}
