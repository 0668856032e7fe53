package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.operation.create.LockWriteSchedule.Progress;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.FileRemoval;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lock of a backup that is being written, as its writer holds it.
 *
 * <p>The lock names every file before the file is written, itself or through the metadata of its table. After a crash
 * it tells which files to remove. One write names the files of all tables that are still to be written, and complete
 * tables are recorded as the {@link LockWriteSchedule} says. Once the series is set, it is safe for use by many threads.
 *
 * <p>If a table needs new names, the same write reserves spare names for the later tables, since a member that fails
 * for one table usually fails for the next.
 */
final class BackupLock {

    private final BackupRepository repository;
    private final BackupContext context;
    private final JobControl control;

    private final LockWriteSchedule schedule;
    private final UnusedLockEntries reserved;
    private final boolean isNew;

    /** The tables that are still to be written, with their shards as far as these are known. */
    private final Map<TableName, List<Integer>> expected = new LinkedHashMap<>();

    /** The complete tables, also those that are not recorded yet. */
    private final Map<TableName, ManifestTable> completed = new LinkedHashMap<>();

    /** The files that this attempt writes. No other attempt uses their names. */
    private final Map<TableName, List<ObjectName>> ownFiles = new HashMap<>();

    private volatile BackupLockRecord lockRecord;
    private BackupNames names;

    /** The stored version of the lock that this attempt wrote last. */
    private Optional<StoredObject> stored = Optional.empty();

    private Progress recorded = Progress.NONE;
    private Progress unrecorded = Progress.NONE;

    /** The minimum number of bytes that the complete tables need in the manifest. */
    private long manifestBytes;

    /** Set if the store was too full to write the lock. Further tables then fail at once, instead of each waiting for its own write. */
    private Optional<StoreFullException> full = Optional.empty();

    private BackupLock(
            BackupRepository repository,
            BackupContext context,
            JobControl control,
            BackupId id,
            CrossAttemptState kept,
            BackupLockRecord lockRecord,
            boolean isNew) {
        this.repository = repository;
        this.context = context;
        this.control = control;
        this.names = new BackupNames(id, lockRecord.recipients(), lockRecord.series());
        this.schedule = kept.lockSchedule();
        this.reserved = kept.reservedNames();
        this.lockRecord = lockRecord;
        this.isNew = isNew;
    }

    /**
     * Locks an id. Takes over the lock that an earlier attempt of the same writer has left.
     *
     * @throws BackupConflictException if another writer holds the lock
     */
    static BackupLock acquire(
            BackupRepository repository,
            BackupContext context,
            JobControl control,
            BackupId id,
            CrossAttemptState kept,
            BackupLockRecord fresh)
            throws IOException, BackupConflictException {
        boolean isNew = repository.locks().create(id, fresh);
        BackupLockRecord held = isNew
                ? fresh
                : repository
                        .locks()
                        .heldBy(id, fresh.token())
                        .orElseThrow(
                                () -> new BackupConflictException(
                                        "Another job is writing a backup with the id '" + id.clientId()
                                                + "', or has left it unfinished. Wait for that job, or choose another backup_id."));
        BackupLockRecord taken = held.takenOverBy(fresh).withSequence(sequence(repository, context, id, held, fresh));
        BackupLock lock = new BackupLock(repository, context, control, id, kept, taken, isNew);
        lock.reserved.retain(new HashSet<>(held.tables()));
        for (ManifestTable table : lock.completedTables()) {
            lock.putCompleted(table);
            lock.recorded = lock.recorded.plus(table);
        }
        if (isNew) {
            lock.schedule.written(context.ticker(), 0);
        } else {
            // An earlier attempt may have died while it wrote the lock, or the manifest. The release of the lock tries
            // again.
            FileRemoval removal = repository.removal(JobControl.NONE);
            Housekeeping.tryRemove(id, () -> {
                removal.removeUnfinished(lock.names.lock());
                removal.removeUnfinished(lock.names.manifest());
            });
        }
        if (!held.bootId().equals(fresh.bootId())) {
            lock.write(List.of());
        }
        return lock;
    }

    /**
     * Returns the number with which a backup continues. After a restart the node may have another writer name, whose backups are numbered
     * separately. With too low a number, retention would take the newest backup for an old one and delete it.
     */
    private static long sequence(
            BackupRepository repository,
            BackupContext context,
            BackupId id,
            BackupLockRecord held,
            BackupLockRecord fresh)
            throws IOException {
        boolean keepsNumber = held.bootId().equals(fresh.bootId())
                || held.sequence() >= fresh.sequence()
                || repository.index().entries(context.writer()).stream()
                        .anyMatch(entry -> entry.id().equals(id) && entry.sequence() == held.sequence());
        return keepsNumber ? held.sequence() : fresh.sequence();
    }

