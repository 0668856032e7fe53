package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.replacement.NewData.Fact;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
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
 *   at each location:  no notice ──► noticeRaised ──► dismissed, restoreCompleted ──► adopted ──► no notice
 *                                         └────────► noticeEnded ──────────────────────────────► no notice
 *
 *   in a cluster:  new member ──► shardsCompared at each location ──► older member
 *                      └──► shardsLost ──► lossLocated ──► lostTablesRestored, dismissed
 * </pre>
 *
 * <p>Only the transitions of this class change the {@link LineageFile}. While the state directory is full, a change holds for this process, and
 * {@link #save} fails. Safe for use by many threads; no query blocks, and each returns an immutable value.
 */
public final class LineageTracker implements BackupOwnership {

    private static final Log LOG = Log.of("outrigger.backup");

    private final LineageFile lineageFile;
    private final List<Location> locations;
    private final InstantSource clock;

    /** The locations that this process has not scanned yet. */
    private final Set<Location> unscanned = ConcurrentHashMap.newKeySet();

    /** Replaced only under the lock of this object. */
    private volatile LineageState state;

    private LineageTracker(LineageFile lineageFile, Set<Location> locations, InstantSource clock, LineageState state) {
        this.lineageFile = lineageFile;
        this.locations = List.copyOf(locations);
        this.unscanned.addAll(locations);
        this.clock = clock;
        this.state = state;
    }

    /** Continues from what earlier processes have stored, and forgets what concerns only locations that the node no longer has. */
    public static LineageTracker open(
            LineageFile file, LineageState stored, Set<Location> locations, InstantSource clock) {
        LineageTracker tracker = new LineageTracker(file, locations, clock, stored);
        tracker.change(now -> now.withoutNoticeCauses(location -> !locations.contains(location))
                .withoutAdoptions(adoption -> !locations.contains(adoption.location())));
        return tracker;
    }

    LineageState state() {
        return state;
    }

    /** Returns empty unless the data is new. */
    Optional<ReplacementState> replacementState() {
        return state.newData().map(NewData::state);
    }

    /** Returns empty unless the data is new. */
    Optional<NewData> newData() {
        return state.newData();
    }

    /** Returns the state of new data, unless the backup tool has brought the old data back. */
    Optional<ReplacementState> awaitingRestore() {
        return state.awaitingRestore().map(NewData::state);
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
        return (mayHaveOlder || !state.recordedRestores().isEmpty()) && isUnscanned(location);
    }

    /** Tells whether this process has yet to scan a location. */
    boolean isUnscanned(Location location) {
        return unscanned.contains(location);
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

    /**
     * Forgets all backups, since the data that has made them is gone.
     *
     * @param unfinished the jobs that must not continue, since their work so far is gone too
     */
    void emptied(Instant time, Set<String> unfinished) {
        LineageState anew = LineageState.ofNewData(time);
        change(now -> anew.withNewData(anew.newData().map(data -> data.with(Fact.EMPTIED, true)))
                .withTool(now.tool().withSuperseded(unfinished)));
    }

    /** Notes a fact of new data. */
    void note(Fact fact, boolean holds) {
        if (newData().filter(data -> data.has(fact) != holds).isPresent()) {
            changeNewData(data -> data.with(fact, holds));
        }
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
            changeNewData(data -> data.withLastOlder(backups.stream()
                    .map(BackupEntry::time)
                    .reduce(data.lastOlder(), BinaryOperator.maxBy(Comparator.naturalOrder()))));
        }
    }

    /** Notes that a location was scanned, so that its foreign backups have raised the notice. */
    void scanEnded(Location location, List<BackupEntry> backups) {
        unscanned.remove(location);
        change(now -> now.withReplacement(replacement -> replacement.withHeld(location))
                .withLineage(now.lineage().withSeen(backups, clock.instant())));
    }

    /** Notes what the whole list of a location has shown, which also has the backups of other writers. */
    void listed(Location location, boolean hasNoOlder) {
        change(now -> now.withReplacement(replacement -> replacement.withClear(
                location,
                hasNoOlder
                        && now.noticeCause(location).isEmpty()
                        && replacement.held().contains(location))));
    }

    /** Raises the notice for an older backup that the writer's index lacks, unless its location has a notice. */
    void unindexedBackupFound(Location location, BackupEntry backup) {
        NoticeCause cause =
                new NoticeCause(location, backup.id(), backup.time(), true, LostNodeTables.NONE, Optional.empty());
        change(now -> now.noticeCause(location).isPresent() ? now : now.withNoticeCause(cause));
    }

    void noticeRaised(NoticeCause cause) {
        change(now -> now.withNoticeCause(cause)
                .withReplacement(replacement -> replacement.withClear(cause.location(), false)));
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
        change(now -> now.withReplacement(ReplacementState::withBackup));
        save();
    }

    void restoredByTool(ToolRestoreState learned, List<RecordedRestore> restores) {
        change(now -> now.withToolRestores(learned, restores));
    }

    void changeTool(UnaryOperator<ToolRestoreState> change) {
        change(now -> now.withTool(change.apply(now.tool())));
    }

    /** Lets the other members learn which tables this one has restored. */
    void restoreAnnounced(ReplacementState.Restored restored) {
        change(now -> now.withReplacement(replacement -> replacement.withRestored(restored)));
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
    void restoreNotFound(RecordedRestore restore) {
        if (state.isPresumedRestored()) {
            dataRestored();
        }
        restoresJudged(each ->
                Optional.of(each.equals(restore) ? each.with(Optional.empty(), RecordedRestore.Status.OTHER) : each));
    }

    /** Notes that all tables of the lost node are back. The next scan of each location adopts its backups. */
    void restoreCompleted(List<PendingAdoption> adoptions) {
        change(now -> now.withAdoptions(adoptions));
    }

    /** Notes that restores have replaced the new data, with that of the lost node or with other data. */
    void dataRestored() {
        change(now -> now.withNewData(Optional.empty()));
    }

    /** Ends the notice. The next scan of each location adopts its backups up to a time. */
    void dismissed(Instant until) {
        List<PendingAdoption> adoptions = locations.stream()
                .map(location -> PendingAdoption.byDismissal(location, until))
                .toList();
        change(now -> now.withAdoptions(adoptions)
                .withRestores(List.of())
                .withNewData(Optional.empty())
                .withLineage(now.lineage().withOpenLosses(ShardLoss::dismissed)));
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
    void membersAnswered(Instant ownSince, List<ReplacementState> others) {
        change(before -> {
            LineageState now = before.withReplacement(own -> others.stream().reduce(own, ReplacementState::merge));
            return now.newData()
                    .filter(data -> ownSince.isAfter(data.state().since()))
                    // A later time makes up for a clock that is behind.
                    .map(data -> data.lastOlder().isBefore(ownSince) ? data.withLastOlder(Instant.EPOCH) : data)
                    .map(data -> now.withNewData(Optional.of(data))
                            .withLineage(now.lineage()
                                    .merge(Lineage.from(data.state().since()))))
                    .orElse(now);
        });
    }

    /** Takes over the lineage of a cluster whose data is not new. */
    void joined(Lineage ofCluster) {
        change(now -> now.withLineage(now.lineage().merge(ofCluster)).withNewData(Optional.empty()));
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

    void lossLocated(ShardLoss loss, Location location, long sequence) {
        changeLineage(lineage -> lineage.withLosses(List.of(loss.withLastBefore(location, sequence))));
    }

    void lostTablesRestored(Set<TableName> tables) {
        changeLineage(lineage -> lineage.withOpenLosses(loss -> loss.withRestored(tables)));
    }

    /** Stores the state, unless that is done. */
    synchronized void save() throws IOException {
        lineageFile.write(state);
    }

    private void changeNewData(UnaryOperator<NewData> change) {
        change(now -> now.withNewData(now.newData().map(change)));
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
            LOG.debug("{} cannot be written now", LineageFile.NAME, e);
        }
    }
}
