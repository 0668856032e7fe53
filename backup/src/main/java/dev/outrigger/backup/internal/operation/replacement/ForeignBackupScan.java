package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.StoredManifests.State;
import dev.outrigger.backup.internal.repository.retention.DataLossHistory;
import dev.outrigger.backup.internal.repository.retention.DataLossRecords;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the backups of the node's writer at one location with the node's present data.
 *
 * <pre>
 *   read the backups ──► foreign ones: notice ──► judge restores ──► adopt ──► none is foreign: the notice ends
 * </pre>
 *
 * <p>This class sends the requests, and {@link ScannedBackups} decides. In a cluster, a scan also handles each {@link ShardLoss}.
 *
 * <p>Each step can be repeated, so the next scan continues after a crash or an outage. Safe for use by many threads, of which one at a time scans.
 */
final class ForeignBackupScan {

    private static final Log LOG = Log.of("outrigger.backup");

    private final Location location;
    private final boolean onlyRead;
    private final BackupContext context;
    private final LineageTracker tracker;
    private final SharedLineage sharedLineage;
    private final RecordedRestoreResolver resolver;
    private final ShardLossDetector detector;
    private final ShardLossBackups lossBackups;
    private final Lock lock = new ReentrantLock();

    /** As of the running scan. Guarded by the lock. */
    private IndexedBackups indexed = IndexedBackups.NONE;

    private volatile List<SuggestedBackup> toRestore = List.of();

    ForeignBackupScan(
            Location location,
            boolean onlyRead,
            BackupContext context,
            LineageTracker tracker,
            SharedLineage sharedLineage,
            RecordedRestoreResolver resolver,
            ShardLossDetector detector) {
        this.location = location;
        this.onlyRead = onlyRead;
        this.context = context;
        this.tracker = tracker;
        this.sharedLineage = sharedLineage;
        this.resolver = resolver;
        this.detector = detector;
        this.lossBackups = new ShardLossBackups(location, onlyRead, context, tracker, sharedLineage);
    }

    /** Returns the backups that the notice names, as of the last scan. Does not block. */
    List<SuggestedBackup> toRestore() {
        return toRestore;
    }

    ShardLossBackups lossBackups() {
        return lossBackups;
    }

