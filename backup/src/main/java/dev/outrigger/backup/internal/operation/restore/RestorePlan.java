package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.text.Excerpt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plan of a restore with the progress of each member. This is the whole persistent state of a restore. In a cluster, all members read
 * and change the same document. A single node is the only member.
 *
 * @param location of the backup, in canonical form
 * @param token of the backup's writer; another backup with the same id has another token
 * @param mode what happens to existing tables
 * @param coordinator the member that received the request, and reports the outcome
 * @param phase of the plan as a whole
 * @param tables in the requested order
 * @param obstacles why members cannot do their part at the moment, for people
 * @param heartbeats grows while members download, so that the others see progress within a large shard
 * @param predecessors the canceled restores from which this one takes tables over
 */
public record RestorePlan(
        RestoreId restore,
        BackupId backup,
        String location,
        String token,
        RestoreMode mode,
        NodeAddress coordinator,
        Phase phase,
        List<PlannedTable> tables,
        Map<NodeAddress, String> obstacles,
        long heartbeats,
        Set<RestoreId> predecessors) {

    /** The prefix of all entries of the plan store that are not plans. It is part of their stored names. */
    public static final String NO_PLAN_PREFIX = "clock-";

    /** The size limit of a stored plan. */
    public static final int MAX_BYTES = 16 * 1024 * 1024;

    private static final int MAX_REASONS_CHARS = 50_000;
    private static final int MIN_REASON_CHARS = 80;

    /** The only member of a plan that a single node runs. */
    static final NodeAddress SINGLE_NODE = new NodeAddress("this-node");

    public RestorePlan {
        tables = PlannedTables.of(tables);
        obstacles = Map.copyOf(obstacles);
        predecessors = Set.copyOf(predecessors);
    }

    /** A plan only moves forward through these phases. Most plans are removed while they are active. */
    public enum Phase {
        /** Members must not run it yet, because conflicts with other restores are still being checked. */
        DRAFT,
        ACTIVE,
        /** Its job has ended while a live table was not in place on all members. They may give up, and a later restore may supersede it. */
        CANCELED,
        /** It was canceled and is done. It only keeps its withdrawn tables, so that a member notices if one appears all the same. */
        RETIRED
    }

    /** Tells whether a document in the plan store is the plan of a restore. */
    public static boolean isPlan(RestoreId name) {
        return !name.value().startsWith(NO_PLAN_PREFIX);
    }

    /** Tells whether existing tables may be replaced. */
    public boolean replaces() {
        return mode == RestoreMode.OVERWRITE;
    }

    public boolean isDraft() {
        return phase == Phase.DRAFT;
    }

    /** Tells whether the plan is canceled or retired. */
    public boolean isCanceled() {
        return phase == Phase.CANCELED || isRetired();
    }

    public boolean isRetired() {
        return phase == Phase.RETIRED;
    }

    /** Tells whether members and backups must heed the plan: it is no draft, and if it is retired, a member has switched late. */
    public boolean isInForce() {
        return !isDraft() && !(isRetired() && isDone(any -> true));
    }

    /** Tells whether the members may give up on a table of this plan, instead of putting it in place. */
    public boolean mayWithdraw(PlannedTable table) {
        return isCanceled() && table.state() == TableState.LIVE && !table.isSwappedAnywhere();
    }

    /** Returns the tables of the given plans that are to supersede a table of this plan, or may have done so. */
    public Stream<PlannedTable> successors(TableName target, List<RestorePlan> all) {
        return all.stream()
                .filter(other -> other.predecessors.contains(restore))
                .flatMap(other -> other.table(target).stream())
                .filter(table ->
                        table.state() == TableState.LIVE || !table.state().isSettled());
    }

    /**
     * Tells whether a member must not put a table of this plan in place, because a successor is live or may go live at any moment. That
     * is so once the member has recorded shards for it.
     */
    public boolean isSuspended(TableName target, NodeAddress member, List<RestorePlan> all) {
        return successors(target, all)
                .anyMatch(table -> table.state() == TableState.LIVE
                        || !table.progress(member).staged().isEmpty());
    }

    /** Tells whether a single node runs the plan. */
    public boolean isLocal() {
        return coordinator.equals(SINGLE_NODE);
    }

    /** Returns a copy that no member runs yet. */
    public RestorePlan draftedBy(NodeAddress member) {
        return new RestorePlan(
                restore, backup, location, token, mode, member, Phase.DRAFT, tables, Map.of(), 0, Set.of());
    }

    /** Returns a copy that members run, and that supersedes some canceled restores. */
    public RestorePlan activated(Set<RestoreId> superseded) {
        return new RestorePlan(
                restore, backup, location, token, mode, coordinator, Phase.ACTIVE, tables, Map.of(), 0, superseded);
    }

    /** Returns a copy in which all tables that are not settled have failed, and the members may give up on the live ones. */
    RestorePlan canceled(String reason) {
        RestorePlan aborted = aborted(reason);
        return phase == Phase.ACTIVE && !aborted.isDone(any -> true)
                ? aborted.with(Phase.CANCELED, aborted.tables)
                : aborted;
    }

    /** Returns what remains of a plan that is done; without tables if nothing does. */
    RestorePlan retired() {
        return with(
                Phase.RETIRED,
                tables.stream()
                        .filter(table -> table.state() == TableState.WITHDRAWN)
                        .toList());
    }

    /** Returns a copy with another coordinator. */
    public RestorePlan coordinatedBy(NodeAddress member) {
        return new RestorePlan(
                restore, backup, location, token, mode, member, phase, tables, obstacles, heartbeats, predecessors);
    }

    /** Returns why a member cannot do its part at the moment; empty if it has reported nothing. */
    public Optional<String> obstacle(NodeAddress member) {
        return Optional.ofNullable(obstacles.get(member));
    }

    /** Returns a copy in which the obstacle of a member is replaced or removed. */
    public RestorePlan withObstacle(NodeAddress member, Optional<String> obstacle) {
        Map<NodeAddress, String> changed = new TreeMap<>(obstacles);
        obstacle.ifPresentOrElse(reason -> changed.put(member, reason), () -> changed.remove(member));
        return new RestorePlan(
                restore, backup, location, token, mode, coordinator, phase, tables, changed, heartbeats, predecessors);
    }

    /** Returns a copy that shows that a member has downloaded more. */
    public RestorePlan withHeartbeat() {
        return new RestorePlan(
                restore,
                backup,
                location,
                token,
                mode,
                coordinator,
                phase,
                tables,
                obstacles,
                heartbeats + 1,
                predecessors);
    }

    /** Returns a copy in which one table is changed. */
    public RestorePlan with(TableName target, UnaryOperator<PlannedTable> step) {
        return withTables(table -> table.target().equals(target) ? step.apply(table) : table);
    }

    RestorePlan with(Set<TableName> targets, UnaryOperator<PlannedTable> step) {
        return withTables(table -> targets.contains(table.target()) ? step.apply(table) : table);
    }

    /** Returns a copy in which each table is changed. */
    public RestorePlan withTables(UnaryOperator<PlannedTable> step) {
        return with(phase, tables.stream().map(step).toList());
    }

    private RestorePlan with(Phase next, List<PlannedTable> changed) {
        return new RestorePlan(
                restore,
                backup,
                location,
                token,
                mode,
                coordinator,
                next,
                changed,
                obstacles,
                heartbeats,
                predecessors);
    }

    /** Returns a copy in which all tables that are not settled have failed. */
    RestorePlan aborted(String reason) {
        return aborted(any -> true, reason);
    }

    /** Returns a copy in which some tables have failed, unless they are settled. */
    public RestorePlan aborted(Predicate<TableName> fails, String reason) {
        // The reason is stored once for each table, and the plan store of a host may accept only 1 MiB.
        int most = Math.max(MIN_REASON_CHARS, MAX_REASONS_CHARS / Math.max(1, tables.size()));
        String bounded = Excerpt.of(reason, most);
        return withTables(table -> fails.test(table.target()) ? table.failed(bounded) : table);
    }

    /** Returns the tables that this restore will bring back under their own names. A table with the same name may exist. */
    public Set<TableName> pendingTables() {
        return tables.stream()
                .filter(table -> !table.state().isSettled() && table.source().equals(table.target()))
                .map(PlannedTable::target)
                .collect(Collectors.toSet());
    }

    /** Tells whether the restore has replaced a table, or has brought one back under its own name. */
    public boolean hasChangedLiveData() {
        return tables.stream().anyMatch(table -> table.state() == TableState.LIVE && !table.isCopy());
    }

    /** Returns a table by its name after the restore. */
    public Optional<PlannedTable> table(TableName target) {
        return PlannedTables.of(tables).find(target);
    }

    /** Tells whether every table is settled and no remaining member has work to do. */
    public boolean isDone(Predicate<NodeAddress> isMember) {
        return tables.stream().allMatch(table -> table.isDone(isMember));
    }

    /** Returns the current or expected outcome of each table. */
    public List<TableRestoreOutcome> outcome() {
        return tables.stream().map(PlannedTable::outcome).toList();
    }

    byte[] encode() {
        return RestorePlanCodec.encode(this);
    }

    /** @throws RuntimeException if the plan is malformed, or of a later version */
    static RestorePlan decode(byte[] document) {
        return RestorePlanCodec.decode(document);
    }
}
