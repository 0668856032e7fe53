package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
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

    /** The sequence numbers of the first and the last of some backups. */
    record Range(long first, long last) {}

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

    Set<TableName> tables() {
        return newestFirst.stream().flatMap(backup -> backup.tables().stream()).collect(Collectors.toSet());
    }

    /** Returns 0 if there is no backup. */
    long lastSequence() {
        return newestFirst.stream().mapToLong(BackupEntry::sequence).max().orElse(0);
    }

    /**
     * Returns the sequence number of the last backup before a loss, or 0. A member that has lost a shard places the hold before it writes that shard,
     * so a later backup exists only if two locations are names of one place.
     */
    long lastSequenceBefore(ShardLoss loss) {
        return newestFirst.stream()
                .filter(backup -> !hasDoubt(backup) || backup.time().isBefore(loss.time()))
                .mapToLong(BackupEntry::sequence)
                .max()
                .orElse(0);
    }

    /** Returns the backups that the holds of some losses protect, each reduced to the tables that are still missing. */
    List<BackupEntry> before(List<ShardLoss> losses) {
        long last =
                losses.stream().flatMap(loss -> loss.hold(location).stream()).reduce(0L, Math::max);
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
     */
    NoticeCause noticeCause(
            List<BackupEntry> foreign, List<WriterIndexEntry> unreadable, LostNodeTables needed, Optional<Long> hold) {
        if (foreign.isEmpty()) {
            BackupId newest = unreadable.get(unreadable.size() - 1).id();
            return new NoticeCause(location, newest, Instant.EPOCH, true, LostNodeTables.NONE, hold);
        }
        BackupEntry newest = foreign.get(0);
        return new NoticeCause(
                location, newest.id(), newest.time(), !unreadable.isEmpty() || isAnyOlder(foreign), needed, hold);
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

    /** Returns the sequence number of the hold that protects the backups of a notice. Empty if none can be placed. */
    Optional<Long> holdFor(List<BackupEntry> foreign, List<WriterIndexEntry> unreadable) {
        return Stream.concat(
                        foreign.stream().map(BackupEntry::sequence),
                        unreadable.stream().map(WriterIndexEntry::sequence))
                .max(Comparator.naturalOrder())
                .filter(last -> !onlyRead && last > 0);
    }

    /** Tells whether a restore from another location has adopted the backups of a notice. Its adoption here needs the notice to close the hold. */
    boolean awaitsAdoption(NoticeCause cause) {
        return contains(cause.backup())
                && tracker.state()
                        .adoption(location)
                        .filter(PendingAdoption::isByRestore)
                        .isPresent();
    }

    /** Returns the hold that ends with a notice whose backups are no longer foreign. */
    Optional<Long> holdEndingWith(NoticeCause cause) {
        // Keep the hold if an older member has rejoined a cluster that seemed new, since later backups may be empty.
        boolean stays = contains(cause.backup())
                && cause.isOlder()
                && newestFirst.stream().anyMatch(ScannedBackups::hasDoubt);
        return cause.hold().filter(any -> !stays);
    }

    /** Returns the first hold to close with that of a notice. The node that made deleted backups has placed one too, on backups of this data. */
    long firstHoldEndingWith(NoticeCause cause, long hold) {
        boolean wasDeleted = !contains(cause.backup());
        return newestFirst.stream()
                .filter(backup -> wasDeleted && backup.stamp().isPresent())
                .mapToLong(BackupEntry::sequence)
                .reduce(hold, Math::min);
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
                        tracker.state().hold(location).stream(),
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
     * Returns the backups that stay interim ones after a dismissal, which confirms only this node's data. These are the later backups that a copy
     * of the node has made under its own replacement notice.
     */
    Optional<Range> interimAfterDismissal() {
        Lineage lineage = tracker.state().lineage();
        Predicate<BackupEntry> isOwn = backup -> lineage.standing(backup.stamp(), backup.time(), false) == Standing.OWN;
        List<BackupEntry> later = newestFirst.stream()
                .takeWhile(isOwn.negate())
                .filter(ScannedBackups::hasDoubt)
                .toList();
        return later.isEmpty() || newestFirst.stream().noneMatch(isOwn)
                ? Optional.empty()
                : Optional.of(new Range(
                        later.get(later.size() - 1).sequence(), later.get(0).sequence()));
    }

    private static boolean hasDoubt(BackupEntry backup) {
        return backup.stamp().filter(stamp -> stamp.doubt() != Doubt.NONE).isPresent();
    }
}
