package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One table of a restore.
 *
 * @param source the name of the table in the backup
 * @param target the name of the table after the restore
 * @param state of the table, the same for all members
 * @param error why the table failed, or is skipped for another reason than that it existed at the request; for people
 * @param shards the ids of all shards
 * @param bytes the length of all shards after unpacking
 * @param wasMissing whether a member has lacked the table while it could not serve
 * @param isCopy whether the table gets a new name that no table had at the request, so that it changes no live data
 * @param members the progress of each member that has started
 */
public record PlannedTable(
        TableName source,
        TableName target,
        TableState state,
        Optional<String> error,
        Set<Integer> shards,
        long bytes,
        boolean wasMissing,
        boolean isCopy,
        SortedMap<NodeAddress, MemberProgress> members) {

    private static final String NOWHERE = "No member of the cluster has put the table in place.";
    private static final String WITHDRAWN =
            "The restore was ended before any member had put the table in place, so the table is unchanged.";
    private static final String SUPERSEDED = "A later restore has replaced the table before all members had it.";

    public PlannedTable {
        shards = Set.copyOf(shards);
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }

    static PlannedTable of(TableName source, TableName target, TableState state, Set<Integer> shards, long bytes) {
        return new PlannedTable(source, target, state, Optional.empty(), shards, bytes, false, false, new TreeMap<>());
    }

    /** Returns a copy in another state. A settled table (live, failed or skipped) stays as it is. */
    public PlannedTable withState(TableState next) {
        return state.isSettled()
                ? this
                : new PlannedTable(source, target, next, error, shards, bytes, wasMissing, isCopy, members);
    }

    PlannedTable markedMissing() {
        return new PlannedTable(source, target, state, error, shards, bytes, true, isCopy, members);
    }

    PlannedTable asCopy() {
        return new PlannedTable(source, target, state, error, shards, bytes, wasMissing, true, members);
    }

    PlannedTable skipped(String reason) {
        return endedAs(TableState.SKIPPED, reason);
    }

    /** Returns a copy that has failed. A settled table stays as it is. */
    PlannedTable failed(String reason) {
        return abandoned(TableState.FAILED, reason);
    }

    /** Returns a copy that has ended without being restored. A settled table stays as it is. */
    PlannedTable abandoned(TableState end, String reason) {
        return state.isSettled() ? this : endedAs(end, reason);
    }

    /** Returns a copy with shards that a member has staged. No member can join once the table is live. */
    PlannedTable withStaged(NodeAddress member, Set<Integer> local) {
        return state.isSettled() ? this : with(member, new MemberProgress(local, false, false));
    }

    /** Returns a copy without shards that a member had staged and has lost. */
    PlannedTable withoutShards(NodeAddress member, Set<Integer> lost) {
        Set<Integer> remaining = new HashSet<>(progress(member).staged());
        remaining.removeAll(lost);
        return withStaged(member, remaining);
    }

    /** Returns a copy that one member has put in place. Members that have given up must then follow, unless the table is withdrawn. */
    PlannedTable withSwapped(NodeAddress member) {
        if (!members.containsKey(member) || (state != TableState.LIVE && state != TableState.WITHDRAWN)) {
            return this;
        }
        PlannedTable resumed = this;
        for (NodeAddress other : pendingSwaps()) {
            resumed = resumed.withGaveUp(other, false);
        }
        return resumed.with(member, new MemberProgress(progress(member).staged(), true, false));
    }

    /** Returns a copy with a member's promise not to call {@code commit}, or without it. Changes nothing once a member has the table. */
    PlannedTable withGaveUp(NodeAddress member, boolean gaveUp) {
        return hasPendingSwap(member) && !isSwappedAnywhere()
                ? with(member, new MemberProgress(progress(member).staged(), false, gaveUp))
                : this;
    }

    /**
     * Returns a withdrawn copy if all members have given up, and otherwise this table.
     *
     * @param isMember tells whether a node still belongs to the cluster; others are not waited for
     */
    public PlannedTable withdrawnIfGivenUp(Predicate<NodeAddress> isMember) {
        List<NodeAddress> awaited = pendingSwaps().stream().filter(isMember).toList();
        return !awaited.isEmpty()
                        && awaited.stream().allMatch(member -> progress(member).gaveUp())
                ? endedAs(TableState.WITHDRAWN, WITHDRAWN)
                : this;
    }

    /** Returns a copy of a withdrawn table that does not list these members as having put it in place. */
    public PlannedTable withoutLateSwaps(Predicate<NodeAddress> forgotten) {
        PlannedTable rest = this;
        for (NodeAddress member : lateSwaps().stream().filter(forgotten).toList()) {
            rest = rest.with(member, new MemberProgress(progress(member).staged(), false, true));
        }
        return rest;
    }

    /** Returns a copy that binds no member any more. A table that all members have put in place stays as it is. */
    PlannedTable superseded() {
        return mayBeSuperseded() ? endedAs(TableState.SUPERSEDED, SUPERSEDED) : this;
    }

    /** Tells whether members must still put the table in place, or watch that it does not appear. */
    public boolean mayBeSuperseded() {
        return state == TableState.WITHDRAWN || !pendingSwaps().isEmpty();
    }

    private PlannedTable endedAs(TableState end, String reason) {
        return new PlannedTable(source, target, end, Optional.of(reason), shards, bytes, wasMissing, isCopy, members);
    }

    private PlannedTable with(NodeAddress member, MemberProgress progress) {
        SortedMap<NodeAddress, MemberProgress> more = new TreeMap<>(members);
        more.put(member, progress);
        return new PlannedTable(source, target, state, error, shards, bytes, wasMissing, isCopy, more);
    }

    /** Tells whether the restore has given the table up, so that members may have staged files to remove. */
    public boolean isAbandoned() {
        return state == TableState.FAILED || (state == TableState.SKIPPED && error.isPresent());
    }

    /** Tells whether one member has staged all shards. */
    boolean isStagedBy(NodeAddress member) {
        return progress(member).staged().containsAll(shards);
    }

    public MemberProgress progress(NodeAddress member) {
        return members.getOrDefault(member, new MemberProgress(Set.of(), false, false));
    }

    /** Tells whether a member has staged shards that it has not put in place. */
    public boolean hasPendingSwap(NodeAddress member) {
        return state == TableState.LIVE
                && !progress(member).staged().isEmpty()
                && !progress(member).swapped();
    }

    /** Returns the members that have staged shards that they have not put in place, sorted. */
    public List<NodeAddress> pendingSwaps() {
        return members.keySet().stream().filter(this::hasPendingSwap).toList();
    }

    /** Returns the members that have put the table in place although it is withdrawn, sorted. */
    public List<NodeAddress> lateSwaps() {
        return members.keySet().stream()
                .filter(member ->
                        state == TableState.WITHDRAWN && progress(member).swapped())
                .toList();
    }

    /** Returns the members whose data is not what the cluster has decided on, sorted. */
    public List<NodeAddress> membersBehind() {
        return state == TableState.WITHDRAWN ? lateSwaps() : pendingSwaps();
    }

    /** Tells whether a member has recorded that it has put the table in place. */
    public boolean isSwappedAnywhere() {
        return members.values().stream().anyMatch(MemberProgress::swapped);
    }

    /** Tells whether a member may have the data of the backup. */
    public boolean mayBeInPlace() {
        return state == TableState.LIVE || isSwappedAnywhere();
    }

    /** Returns the current or expected outcome. A live table counts as failed until a member has put it in place. */
    public TableRestoreOutcome outcome() {
        return switch (state) {
            case STAGING, STAGED, FAILED, SKIPPED -> new TableRestoreOutcome(target, state, error);
            case WITHDRAWN, SUPERSEDED -> new TableRestoreOutcome(target, TableState.FAILED, error);
            case LIVE ->
                isSwappedAnywhere()
                        ? new TableRestoreOutcome(target, state, error)
                        : new TableRestoreOutcome(target, TableState.FAILED, Optional.of(NOWHERE));
        };
    }

    /**
     * Tells whether no member has work to do.
     *
     * @param isMember tells whether a node still belongs to the cluster; others are not waited for
     */
    public boolean isDone(Predicate<NodeAddress> isMember) {
        return state.isSettled() && membersBehind().stream().noneMatch(isMember);
    }

    /**
     * The progress of one member with one table of a restore.
     *
     * @param staged the ids of the shards that are complete and verified
     * @param swapped whether the member has put them in place
     * @param gaveUp whether the member has its old table, runs no {@code commit}, and calls none while the plan says so
     */
    public record MemberProgress(Set<Integer> staged, boolean swapped, boolean gaveUp) {

        public MemberProgress {
            staged = Set.copyOf(staged);
        }
    }
}
