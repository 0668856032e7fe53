package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.StoredManifests.State;
import dev.outrigger.backup.internal.repository.retention.Holds;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Compares the backups of the node's writer at one location with the node's present data.
 *
 * <pre>
 *   read the backups ──► foreign ones: notice and hold ──► judge restores ──► adopt ──► none is foreign: the notice ends
 * </pre>
 *
 * <p>Each step can be repeated, so the next scan continues after a crash or an outage. Safe for use by many threads, of which one at a time scans.
 * Otherwise one could place a hold again after another has recorded the restore in it.
 */
final class ForeignBackupScan {

    private static final Log LOG = Log.of("outrigger.backup");

    private final Location location;
    private final boolean onlyRead;
    private final BackupContext context;
    private final LineageTracker data;
    private final SharedLineage cluster;
    private final RecordedRestoreResolver recordedRestores;
    private final Lock lock = new ReentrantLock();

    /** Guarded by the lock. */
    private final WriterIndexCache indexed;

    private volatile List<SuggestedBackup> toRestore = List.of();

    ForeignBackupScan(
            Location location,
            boolean onlyRead,
            BackupContext context,
            LineageTracker data,
            SharedLineage cluster,
            RecordedRestoreResolver recordedRestores) {
        this.location = location;
        this.onlyRead = onlyRead;
        this.context = context;
        this.data = data;
        this.cluster = cluster;
        this.recordedRestores = recordedRestores;
        this.indexed = new WriterIndexCache(context.writer());
    }

    /** Returns the backups that the notice names, as of the last scan. Does not block. */
    List<SuggestedBackup> toRestore() {
        return toRestore;
    }

    /**
     * Scans the location, and returns the writer's backups there, the newest first.
     *
     * @param afresh whether to read all manifests again
     * @throws IOException if the store fails; foreign backups may have no hold then
     */
    List<BackupEntry> run(BackupRepository repository, boolean afresh) throws IOException {
        try {
            // The holder of the lock may hang with the store.
            StoreWaitTracker.current().call(() -> {
                lock.lockInterruptibly();
                return true;
            });
        } catch (InterruptedException e) {
            throw Interrupts.toIoException(e);
        }
        try {
            // Read the backups that the notice names again, since they may have been deleted.
            indexed.forget(id -> afresh
                    || toRestore.stream().anyMatch(named -> named.backup().id().equals(id)));
            return review(repository);
        } finally {
            lock.unlock();
        }
    }

    private List<BackupEntry> review(BackupRepository repository) throws IOException {
        List<BackupEntry> backups = read(repository);
        boolean isNew = data.newData()
                .state()
                .filter(state -> !state.held().contains(location))
                .isPresent();
        // Ask the members only after reading the backups, since a member shares its stamp before it writes the backup.
        if (((isNew && !backups.isEmpty()) || backups.stream().anyMatch(data::isForeign))
                && !cluster.exchange()
                && backups.stream().noneMatch(data::isOlder)) {
            return backups; // Other members may have made them.
        }
        noteFirstLook(backups);
        Optional<IOException> notHeld = Optional.empty();
        try {
            notice(repository, backups);
        } catch (StoreException e) {
            notHeld = Optional.of(e); // A store that refuses writes must not keep a restored node waiting.
        }
        List<BackupEntry> restored = recordedRestores.judge(repository, backups);
        Optional<PendingAdoption> adoption = data.record().adoption(location);
        if (adoption.isPresent()) {
            adopt(repository, backups, adoption.get(), restored);
            notice(repository, backups);
        } else if (notHeld.isPresent()) {
            throw notHeld.get();
        }
        data.newData().update(state -> state.withHeld(location));
        data.change(next ->
                next.lineage = next.lineage.withSeen(backups, context.clock().instant()));
        return backups;
    }

    /** Reads the writer's backups. Adds the one that raised the notice if the index lacks it, as it may in a copy of a location. */
    private List<BackupEntry> read(BackupRepository repository) throws IOException {
        Optional<BackupId> sighted = data.record().noticeCause(location).map(NoticeCause::backup);
        sighted.ifPresent(id -> indexed.forget(id::equals));
        List<BackupEntry> backups = new ArrayList<>(indexed.read(repository));
        if (sighted.isPresent()
                && backups.stream().noneMatch(backup -> backup.id().equals(sighted.get()))
                && !isUnreadable(sighted.get())) {
            try {
                WriterIndexCache.asBackup(repository, repository.manifests().readOrMalformed(sighted.get()))
                        .ifPresent(backups::add);
            } catch (BadManifestException e) {
                LOG.debug("The manifest of backup {} cannot be read any more", sighted.get(), e);
            }
        }
        return backups;
    }

    private boolean isUnreadable(BackupId id) {
        return indexed.unreadable().stream().anyMatch(entry -> entry.id().equals(id));
    }

