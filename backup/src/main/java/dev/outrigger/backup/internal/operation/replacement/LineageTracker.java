package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Owns what a node knows after a lost disk: whether its data is new, and which backups belong to it. Retention, the notice, {@link RestoreWait} and
 * the stamps of new backups all take their answers from here.
 *
 * <pre>
 *   new directory, emptied ──► new data ──► dismissed, dataRestored, joined, restoreNotFound ──► data is not new
 *
 *   at each location:  no notice ──► noticeRaised ──► holdPlaced ──► dismissed, restoreCompleted ──► adopted ──► no notice
 *                                                         └────────► noticeEnded ──────────────────────────────► no notice
 *
 *   in a cluster:  new member ──► shardsCompared at each location ──► older member
 *                      └──► shardsLost ──► lossHeld ──► lostTablesRestored ──► lossesClosed
 *                                             └───────► dismissed
 * </pre>
 *
 * <p>Only the transitions of this class change the {@link LineageFile} and the {@link ReplacementStateFile}. While the state directory is full, a
 * change of the first holds for this process, and {@link #save} fails. A change of the second fails at once. Safe for use by many threads; no query
 * blocks, and each returns an immutable value.
 */
public final class LineageTracker implements BackupOwnership {

    private static final Log LOG = Log.of("outrigger.backup");

    private final LineageFile lineageFile;
    private final ReplacementStateFile replacementFile;
    private final List<Location> locations;
    private final InstantSource clock;

    /** The locations that this process has not scanned yet. */
    private final Set<Location> unscanned = ConcurrentHashMap.newKeySet();

    /** Replaced only under the lock of this object. */
    private volatile LineageState state;

    private LineageTracker(
            LineageFile lineageFile,
            ReplacementStateFile replacementFile,
            Set<Location> locations,
            InstantSource clock,
            LineageState state) {
        this.lineageFile = lineageFile;
        this.replacementFile = replacementFile;
        this.locations = List.copyOf(locations);
        this.unscanned.addAll(locations);
        this.clock = clock;
        this.state = state;
    }

    /**
     * Reads what earlier processes have stored, and forgets what concerns only locations that the node no longer has.
     *
     * @param isMember whether the node is a member of a cluster
     */
    public static LineageTracker open(
            Path directory,
            ReplacementStateFile replacementFile,
            Set<Location> locations,
            boolean isMember,
            InstantSource clock) {
        LineageFile lineageFile = new LineageFile(directory);
        LineageState stored;
        try {
            if (replacementFile.isOfNewDirectory()) {
                lineageFile.delete(); // Somebody may have removed only the records of the jobs.
            }
            stored = lineageFile.read().orElseGet(() -> firstState(replacementFile.state(), locations, isMember));
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be read, so this node has forgotten which backups it has made. It keeps them all, and shows a"
                            + " replacement notice. If no data is missing, dismiss the notice.",
                    lineageFile.path(),
                    e);
            stored = LineageState.of(Lineage.from(clock.instant()), false);
        }
        LineageTracker tracker = new LineageTracker(lineageFile, replacementFile, locations, clock, stored);
        tracker.change(now -> now.withoutNoticeCauses(location -> !locations.contains(location))
                .withoutAdoptions(adoption -> !locations.contains(adoption.location())));
        return tracker;
    }

    /** After an upgrade, the node owns the backups that the earlier release treated as its own. */
    private static LineageState firstState(
            Optional<ReplacementState> replacement, Set<Location> locations, boolean isMember) {
        Instant unstampedFrom = replacement
                .filter(found -> !found.backedUp() || !found.clear().containsAll(locations))
                .map(ReplacementState::since)
                .orElse(Instant.EPOCH);
        // Also if the first start has ended before it could store the lineage.
        Optional<NewMember> newMember = replacement
                .filter(found -> isMember && !found.backedUp() && found.held().isEmpty())
                .map(found -> NewMember.of(found.since()));
        return LineageState.of(Lineage.from(unstampedFrom), false).withNewMember(newMember);
    }

    LineageState state() {
        return state;
    }

    /** Returns empty unless the data is new. */
    Optional<ReplacementState> replacementState() {
        return replacementFile.state();
    }

    /** Returns empty unless the data is new. */
    Optional<NewData> newData() {
        return replacementState().map(replacement -> new NewData(replacement, state.lastOlder()));
    }

    /** Returns the state of new data, unless the backup tool has brought the old data back. */
    Optional<ReplacementState> awaitingRestore() {
        // Read the lineage first, since the state of new data ends before the lineage forgets the restore.
        return state.isPresumedRestored() ? Optional.empty() : replacementState();
    }

    @Override
    public Standing of(Optional<LineageStamp> stamp, Instant time, boolean besideForeign) {
        LineageState now = state;
        return stamp.isEmpty()
                        && newData()
                                .filter(found -> found.isCertainlyOlder(time))
                                .isPresent()
                ? Standing.FOREIGN
                : now.lineage().standing(stamp, time, besideForeign || now.hasNotice());
    }

    @Override
    public NavigableSet<Instant> restoreTimes() {
        return state().lineage().restoreTimes().times();
    }

    /** Tells whether only a first scan by this process can show if a location has backups that new or restored data has not made. */
    boolean needsScan(Location location) {
        // Until the first backup, a location that had no backups may have been mounted since.
        boolean mayHaveOlder = replacementState()
                .filter(found -> !found.backedUp() || !found.clear().contains(location))
                .isPresent();
        return (mayHaveOlder || !state.recordedRestores().isEmpty()) && unscanned.contains(location);
    }

    boolean isForeign(BackupEntry backup) {
        return isForeign(backup.stamp(), backup.time());
    }

    /** Tells whether the node has new data, and a backup is from before that. */
    boolean isOlder(BackupEntry backup) {
        return newData().filter(found -> found.isOlder(backup.time())).isPresent();
    }

    /** Returns what the replacement notice says about foreign backups of the node's own writer. */
    Doubt doubt() {
        List<NoticeCause> notices = state.notices();
        if (notices.isEmpty()) {
            return Doubt.NONE;
        }
        return awaitingRestore().isPresent() && notices.stream().anyMatch(NoticeCause::isOlder)
                ? Doubt.NEW_DATA
                : Doubt.OTHER_DATA;
    }

    /** Forgets all backups, since the data that has made them is gone. */
    synchronized void emptied(Instant time) {
        replacementFile.begin(time);
        change(now -> LineageState.of(Lineage.from(time.truncatedTo(ChronoUnit.MILLIS)), true));
    }

    /**
     * Notes which tables have files. While some table has files, the directory was not emptied, so the others are forgotten.
     *
     * @param mayBeEmpty the tables that count as empty from now on, even if no table has files
     */
    void tablesSeen(Set<TableName> filled, List<TableName> mayBeEmpty) {
        change(now -> {
            Set<TableName> earlier = new HashSet<>(now.filled());
            mayBeEmpty.forEach(earlier::remove);
            return now.withFilled(filled.isEmpty() ? earlier : filled);
        });
    }

    void tableDropped(TableName table) {
        tablesSeen(Set.of(), List.of(table));
    }

    /** Remembers the backups that the first scan of a location finds as older than the new data. */
    void scanBegun(Location location, List<BackupEntry> backups) {
        if (newData().filter(found -> found.awaitsFirstScan(location)).isPresent()) {
            change(now -> now.withLastOlder(backups.stream()
                    .map(BackupEntry::time)
                    .reduce(now.lastOlder(), BinaryOperator.maxBy(Comparator.naturalOrder()))));
        }
    }

    /** Notes that the foreign backups of a location have their hold, if there are any. */
    void scanEnded(Location location, List<BackupEntry> backups) throws IOException {
        unscanned.remove(location);
        replacementFile.update(replacement -> replacement.withHeld(location));
        changeLineage(lineage -> lineage.withSeen(backups, clock.instant()));
    }

    /** Notes what the whole list of a location has shown, which also has the backups of other writers. */
    void listed(Location location, boolean hasNoOlder) throws IOException {
        boolean isClear = hasNoOlder && state.noticeCause(location).isEmpty();
        replacementFile.update(replacement ->
                replacement.withClear(location, isClear && replacement.held().contains(location)));
    }

    /** Raises the notice for an older backup that the writer's index lacks, unless its location has a notice. */
    void unindexedBackupFound(Location location, BackupEntry backup) {
        NoticeCause cause =
                new NoticeCause(location, backup.id(), backup.time(), true, LostNodeTables.NONE, Optional.empty());
        change(now -> now.noticeCause(location).isPresent() ? now : now.withNoticeCause(cause));
    }

    void noticeRaised(NoticeCause cause) throws IOException {
        change(now -> now.withNoticeCause(cause));
        replacementFile.update(replacement -> replacement.withClear(cause.location(), false));
    }

    void holdPlaced(NoticeCause cause, long sequence) {
        change(now -> now.withNoticeCause(cause.withHold(sequence)));
    }

    /** Ends the notice of a location whose foreign backups were deleted, or adopted by another member. */
    void noticeEnded(Location location) {
        change(now -> now.withoutNoticeCauses(location::equals));
    }

    /** Adds the stamp of a backup to the lineage. The backup must not begin before {@link #backupBegun} has stored it. */
    void stamped(LineageStamp stamp) {
        changeLineage(lineage -> lineage.withMade(stamp, clock.instant()));
    }

    void backupBegun() throws IOException {
        replacementFile.update(ReplacementState::withBackup);
        save();
    }

    /** @throws IOException if the restores are not stored */
    void restoredByTool(List<RecordedRestore> restores) throws IOException {
        change(now -> now.withLaterRestores(restores));
        save();
        replacementFile.update(ReplacementState::withoutRestored);
    }

    /** Lets the other members learn which tables this one has restored. */
    void restoreAnnounced(ReplacementState.Restored restored) throws IOException {
        replacementFile.update(replacement -> replacement.withRestored(restored));
    }

    void restoreTimesChanged(UnaryOperator<RestoreTimes> change) {
        changeLineage(lineage -> lineage.withRestoreTimes(change.apply(lineage.restoreTimes())));
    }

    void restoredByNode(RecordedRestore restore) {
        change(now -> now.withLaterRestores(List.of(restore)));
    }

    /** @param verdict returns what is now known of a restore; empty if the restore no longer matters */
    void restoresJudged(Function<RecordedRestore, Optional<RecordedRestore>> verdict) {
        change(now -> now.withRestores(now.recordedRestores().stream()
                .flatMap(restore -> verdict.apply(restore).stream())
                .toList()));
    }

    /** Notes that the tool has used a location that the node does not know, or that is not mounted yet. */
    void restoreNotFound(RecordedRestore restore) throws IOException {
        if (state.isPresumedRestored()) {
            replacementFile.end();
        }
        restoresJudged(each ->
                Optional.of(each.equals(restore) ? each.with(Optional.empty(), RecordedRestore.Status.OTHER) : each));
    }

    /** Notes that all tables of the lost node are back. The next scan of each location adopts its backups. */
    void restoreCompleted(List<PendingAdoption> adoptions) {
        change(now -> now.withAdoptions(adoptions));
    }

    /** Notes that restores have replaced the new data, with that of the lost node or with other data. */
    void dataRestored() throws IOException {
        replacementFile.end();
    }

    /** Ends the notice. The next scan of each location adopts its backups up to a time. */
    void dismissed(Instant until) throws IOException {
        List<PendingAdoption> adoptions = locations.stream()
                .map(location -> PendingAdoption.byDismissal(location, until))
                .toList();
        change(now -> now.withAdoptions(adoptions)
                .withRestores(List.of())
                .withLineage(now.lineage().withOpenLosses(ShardLoss::dismissed)));
        replacementFile.end();
    }

    /** Notes that the backups of a location have a table that the restore has not brought back. */
    void adoptionRefused(PendingAdoption adoption) {
        change(now -> now.withoutAdoptions(adoption::equals));
    }

    void adopted(PendingAdoption adoption, List<BackupEntry> backups) {
        change(now -> now.withLineage(now.lineage().withAdopted(backups, adoption.isByRestore(), clock.instant()))
                .withoutNoticeCauses(adoption.location()::equals)
                .withoutAdoptions(adoption::equals));
    }

    /**
     * Takes over what other members with new data know. The data is as old as that of the first of them.
     *
     * @param ownSince since when this member took its data for new before it asked
     */
    void membersAnswered(Instant ownSince, List<ReplacementState> others) throws IOException {
        replacementFile.update(own -> others.stream().reduce(own, ReplacementState::merge));
        replacementState()
                .map(ReplacementState::since)
                .filter(ownSince::isAfter)
                .ifPresent(earlier ->
                        change(now -> now.withLineage(now.lineage().merge(Lineage.from(earlier)))
                                // A later time makes up for a clock that is behind.
                                .withLastOlder(now.lastOlder().isBefore(ownSince) ? Instant.EPOCH : now.lastOlder())));
    }

    /** Takes over the lineage of a cluster whose data is not new. */
    void joined(Lineage ofCluster) throws IOException {
        merged(ofCluster);
        replacementFile.end();
    }

    void merged(Lineage ofCluster) {
        changeLineage(lineage -> lineage.merge(ofCluster));
    }

    void olderMembersFound(Set<NodeAddress> members) {
        change(now -> now.withNewMember(now.newMember().map(self -> self.withOlder(members))));
    }

    /** Remembers the last backup at a location that can be from before this member's start. */
    void lastBackupFound(Location location, long sequence) {
        change(now -> now.withNewMember(now.newMember()
                .map(self -> self.withLastBackup(location, sequence))
                .filter(self -> !locations.stream().allMatch(self::hasCompared))));
    }

    void shardsWritten() {
        if (state.newMember().filter(self -> !self.hasWritten()).isPresent()) {
            change(now -> now.withNewMember(now.newMember().map(NewMember::withWritten)));
        }
    }

    /** Notes that a new member has decided about all its shards at a location. After the last location, it is no longer new. */
    void shardsCompared(Location location) {
        lastBackupFound(location, 0);
    }

    /** Raises the notice for tables with lost shards, except those that any member has reported since this one started. */
    void shardsLost(Set<TableName> tables) {
        change(now -> {
            Instant since = now.newMember().map(NewMember::since).orElse(Instant.MIN);
            Set<TableName> more = new HashSet<>(tables);
            now.lineage().shardLosses().stream()
                    .filter(loss -> !loss.time().isBefore(since))
                    .forEach(loss -> more.removeAll(loss.tables()));
            return more.isEmpty()
                    ? now
                    : now.withLineage(now.lineage().withLosses(List.of(ShardLoss.of(clock.instant(), more))));
        });
    }

    void lossHeld(ShardLoss loss, Location location, long sequence) {
        changeLineage(lineage -> lineage.withLosses(List.of(loss.withHold(location, sequence))));
    }

    void lostTablesRestored(Set<TableName> tables) {
        changeLineage(lineage -> lineage.withOpenLosses(loss -> loss.withRestored(tables)));
    }

    /** Notes that the holds of some losses at a location have recorded the restore. */
    void lossesClosed(List<ShardLoss> losses, Location location) {
        changeLineage(lineage -> lineage.withLosses(
                losses.stream().map(loss -> loss.withClosed(location)).toList()));
    }

    /** Stores the lineage, unless that is done. */
    synchronized void save() throws IOException {
        lineageFile.write(state);
    }

    private void changeLineage(UnaryOperator<Lineage> change) {
        change(now -> now.withLineage(change.apply(now.lineage())));
    }

    private synchronized void change(UnaryOperator<LineageState> change) {
        state = change.apply(state);
        try {
            save();
        } catch (IOException e) {
            // The check of the state directory tells operators.
            LOG.debug("{} cannot be written now", lineageFile.path(), e);
        }
    }
}