    long sequence() {
        return lockRecord.sequence();
    }

    String attemptId() {
        return lockRecord.bootId();
    }

    /** Returns the series of the backup; empty for a full backup. */
    Optional<SeriesId> series() {
        return lockRecord.series();
    }

    /** Writes the lock unless this attempt already has, so that its modification time shows the current time of the store. */
    void refresh() throws IOException {
        if (!isNew && stored.isEmpty()) {
            write(List.of());
        }
    }

    /** Sets the series before the first table. Complete tables of another series are forgotten. */
    void useSeries(Optional<SeriesId> series) throws IOException {
        if (series.equals(lockRecord.series())) {
            return;
        }
        lockRecord = lockRecord.inSeries(series);
        names = new BackupNames(names.id(), lockRecord.recipients(), series);
        reserved.retain(lockRecord.tables().stream()
                .filter(entry -> entry.pieces() == names.pieces())
                .collect(Collectors.toSet()));
        completed.clear();
        manifestBytes = 0;
        recorded = Progress.NONE;
        if (!isNew || stored.isPresent()) { // A new lock is written again for its first table.
            write(List.of());
        }
    }

    /** Returns the tables that are recorded as complete. */
    List<ManifestTable> completedTables() {
        return lockRecord.completed();
    }

    /**
     * Announces a table that is to be written, or to be written again.
     *
     * @param shards none if they are not known yet
     */
    synchronized void expect(TableName table, List<Integer> shards) {
        Optional.ofNullable(completed.remove(table)).ifPresent(old -> manifestBytes -= minBytes(old));
        if (ManifestCodec.minBytes(names, table, shards.size()) <= ManifestCodec.MAX_BYTES_OF_ENTRIES) {
            expected.put(table, shards);
        }
    }

    /**
     * Returns an entry of the lock whose names nobody has used and nobody else will. Writes the lock if it has none.
     *
     * @param metadataFirst whether the caller can write the metadata before the archives, which it must if the entry lists no shards
     * @throws TooManyShardsException if the manifest certainly cannot list the shards beside those of the complete tables
     */
    LockedTable take(TableName table, List<Integer> shards, boolean metadataFirst) throws IOException {
        Optional<LockedTable> found;
        synchronized (this) {
            if (manifestBytes + ManifestCodec.minBytes(names, table, shards.size())
                    > ManifestCodec.MAX_BYTES_OF_ENTRIES) {
                throw new TooManyShardsException(table, shards.size());
            }
            found = reserved.take(table, shards, metadataFirst);
            if (found.isEmpty()) {
                return own(table, shards, found);
            }
        }
        // This runs outside the monitor, so that other tables can check their names meanwhile.
        if (found.get().shards().isEmpty() && found.get().suffix().isEmpty() && anyExists(entry(table, shards, ""))) {
            // The names of its archives could not be checked earlier.
            LockedTable unusable = found.get();
            synchronized (this) {
                found = reserved.take(table, shards, metadataFirst);
                reserved.add(unusable);
            }
        }
        if (found.isPresent() && hasForeignFiles(found.get())) {
            // Somebody else has created these files since the lock named them. Releasing the lock would remove them.
            forget(found.get());
            found = Optional.empty();
        }
        return own(table, shards, found);
    }

    private synchronized void forget(LockedTable foreign) {
        lockRecord = lockRecord.with(
                lockRecord.tables().stream()
                        .filter(other -> !other.equals(foreign))
                        .toList(),
                lockRecord.completed());
    }

    private synchronized LockedTable own(TableName table, List<Integer> shards, Optional<LockedTable> found)
            throws IOException {
        LockedTable entry = found.isPresent() ? found.get() : reserve(table, shards);
        ownFiles.computeIfAbsent(table, any -> new ArrayList<>()).addAll(files(entry.withShards(shards)));
        return entry;
    }

    /** Reserves the file names of a table and of all later tables in one write of the lock. Returns the entry of the given table. */
    private LockedTable reserve(TableName table, List<Integer> shards) throws IOException {
        if (full.isPresent()) {
            throw full.get();
        }
        List<LockedTable> plain = new ArrayList<>(List.of(entry(table, shards, "")));
        expected.forEach((other, its) -> {
            for (int i = other.equals(table) ? 0 : reserved.lacking(other, table); i > 0; i--) {
                plain.add(entry(other, its, ""));
            }
        });
        // An earlier attempt may only be paused, so its names are never used again.
        boolean isFirst = isNew && lockRecord.tables().isEmpty();
        // A series always uses suffixes: checking a plain name costs a request, and an unchanged shard needs only 3.
        Set<LockedTable> free = isFirst && !names.pieces() ? free(plain) : Set.of();
        Set<TableName> seen = new HashSet<>();
        List<LockedTable> entries = new ArrayList<>();
        for (LockedTable entry : plain) {
            entries.add(seen.add(entry.name()) && free.contains(entry) ? entry : withNewSuffix(entry));
        }
        try {
            write(entries);
        } catch (StoreFullException e) {
            full = Optional.of(e);
            throw e;
        }
        entries.subList(1, entries.size()).forEach(reserved::add);
        return entries.get(0);
    }

