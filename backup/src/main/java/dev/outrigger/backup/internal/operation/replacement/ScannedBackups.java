package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.retention.DataLossHistory;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The backups of the node's writer that a {@link ForeignBackupScan} has read at one location, and what follows from them. Sends no request and
 * changes nothing. Its answers follow the present lineage, so they change with an adoption.
 */
final class ScannedBackups {

    private final Location location;
    private final boolean onlyRead;
    private final List<BackupEntry> newestFirst;
    private final LineageTracker tracker;

    ScannedBackups(Location location, boolean onlyRead, List<BackupEntry> newestFirst, LineageTracker tracker) {
        this.location = location;
        this.onlyRead = onlyRead;
        this.newestFirst = List.copyOf(newestFirst);
        this.tracker = tracker;
    }

    List<BackupEntry> all() {
        return newestFirst;
    }

    boolean contains(BackupId id) {
        return newestFirst.stream().anyMatch(backup -> backup.id().equals(id));
    }

    /** Returns 0 if there is no backup. */
    long lastSequence() {
        return newestFirst.stream().mapToLong(BackupEntry::sequence).max().orElse(0);
    }

    /**
     * Returns the sequence number of the last backup before a loss, or 0. A member that has lost a shard finds this number before it writes that shard,
     * so a later backup exists only if two locations are names of one place.
     */
    long lastSequenceBefore(ShardLoss loss) {
        return newestFirst.stream()
                .filter(backup -> !hasDoubt(backup) || backup.time().isBefore(loss.time()))
                .mapToLong(BackupEntry::sequence)
                .max()
                .orElse(0);
    }

    /** Returns the backups from before some losses, each reduced to the tables that are still missing. */
    List<BackupEntry> before(List<ShardLoss> losses) {
        long last = losses.stream()
                .flatMap(loss -> loss.lastBefore(location).stream())
                .reduce(0L, Math::max);
        Set<TableName> missing =
                losses.stream().flatMap(loss -> loss.missing().stream()).collect(Collectors.toSet());
        return newestFirst.stream()
                .filter(backup -> backup.sequence() <= last && !tracker.isForeign(backup))
                .map(backup -> backup.withTables(
                        backup.tables().stream().filter(missing::contains).toList()))
                .filter(backup -> !backup.tables().isEmpty())
                .toList();
    }

    /** Returns a suggested backup with all its tables. */
    SuggestedBackup whole(SuggestedBackup reduced) {
        return newestFirst.stream()
                .filter(backup -> backup.id().equals(reduced.backup().id()))
                .map(backup -> new SuggestedBackup(backup, reduced.doubt()))
                .findFirst()
                .orElse(reduced);
    }

    /** Tells whether other members of the cluster may know more about these backups. */
    boolean needsMembers() {
        boolean isFirstScan = tracker.newData()
                .filter(newData -> !newData.wasScanned(location))
                .isPresent();
        return (isFirstScan && !newestFirst.isEmpty()) || newestFirst.stream().anyMatch(tracker::isForeign);
    }

    boolean hasOlder() {
        return newestFirst.stream().anyMatch(tracker::isOlder);
    }

    /** Returns the backups that raise the notice. At a read-only location another system may use the same name, so only older ones count. */
    List<BackupEntry> foreign() {
        return newestFirst.stream()
                .filter(tracker::isForeign)
                .filter(backup ->
                        tracker.isOlder(backup) || (!onlyRead && backup.origin().isPresent()))
                .toList();
    }

    /**
     * Returns why the location raises the notice. One of the two lists has an element.
     *
     * @param unreadable the older backups whose manifest cannot be read, the oldest first
     * @param mayBeReverted whether the volume may have gone back to a snapshot since the last scan
     */
    NoticeCause noticeCause(
            List<BackupEntry> foreign,
            List<WriterIndexEntry> unreadable,
            LostNodeTables needed,
            boolean mayBeReverted) {
        // Otherwise the first number stays, since a running copy of the node would cause a new loss each night.
        Optional<Long> lastBefore = Stream.concat(
                        tracker.state().lastBeforeNotice(location).stream(), lastOf(foreign, unreadable).stream())
                .reduce((first, last) -> mayBeReverted ? Math.max(first, last) : first);
        if (foreign.isEmpty()) {
            BackupId newest = unreadable.getLast().id();
            return new NoticeCause(location, newest, Instant.EPOCH, true, LostNodeTables.NONE, lastBefore);
        }
        BackupEntry newest = foreign.get(0);
        return new NoticeCause(
                location, newest.id(), newest.time(), !unreadable.isEmpty() || isAnyOlder(foreign), needed, lastBefore);
    }

    private boolean isAnyOlder(List<BackupEntry> foreign) {
        long firstOwn = newestFirst.stream()
                .filter(backup -> !tracker.isForeign(backup) && !hasDoubt(backup))
                .mapToLong(BackupEntry::sequence)
                .min()
                .orElse(Long.MAX_VALUE);
        return tracker.newData()
                .filter(newData -> foreign.stream().anyMatch(backup -> newData.isOlder(backup, firstOwn)))
                .isPresent();
    }