    private void noteFirstLook(List<BackupEntry> backups) {
        if (data.newData()
                .state()
                .filter(state -> !state.backedUp() && !state.held().contains(location))
                .isPresent()) {
            data.change(next -> next.lastOlder = Stream.concat(
                            Stream.of(next.lastOlder), backups.stream().map(BackupEntry::time))
                    .max(Comparator.naturalOrder())
                    .orElseThrow());
        }
    }

    /** Returns the foreign backups. At a read-only location another system may use the same name, so only those older than new data count. */
    private List<BackupEntry> foreign(List<BackupEntry> backups) {
        return backups.stream()
                .filter(data::isForeign)
                .filter(backup ->
                        data.isOlder(backup) || (!onlyRead && backup.origin().isPresent()))
                .toList();
    }

    /** Raises, renews or ends the notice for this location. */
    private void notice(BackupRepository repository, List<BackupEntry> backups) throws IOException {
        List<BackupEntry> foreign = foreign(backups);
        Optional<NoticeCause> before = data.record().noticeCause(location);
        List<WriterIndexEntry> unreadable = olderUnreadable(repository);
        if (foreign.isEmpty() && unreadable.isEmpty()) {
            toRestore = List.of();
            if (before.isPresent()) {
                endIfSettled(repository, backups, before.get());
            }
            return;
        }
        LostNodeBackups lost = LostNodeBackups.read(repository, context.writer(), foreign);
        toRestore = lost.toRestore(damaged(repository, foreign));
        Optional<Long> hold = before.flatMap(NoticeCause::hold);
        NoticeCause noticeCause = foreign.isEmpty()
                ? new NoticeCause(
                        location,
                        unreadable.get(unreadable.size() - 1).id(),
                        Instant.EPOCH,
                        true,
                        LostNodeTables.NONE,
                        hold)
                : new NoticeCause(
                        location,
                        foreign.get(0).id(),
                        foreign.get(0).time(),
                        !unreadable.isEmpty() || hasOlder(foreign, backups),
                        lost.needed(any -> true),
                        hold);
        data.change(next -> next.noticeCauses.put(location, noticeCause));
        data.newData().update(state -> state.withClear(location, false));

        long last = LongStream.concat(
                        foreign.stream().mapToLong(BackupEntry::sequence),
                        unreadable.stream().mapToLong(WriterIndexEntry::sequence))
                .max()
                .orElseThrow();
        // One hold protects all later backups. Otherwise a running copy of the node would cause a new hold each night.
        if (!onlyRead && last > 0 && !(hold.isPresent() && openHolds(repository).contains(hold.get()))) {
            Holds.add(repository, context.writer(), last);
            data.change(next -> next.noticeCauses.put(location, noticeCause.withHold(last)));
        }
    }

    /** Returns the unreadable backups if they predate the node's new data. Otherwise they may be its own, or those of a copy of the node. */
    private List<WriterIndexEntry> olderUnreadable(BackupRepository repository) throws IOException {
        Optional<ReplacementState> state = data.newData().state().filter(found -> !found.backedUp() || onlyRead);
        List<WriterIndexEntry> unreadable = indexed.unreadable();
        if (state.isEmpty() || unreadable.isEmpty()) {
            return List.of();
        }
        boolean isOlder = !state.get().held().contains(location)
                || repository
                        .modifiedAt(new RepositoryFileName.ManifestName(
                                unreadable.get(0).id()))
                        .filter(state.get().since()::isAfter)
                        .isPresent();
        return isOlder ? unreadable : List.of();
    }

    /**
     * Tells whether a foreign backup predates the new data. It does not, whatever its clock said, if its stamp shows that it began after a backup
     * that this data made without a notice.
     */
    private boolean hasOlder(List<BackupEntry> foreign, List<BackupEntry> all) {
        long firstOwn = all.stream()
                .filter(backup -> !data.isForeign(backup) && !hasDoubt(backup))
                .mapToLong(BackupEntry::sequence)
                .min()
                .orElse(Long.MAX_VALUE);
        return foreign.stream()
                .anyMatch(backup -> data.isOlder(backup)
                        && backup.stamp().map(LineageStamp::seen).orElse(0L) < firstOwn);
    }

    private static boolean hasDoubt(BackupEntry backup) {
        return backup.stamp()
                .filter(stamp -> stamp.doubt() != LineageStamp.Doubt.NONE)
                .isPresent();
    }

    private NavigableSet<Long> openHolds(BackupRepository repository) throws IOException {
        return Holds.read(repository, context.writer()).readOpen();
    }

