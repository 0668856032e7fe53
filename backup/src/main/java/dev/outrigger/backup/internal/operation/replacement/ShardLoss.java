package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All replicas of some shards were lost, while the rest of the cluster has survived. Part of the {@link Lineage}. Its sets only grow, so the members
 * can merge their copies in any order. Immutable.
 *
 * @param time when a member noticed the loss. It also identifies the loss
 * @param tables the tables of these shards
 * @param restored those that were restored since, from a backup that was made without a notice
 * @param holds for each location, the sequence number of the hold on the backups from before the loss; 0 if it needs none
 * @param closed the locations whose hold has recorded the restore
 */
record ShardLoss(
        Instant time,
        Set<TableName> tables,
        Set<TableName> restored,
        boolean isDismissed,
        Map<Location, Long> holds,
        Set<Location> closed) {

    /** How many losses are remembered after their end, so that a member which was down cannot bring their notice back. */
    private static final int MAX_ENDED = 20;

    ShardLoss {
        time = time.truncatedTo(ChronoUnit.MILLIS); // As it is stored, so that the copies of the members are equal.
        tables = Set.copyOf(tables);
        restored = Set.copyOf(restored);
        holds = Map.copyOf(holds);
        closed = Set.copyOf(closed);
    }

    static ShardLoss of(Instant time, Set<TableName> tables) {
        return new ShardLoss(time, tables, Set.of(), false, Map.of(), Set.of());
    }

    /** Returns the tables that the notice names. */
    Set<TableName> missing() {
        return tables.stream()
                .filter(table -> !isDismissed && !restored.contains(table))
                .collect(Collectors.toUnmodifiableSet());
    }

    boolean isOpen() {
        return !isDismissed && !restored.containsAll(tables);
    }

    boolean lacksHold(Location location) {
        return isOpen() && !holds.containsKey(location);
    }

    Optional<Long> hold(Location location) {
        return Optional.ofNullable(holds.get(location)).filter(sequence -> sequence > 0);
    }

    /** Returns the hold that has yet to record the restore. A dismissal releases all holds instead. */
    Optional<Long> holdToClose(Location location) {
        return hold(location).filter(any -> !isOpen() && !isDismissed && !closed.contains(location));
    }

    ShardLoss withRestored(Set<TableName> back) {
        Set<TableName> lost = tables.stream().filter(back::contains).collect(Collectors.toSet());
        return new ShardLoss(time, tables, union(restored, lost), isDismissed, holds, closed);
    }

    ShardLoss dismissed() {
        return new ShardLoss(time, tables, restored, true, holds, closed);
    }

    ShardLoss withHold(Location location, long sequence) {
        return merge(new ShardLoss(time, tables, restored, isDismissed, Map.of(location, sequence), closed));
    }

    ShardLoss withClosed(Location location) {
        return new ShardLoss(time, tables, restored, isDismissed, holds, union(closed, Set.of(location)));
    }

    /** Returns the losses of two members, the oldest first. */
    static List<ShardLoss> merge(List<ShardLoss> some, List<ShardLoss> others) {
        Map<Instant, ShardLoss> all = new TreeMap<>();
        Stream.concat(some.stream(), others.stream()).forEach(loss -> all.merge(loss.time, loss, ShardLoss::merge));
        List<ShardLoss> ended =
                all.values().stream().filter(loss -> !loss.isOpen()).toList();
        ended.subList(0, Math.max(0, ended.size() - MAX_ENDED)).forEach(loss -> all.remove(loss.time));
        return List.copyOf(all.values());
    }

    private ShardLoss merge(ShardLoss other) {
        Map<Location, Long> allHolds = new HashMap<>(holds);
        other.holds.forEach((location, sequence) -> allHolds.merge(location, sequence, Math::min));
        return new ShardLoss(
                time,
                union(tables, other.tables),
                union(restored, other.restored),
                isDismissed || other.isDismissed,
                allHolds,
                union(closed, other.closed));
    }

    private static <T> Set<T> union(Set<T> some, Set<T> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
    }

    void write(JsonWriter json) {
        json.field("time", time)
                .strings("tables", JsonSets.sorted(tables))
                .strings("restored", JsonSets.sorted(restored))
                .field("dismissed", isDismissed)
                .strings("closed", JsonSets.sorted(closed));
        JsonSets.writeSequences(json, "holds", holds);
    }

    static ShardLoss read(JsonObject json) {
        return new ShardLoss(
                Instant.parse(json.string("time")),
                JsonSets.parse(json, "tables", TableName::new),
                JsonSets.parse(json, "restored", TableName::new),
                json.optionalBoolean("dismissed").orElse(false),
                JsonSets.parseSequences(json, "holds"),
                JsonSets.parse(json, "closed", Location::parse));
    }
}