    private Optional<Long> lastOf(List<BackupEntry> foreign, List<WriterIndexEntry> unreadable) {
        return Stream.concat(
                        foreign.stream().map(BackupEntry::sequence),
                        unreadable.stream().map(WriterIndexEntry::sequence))
                .max(Comparator.naturalOrder())
                .filter(last -> !onlyRead && last > 0);
    }

    /** Tells whether a restore from another location has adopted the backups of a notice. The notice ends with that adoption. */
    boolean awaitsAdoption(NoticeCause cause) {
        return contains(cause.backup())
                && tracker.state()
                        .adoption(location)
                        .filter(PendingAdoption::isByRestore)
                        .isPresent();
    }

    /** Tells whether a notice ends only because an older member has rejoined a cluster that seemed new, and has made backups meanwhile. */
    boolean endsByRejoin(NoticeCause cause, DataLossHistory losses) {
        Lineage lineage = tracker.state().lineage();
        boolean isNotRestored = newestFirst.stream()
                .filter(backup -> backup.id().equals(cause.backup()))
                .anyMatch(backup -> backup.stamp().filter(lineage::hasMade).isPresent()
                        || !lineage.restoreTimes().anyFollows(backup.time()));
        return cause.isOlder()
                && isNotRestored
                && newestFirst.stream()
                        .flatMap(backup -> losses.loss(backup.sequence(), backup.stamp()).stream())
                        .anyMatch(loss -> loss >= cause.lastBefore().orElseThrow());
    }

    /** @param restored the backups at this location whose restore causes the adoption, if this scan has evaluated that restore */
    List<BackupEntry> adoptedBy(PendingAdoption adoption, List<BackupEntry> restored) {
        return newestFirst.stream()
                .filter(tracker::isForeign)
                .filter(backup -> adoption.includes(backup.time())
                        || restored.stream().anyMatch(source -> backup.sequence() < source.sequence()))
                .toList();
    }

    /** Returns the first hold that a restore closes. An earlier one stays, since its backups are not known to have the same data. */
    Optional<Long> firstHoldClosedBy(List<BackupEntry> restored, List<BackupEntry> adopted) {
        return Stream.of(
                        tracker.state().lastBeforeNotice(location).stream(),
                        restored.stream().map(BackupEntry::sequence),
                        adopted.stream()
                                .filter(backup -> !hasDoubt(backup))
                                .limit(1)
                                .map(BackupEntry::sequence))
                .flatMap(Function.identity())
                .min(Comparator.naturalOrder())
                .filter(any -> !onlyRead);
    }

    /**
     * Returns the first loss whose interim backups a dismissal declares real. It concerns the losses that no real backup has followed, and the
     * latest one if this data knows it. An earlier loss that was restored stays in doubt.
     */
    Optional<Long> firstDismissedLoss(DataLossHistory losses) {
        LineageState state = tracker.state();
        List<LineageStamp> stamps =
                newestFirst.stream().flatMap(backup -> backup.stamp().stream()).toList();
        Optional<Long> latestKnown = Stream.of(
                        stamps.stream()
                                .filter(state.lineage()::hasMade)
                                .flatMap(stamp -> stamp.lastBeforeNotice().stream()),
                        state.lineage().shardLosses().stream().flatMap(loss -> loss.lastBefore(location).stream()),
                        losses.recordedLosses())
                .flatMap(Function.identity())
                .max(Comparator.naturalOrder());
        long latest = Stream.of(
                        stamps.stream().flatMap(stamp -> stamp.lastBeforeNotice().stream()),
                        state.lastBeforeNotice(location).stream(),
                        losses.dismissedLosses())
                .flatMap(Function.identity())
                .reduce(0L, Math::max);
        return Stream.of(
                        latestKnown.filter(known -> known >= latest).stream(),
                        state.lastBeforeNotice(location).stream(),
                        losses.openHolds().stream(),
                        newestFirst.stream()
                                .map(backup -> losses.loss(backup.sequence(), backup.stamp()))
                                .takeWhile(Optional::isPresent)
                                .flatMap(Optional::stream))
                .flatMap(Function.identity())
                .min(Comparator.naturalOrder());
    }

    /**
     * Returns the first backup that stays an interim one after a dismissal, which confirms only this node's data. A copy of the node has made it
     * under its own replacement notice, after the last backup of this node.
     */
    Optional<Long> firstInDoubtAfterDismissal() {
        Lineage lineage = tracker.state().lineage();
        Predicate<BackupEntry> isOwn = backup -> lineage.standing(backup.stamp(), backup.time(), false) == Standing.OWN;
        return newestFirst.stream()
                .takeWhile(isOwn.negate())
                .filter(ScannedBackups::hasDoubt)
                .map(BackupEntry::sequence)
                .min(Comparator.naturalOrder())
                .filter(any -> newestFirst.stream().anyMatch(isOwn));
    }

    private static boolean hasDoubt(BackupEntry backup) {
        return backup.stamp().filter(stamp -> stamp.doubt() != Doubt.NONE).isPresent();
    }
}