    private static Set<BackupId> damaged(BackupRepository repository, List<BackupEntry> foreign) throws IOException {
        return repository
                .verifications()
                .of(foreign.stream().map(BackupEntry::id).collect(Collectors.toSet()))
                .entrySet()
                .stream()
                .filter(results -> results.getValue().isDamaged())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Ends the notice if its backup was deleted, or another member has adopted it. A backup that is merely absent may come back with its mount. */
    private void endIfSettled(BackupRepository repository, List<BackupEntry> backups, NoticeCause noticeCause)
            throws IOException {
        boolean exists = backups.stream().anyMatch(backup -> backup.id().equals(noticeCause.backup()));
        if (!exists
                && (isUnreadable(noticeCause.backup())
                        || !Set.of(State.DELETING, State.GONE)
                                .contains(repository.manifests().state(noticeCause.backup())))) {
            return;
        }
        // Keep the hold if an older member has rejoined a cluster that seemed new, since later backups may be empty.
        if (!(exists && noticeCause.isOlder() && backups.stream().anyMatch(ForeignBackupScan::hasDoubt))
                && noticeCause.hold().isPresent()
                && openHolds(repository).contains(noticeCause.hold().get())) {
            // The node that made the deleted backups has placed a hold too, on backups that this data owns.
            long first = backups.stream()
                    .filter(backup -> !exists && backup.stamp().isPresent())
                    .mapToLong(BackupEntry::sequence)
                    .reduce(noticeCause.hold().get(), Math::min);
            closeHolds(
                    repository,
                    first,
                    backups.stream().flatMap(backup -> backup.tables().stream()).collect(Collectors.toSet()));
        }
        data.change(next -> next.noticeCauses.remove(location));
    }

    /** @param restored the backups at this location whose restore causes the adoption, if this scan has evaluated that restore */
    private void adopt(
            BackupRepository repository,
            List<BackupEntry> backups,
            PendingAdoption adoption,
            List<BackupEntry> restored)
            throws IOException {
        List<BackupEntry> adopted = backups.stream()
                .filter(data::isForeign)
                .filter(backup -> adoption.includes(backup.time())
                        || restored.stream().anyMatch(source -> backup.sequence() < source.sequence()))
                .toList();
        if (adoption.isByRestore()) {
            if (restored.isEmpty()
                    && !LostNodeBackups.read(repository, context.writer(), adopted)
                            .needed(any -> true)
                            .areBack(adoption.restored(), adoption.wholeAt())) {
                data.change(next -> next.adoptions.remove(location, adoption)); // A backup here has a further table.
                return;
            }
            // An earlier hold stays, since the backups that it protects are not known to have the same data.
            OptionalLong first = Stream.of(
                            data.record().noticeCause(location).flatMap(NoticeCause::hold).stream(),
                            restored.stream().map(BackupEntry::sequence),
                            adopted.stream()
                                    .filter(backup -> !hasDoubt(backup))
                                    .limit(1)
                                    .map(BackupEntry::sequence))
                    .flatMapToLong(numbers -> numbers.mapToLong(Long::longValue))
                    .min();
            if (first.isPresent() && !onlyRead) {
                closeHolds(repository, first.getAsLong(), adoption.restored());
            }
        } else if (!onlyRead) {
            release(repository, backups);
        }
        data.change(next -> {
            next.lineage = next.lineage.withAdopted(
                    adopted, adoption.isByRestore(), context.clock().instant());
            next.noticeCauses.remove(location);
            next.adoptions.remove(location, adoption);
        });
        cluster.exchange();
    }

    /**
     * Releases the holds after a dismissal, which confirms only this node's data. Later backups that a copy of the node made under its own
     * replacement notice stay marked as interim backups, which may be empty.
     */
    private void release(BackupRepository repository, List<BackupEntry> backups) throws IOException {
        Holds holds = Holds.read(repository, context.writer());
        holds.release();
        Predicate<BackupEntry> isOwn = backup ->
                data.record().lineage.standing(backup.stamp(), backup.time(), false) == BackupOwnership.Standing.OWN;
        List<BackupEntry> later = backups.stream()
                .takeWhile(isOwn.negate())
                .filter(ForeignBackupScan::hasDoubt)
                .toList();
        if (!later.isEmpty() && backups.stream().anyMatch(isOwn)) {
            holds.addInterim(
                    later.get(later.size() - 1).sequence(), later.get(0).sequence());
        }
    }

    /** Makes the holds whose sequence number is at least {@code from} expire with the next backup of their tables. */
    private void closeHolds(BackupRepository repository, long from, Set<TableName> tables) throws IOException {
        Holds holds = Holds.read(repository, context.writer());
        try {
            if (!holds.sequences().isEmpty()) {
                holds.restored(from, tables, new WriterBackups(context, repository, context.writer()).read());
            }
        } catch (BadManifestException e) {
            LOG.debug("The holds at {} stay, since a manifest cannot be read", location, e);
        }
    }
}