    /**
     * Scans the location, and returns the writer's backups there, the newest first.
     *
     * @param afresh whether to read all manifests again
     * @throws IOException if the store fails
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
            return scan(repository, afresh);
        } finally {
            lock.unlock();
        }
    }

    private List<BackupEntry> scan(BackupRepository repository, boolean afresh) throws IOException {
        ScannedBackups backups = new ScannedBackups(location, onlyRead, read(repository, afresh), tracker);
        tracker.lastBackupFound(location, onlyRead ? 0 : backups.lastSequence());
        // Ask the members only after reading the backups, since a member shares its stamp before it writes the backup.
        boolean knowsAll = !backups.needsMembers() || sharedLineage.exchange();
        if (!knowsAll && !backups.hasOlder()) {
            return backups.all(); // Other members may have made them.
        }
        tracker.scanBegun(location, backups.all());
        notice(repository, backups);
        if (knowsAll) {
            detector.compare(repository, backups);
        }
        List<BackupEntry> restored = resolver.judge(repository, backups.all());
        Optional<PendingAdoption> adoption = tracker.state().adoption(location);
        if (adoption.isPresent()) {
            adopt(repository, backups, adoption.get(), restored);
            notice(repository, backups);
        }
        lossBackups.update(repository, backups);
        tracker.scanEnded(location, backups.all());
        return backups.all();
    }

    /** Reads the writer's backups. Adds the one that raised the notice if the index lacks it, as it may in a copy of a location. */
    private List<BackupEntry> read(BackupRepository repository, boolean afresh) throws IOException {
        Optional<BackupId> sighted = tracker.state().noticeCause(location).map(NoticeCause::backup);
        // The notice must name no backup that has become unreadable.
        Set<BackupId> named = Stream.concat(
                        sighted.stream(),
                        toRestore.stream().map(each -> each.backup().id()))
                .collect(Collectors.toSet());
        indexed = IndexedBackups.read(repository, context.writer(), id -> afresh || named.contains(id));
        List<BackupEntry> backups = new ArrayList<>(indexed.readable());
        if (sighted.isPresent()
                && backups.stream().noneMatch(backup -> backup.id().equals(sighted.get()))
                && !isUnreadable(sighted.get())) {
            try {
                IndexedBackups.asBackup(repository, repository.manifests().readOrMalformed(sighted.get()))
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

    /** Raises, renews or ends the notice for this location. */
    private void notice(BackupRepository repository, ScannedBackups backups) throws IOException {
        List<BackupEntry> foreign = backups.foreign();
        Optional<NoticeCause> before = tracker.state().noticeCause(location);
        List<WriterIndexEntry> unreadable = olderUnreadable(repository);
        if (foreign.isEmpty() && unreadable.isEmpty()) {
            toRestore = List.of();
            if (before.isPresent() && !backups.awaitsAdoption(before.get())) {
                endIfSettled(repository, backups, before.get());
            }
            return;
        }
        LostNodeBackups lost = LostNodeBackups.read(repository, context.writer(), foreign);
        toRestore = lost.toRestore(repository);
        boolean mayBeReverted = tracker.isUnscanned(location) && !sharedLineage.isCluster();
        tracker.noticeRaised(backups.noticeCause(foreign, unreadable, lost.needed(any -> true), mayBeReverted));
    }

    /** Returns the unreadable backups if they predate the node's new data. */
    private List<WriterIndexEntry> olderUnreadable(BackupRepository repository) throws IOException {
        Optional<NewData> newData = tracker.newData();
        List<WriterIndexEntry> unreadable = indexed.unreadable();
        if (newData.isEmpty() || unreadable.isEmpty()) {
            return List.of();
        }
        RepositoryFileName.ManifestName oldest =
                new RepositoryFileName.ManifestName(unreadable.get(0).id());
        return newData.get().isUnreadableOlder(location, onlyRead, () -> repository.modifiedAt(oldest))
                ? unreadable
                : List.of();
    }

    /** Ends the notice if its backup was deleted, or another member has adopted it. A backup that is merely absent may come back with its mount. */
    private void endIfSettled(BackupRepository repository, ScannedBackups backups, NoticeCause cause)
            throws IOException {
        if (!backups.contains(cause.backup()) && !wasDeleted(repository, cause.backup())) {
            return;
        }
        if (cause.lastBefore().isPresent()) {
            long loss = cause.lastBefore().get();
            if (backups.endsByRejoin(cause, DataLossHistory.read(repository, context.writer()))) {
                // Shards may stay empty, and without a notice no stamp says so.
                records(repository).hold(loss);
            } else {
                records(repository).closeHolds(sequence -> sequence == loss);
            }
        }
        tracker.noticeEnded(location);
    }

    private boolean wasDeleted(BackupRepository repository, BackupId backup) throws IOException {
        return !isUnreadable(backup)
                && Set.of(State.DELETING, State.GONE)
                        .contains(repository.manifests().state(backup));
    }

    /** @param restored the backups at this location whose restore causes the adoption, if this scan has evaluated that restore */
    private void adopt(
            BackupRepository repository, ScannedBackups backups, PendingAdoption adoption, List<BackupEntry> restored)
            throws IOException {
        List<BackupEntry> adopted = backups.adoptedBy(adoption, restored);
        if (adoption.isByRestore()) {
            if (restored.isEmpty() && !areBack(repository, adopted, adoption)) {
                tracker.adoptionRefused(adoption);
                return;
            }
            Optional<Long> first = backups.firstHoldClosedBy(restored, adopted);
            if (first.isPresent()) {
                records(repository).closeHolds(sequence -> sequence >= first.get());
            }
        } else if (!onlyRead) {
            recordDismissal(repository, backups);
        }
        tracker.adopted(adoption, adopted);
        sharedLineage.exchange();
    }

    /** Tells whether a restore from another location has brought back all tables of some backups. */
    private boolean areBack(BackupRepository repository, List<BackupEntry> backups, PendingAdoption adoption)
            throws IOException {
        return LostNodeBackups.read(repository, context.writer(), backups)
                .needed(any -> true)
                .areBack(adoption.restored(), adoption.wholeAt());
    }

    private void recordDismissal(BackupRepository repository, ScannedBackups backups) throws IOException {
        Optional<Long> loss = backups.firstDismissedLoss(DataLossHistory.read(repository, context.writer()));
        if (loss.isPresent()) {
            records(repository)
                    .dismiss(
                            loss.get(),
                            backups.firstInDoubtAfterDismissal(),
                            backups.all().stream().map(BackupEntry::sequence).toList());
        }
    }

    private DataLossRecords records(BackupRepository repository) {
        return new DataLossRecords(repository, context.writer());
    }
}
