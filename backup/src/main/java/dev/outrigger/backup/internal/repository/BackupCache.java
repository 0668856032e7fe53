package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.repository.BackupSummary.Detail;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What a process knows of the manifests and tombstones at all its locations. <b>An entry counts only if a new listing shows the version of its
 * object, and the reader accepts the same signatures.</b> Both are part of the key, so a manifest that was deleted or put back is read again.
 * Only damage can change a manifest without a new version, which is why the cache forgets all content after each {@link #MAX_AGE}.
 *
 * <p>For each version, it has the timestamp of the backup, or the {@link Mark} of anything else. That is enough to skip tombstones, which stay
 * for ever, and to find the backups of a page. It has a {@link BackupSummary} only of the backups that a reader has kept, and removes the least
 * recently used of these first. A {@link BackupReferences} or {@link KnownPrefixes} gets only the room that the summaries leave. Safe for use by
 * many threads.
 */
public final class BackupCache {

    /** How long damage to a manifest can stay hidden behind its cached content. */
    public static final Duration MAX_AGE = Duration.ofHours(6);

    private static final long MAX_BYTES =
            Math.max(16 << 20, Runtime.getRuntime().maxMemory() / 64);

    /** The estimated memory of a summary without its tables, including the overhead of the cache. */
    private static final int ENTRY_BYTES = 800;

    private static final int RECIPIENT_BYTES = 110;

    /** Limits the names that new lists can share with earlier ones. Some hosts never use a name twice. */
    private static final int MAX_RECENT_NAMES = 20_000;

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final List<Mark> MARKS = List.of(Mark.values());

    /** The numbers before that of this time stand for the marks. */
    private static final Instant EARLIEST = Instant.EPOCH.plusNanos(Long.MIN_VALUE + MARKS.size());

    private static final Instant LATEST = Instant.EPOCH.plusNanos(Long.MAX_VALUE);

    private final Duration patience;
    private final long maxBytes;
    private final LongSupplier nanoTime;
    private final ObjectVersionMap versions = new ObjectVersionMap();
    private final Map<ObjectVersionMap.Key, CountDownLatch> beingRead = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<ObjectVersionMap.Key, Kept> summaries = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<List<TableName>, WeakReference<List<TableName>>> lists = new WeakHashMap<>();
    private final Map<TableName, TableName> recentNames = new HashMap<>();
    private final TableMemory tables = new TableMemory();
    private final Map<ObjectVersionMap.Key, BackupReferences> referencesByVersion =
            new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Location, KnownPrefixes> prefixesByLocation = new HashMap<>();
    private long entryBytes;
    private long forgottenAt;

    /** What is known of a version that has no timestamp. */
    enum Mark {
        UNKNOWN,
        /** A manifest that is malformed or has a wrong signature. */
        CORRUPT,
        /** A tombstone that will be replaced, since it lists files or needs a new signature. */
        PASSING_TOMBSTONE,
        DELETED,
        ABORTED
    }

    private record Kept(BackupSummary summary) {

        int bytes() {
            BackupContents contents = summary.contents();
            return ENTRY_BYTES
                    + RECIPIENT_BYTES * contents.recipients().keys().size()
                    + contents.product().version().length();
        }
    }

    /**
     * Creates a cache for one piece of work, whose content does not age.
     *
     * @param patience how long a thread waits for another thread's read of the same tombstone, which may hang
     */
    public BackupCache(Duration patience) {
        this(patience, () -> 0);
    }

    BackupCache(Duration patience, LongSupplier nanoTime) {
        this(patience, nanoTime, MAX_BYTES);
    }

    BackupCache(Duration patience, LongSupplier nanoTime, long maxBytes) {
        this.patience = patience;
        this.nanoTime = nanoTime;
        this.maxBytes = maxBytes;
        this.forgottenAt = nanoTime.getAsLong();
    }

    Optional<Instant> timestamp(ObjectVersionMap.Key version) {
        long number = versions.get(version).orElse(number(Mark.UNKNOWN));
        return isMark(number) ? Optional.empty() : Optional.of(Instant.EPOCH.plusNanos(number));
    }

    void putTimestamp(ObjectVersionMap.Key version, Instant timestamp) {
        // A timestamp that is wrong by centuries does not fit, so a list reads its manifest each time.
        if (!timestamp.isBefore(EARLIEST) && !timestamp.isAfter(LATEST)) {
            versions.put(version, timestamp.getEpochSecond() * NANOS_PER_SECOND + timestamp.getNano());
        }
    }

    Mark mark(ObjectVersionMap.Key version) {
        long number = versions.get(version).orElse(number(Mark.UNKNOWN));
        return isMark(number) ? MARKS.get((int) (number - Long.MIN_VALUE)) : Mark.UNKNOWN;
    }

    /** Replaces all that is known of a version. */
    synchronized void putMark(ObjectVersionMap.Key version, Mark mark) {
        versions.put(version, number(mark));
        Optional.ofNullable(summaries.remove(version)).ifPresent(this::release);
        removeReferences(version);
    }

    private static long number(Mark mark) {
        return Long.MIN_VALUE + MARKS.indexOf(mark);
    }

    private static boolean isMark(long number) {
        return number < Long.MIN_VALUE + MARKS.size();
    }

    synchronized Optional<BackupSummary> summary(ObjectVersionMap.Key version, Detail detail) {
        forgetIfOld();
        return Optional.ofNullable(summaries.get(version))
                .map(Kept::summary)
                .filter(summary -> summary.detail().includes(detail));
    }

    /** Keeps a summary, unless the cache has one with more detail. */
    synchronized void put(ObjectVersionMap.Key version, BackupSummary summary) {
        forgetIfOld();
        Kept earlier = summaries.get(version);
        if (earlier != null && !summary.detail().includes(earlier.summary().detail())) {
            return;
        }
        Kept kept = new Kept(summary);
        entryBytes += kept.bytes();
        tables.add(summary);
        Optional.ofNullable(summaries.put(version, kept)).ifPresent(this::release);
        displaceReferences(0);
        Iterator<Kept> oldest = summaries.values().iterator();
        while (!hasRoom(0)) {
            release(oldest.next());
            oldest.remove();
        }
    }

    synchronized Optional<BackupReferences> references(ObjectVersionMap.Key version) {
        forgetIfOld();
        return Optional.ofNullable(referencesByVersion.get(version));
    }

    /** Keeps the references of a backup if they fit. They displace no others: a cleanup needs them all in turn, so it would then find none. */
    synchronized void put(ObjectVersionMap.Key version, BackupReferences references) {
        Optional<BackupReferences> earlier = references(version);
        long more = references.memory() - earlier.map(BackupReferences::memory).orElse(0L);
        if (more > 0 && hasRoom(more)) {
            referencesByVersion.put(version, references);
            entryBytes += more;
        }
    }

    synchronized void removeReferences(ObjectVersionMap.Key version) {
        Optional.ofNullable(referencesByVersion.remove(version))
                .ifPresent(references -> entryBytes -= references.memory());
    }

    synchronized Optional<KnownPrefixes> knownPrefixes(Location location) {
        return Optional.ofNullable(prefixesByLocation.get(location));
    }

    /** Keeps the prefixes if they fit. They displace references, since clients list far more often than a cleanup runs. */
    synchronized void put(Location location, KnownPrefixes known) {
        Optional.ofNullable(prefixesByLocation.remove(location)).ifPresent(earlier -> entryBytes -= earlier.memory());
        long bytes = known.memory();
        displaceReferences(bytes);
        if (hasRoom(bytes)) {
            prefixesByLocation.put(location, known);
            entryBytes += bytes;
        }
    }

    /** Guarded by this. */
    private void displaceReferences(long needed) {
        while (!hasRoom(needed) && !referencesByVersion.isEmpty()) {
            removeReferences(referencesByVersion.keySet().iterator().next());
        }
    }

    /** Guarded by this. */
    private boolean hasRoom(long more) {
        return entryBytes + tables.bytes() + more <= maxBytes;
    }

    /** Guarded by this. */
    private void forgetIfOld() {
        long now = nanoTime.getAsLong();
        if (now - forgottenAt >= MAX_AGE.toNanos()) {
            summaries.values().forEach(this::release);
            summaries.clear();
            referencesByVersion.clear();
            prefixesByLocation.clear();
            entryBytes = 0;
            forgottenAt = now;
        }
    }

    /** Guarded by this. */
    private void release(Kept kept) {
        entryBytes -= kept.bytes();
        tables.remove(kept.summary());
    }

    /**
     * Returns an equal list of tables that shares its memory with those that are in use, cached or not. A thousand backups of a thousand tables
     * would otherwise need a million names.
     */
    synchronized List<TableName> share(List<TableName> names) {
        WeakReference<List<TableName>> reference = lists.get(names);
        List<TableName> list = reference == null ? null : reference.get();
        if (list == null) {
            if (recentNames.size() > Math.max(MAX_RECENT_NAMES, 2 * names.size())) {
                recentNames.clear();
            }
            list = names.stream()
                    .map(name -> recentNames.computeIfAbsent(name, same -> same))
                    .toList();
            lists.put(list, new WeakReference<>(list));
        }
        return list;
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
