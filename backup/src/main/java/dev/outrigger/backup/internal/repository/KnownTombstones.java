package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The versions of the final tombstones that a process has read. Tombstones stay for ever, so each is read only once. One is recognized only
 * by the version that a new listing shows, so a manifest that somebody has put back is read again. Safe for use by many threads.
 */
public final class KnownTombstones {

    private static final long DELETED = 0;
    private static final long ABORTED = 1;

    private final ObjectVersionMap versions = new ObjectVersionMap();
    private final Map<ObjectVersionMap.Key, CountDownLatch> beingRead = new ConcurrentHashMap<>();
    private final Duration patience;

    /** @param patience how long a thread waits for another thread's read of the same tombstone, which may hang */
    public KnownTombstones(Duration patience) {
        this.patience = patience;
    }

    Optional<ManifestStatus> find(ObjectVersionMap.Key version) {
        OptionalLong known = versions.get(version);
        return known.isEmpty()
                ? Optional.empty()
                : Optional.of(known.getAsLong() == ABORTED ? ManifestStatus.ABORTED : ManifestStatus.DELETED);
    }

    void add(ObjectVersionMap.Key version, ManifestStatus status) {
        versions.put(version, status == ManifestStatus.ABORTED ? ABORTED : DELETED);
    }

    /**
     * Registers a read, or waits for the thread that already reads this version. At startup, the cleanup and the first listing run in parallel.
     *
     * @return what the caller must run after its read
     */
    Runnable awaitTurn(ObjectVersionMap.Key version) throws IOException {
        CountDownLatch own = new CountDownLatch(1);
        CountDownLatch other = beingRead.putIfAbsent(version, own);
        try {
            if (other != null
                    && !StoreWaitTracker.current().call(() -> other.await(patience.toNanos(), TimeUnit.NANOSECONDS))) {
                beingRead.remove(version, other); // Nobody else need wait for that request.
            }
        } catch (InterruptedException e) {
            throw Interrupts.toIoException(e);
        }
        return () -> {
            beingRead.remove(version, own);
            own.countDown();
        };
    }
}