    private LockedTable entry(TableName table, List<Integer> shards, String suffix) {
        return new LockedTable(table, shards, suffix, names.encrypted(), names.pieces());
    }

    private LockedTable withNewSuffix(LockedTable entry) {
        return entry(
                entry.name(),
                entry.shards(),
                names.withNewSuffix(context.random()).suffix());
    }

    /**
     * Returns the entries whose names are used neither by somebody else's files, nor by another backup whose files can have the
     * same names. The lock of this backup exists already. So if two such backups begin at once, at least one of them notices the other.
     */
    private Set<LockedTable> free(List<LockedTable> plain) throws IOException {
        Set<TableName> taken = ConcurrentHashMap.newKeySet();
        List<Map.Entry<TableName, ObjectName>> files = plain.stream()
                .distinct()
                .flatMap(entry -> files(entry).stream().map(file -> Map.entry(entry.name(), file)))
                .toList();
        repository.requests().forEach(files, (Map.Entry<TableName, ObjectName> file) -> {
            control.throwIfStopped();
            ObjectName name = file.getValue();
            if (repository.stat(name).isPresent()
                    || (name.equals(names.metadata(file.getKey()))
                            && repository.manifests().mayBelongToOther(name, names.id()))) {
                taken.add(file.getKey());
            }
        });
        return plain.stream().filter(entry -> !taken.contains(entry.name())).collect(Collectors.toSet());
    }

    private boolean hasForeignFiles(LockedTable unused) throws IOException {
        return unused.suffix().isEmpty() && !unused.shards().isEmpty() && anyExists(unused);
    }

    private boolean anyExists(LockedTable entry) throws IOException {
        return repository.stat(files(entry)).stream().anyMatch(Optional::isPresent);
    }

    private List<ObjectName> files(LockedTable entry) {
        return BackupLockRecord.files(names.id(), entry).toList();
    }

    /** Notes that a table is complete or has failed. */
    synchronized void markDone(ManifestTable table) {
        expected.remove(table.name());
        if (table.status() == TableStatus.COMPLETED && !table.equals(completed.get(table.name()))) {
            putCompleted(table);
            unrecorded = unrecorded.plus(table);
        }
    }

    private void putCompleted(ManifestTable table) {
        Optional.ofNullable(completed.put(table.name(), table)).ifPresent(old -> manifestBytes -= minBytes(old));
        manifestBytes += minBytes(table);
    }

    private long minBytes(ManifestTable table) {
        return ManifestCodec.minBytes(names, table.name(), table.shards().size());
    }

    /** Records the complete tables if that is worth a write. */
    synchronized void recordIfDue(int allTables) throws IOException {
        if (schedule.isDue(context.ticker(), recorded, unrecorded, allTables)) {
            recordCompleted();
        }
    }

    /** Records the complete tables, so that another process need not write them again. */
    synchronized void recordCompleted() throws IOException {
        try {
            if (unrecorded.tables() > 0) {
                write(List.of());
            }
        } catch (StoreFullException | IllegalArgumentException e) {
            // The store or the lock has no room for them. The backup may succeed without the record.
            advance();
        }
    }

    /** Writes the lock again if a process that was paused has replaced it. Otherwise members would refuse all further tables. */
    synchronized void restoreIfReplaced() throws IOException {
        if (stored.isPresent()
                && repository
                        .stat(names.lock())
                        .filter(now -> !now.equals(stored.get()))
                        .isPresent()) {
            write(List.of());
        }
    }

    /** Returns the files of a table that this attempt may have written. No other attempt can commit them. */
    synchronized List<ObjectName> ownFiles(TableName table) {
        return ownFiles.getOrDefault(table, List.of());
    }

    private void write(List<LockedTable> more) throws IOException {
        BackupLockRecord next = lockRecord.with(
                Stream.concat(lockRecord.tables().stream(), more.stream()).toList(), completed.values());
        schedule.await(context.ticker());
        try {
            stored = Optional.of(repository.locks().replace(names.id(), next));
        } finally {
            schedule.written(context.ticker(), stored.map(StoredObject::bytes).orElse(0L));
        }
        lockRecord = next;
        advance();
    }

    private void advance() {
        recorded = new Progress(recorded.tables() + unrecorded.tables(), recorded.bytes() + unrecorded.bytes());
        unrecorded = Progress.NONE;
    }
}
