package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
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
 * @param lastBackups for each location, the sequence number of the last backup from before the loss; 0 if it has none
 */
record ShardLoss(
        Instant time,
        Set<TableName> tables,
        Set<TableName> restored,
        boolean isDismissed,
        Map<Location, Long> lastBackups) {

    /** How many losses are remembered after their end, so that a member which was down cannot bring their notice back. */
    private static final int MAX_ENDED = 20;

    ShardLoss {
        time = time.truncatedTo(ChronoUnit.MILLIS); // As it is stored, so that the copies of the members are equal.
        tables = Set.copyOf(tables);
        restored = Set.copyOf(restored);
        lastBackups = Map.copyOf(lastBackups);
    }

    static ShardLoss of(Instant time, Set<TableName> tables) {
        return new ShardLoss(time, tables, Set.of(), false, Map.of());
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

    /** Tells whether no member has looked yet for the last backup from before the loss. */
    boolean needsScan(Location location) {
        return isOpen() && !lastBackups.containsKey(location);
    }

    Optional<Long> lastBefore(Location location) {
        return Optional.ofNullable(lastBackups.get(location)).filter(sequence -> sequence > 0);
    }

    ShardLoss withRestored(Set<TableName> back) {
        Set<TableName> lost = tables.stream().filter(back::contains).collect(Collectors.toSet());
        return new ShardLoss(time, tables, union(restored, lost), isDismissed, lastBackups);
    }

    ShardLoss dismissed() {
        return new ShardLoss(time, tables, restored, true, lastBackups);
    }

    ShardLoss withLastBefore(Location location, long sequence) {
        return merge(new ShardLoss(time, tables, restored, isDismissed, Map.of(location, sequence)));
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
        Map<Location, Long> allLast = new HashMap<>(lastBackups);
        other.lastBackups.forEach((location, sequence) -> allLast.merge(location, sequence, Math::min));
        return new ShardLoss(
                time,
                union(tables, other.tables),
                union(restored, other.restored),
                isDismissed || other.isDismissed,
                allLast);
    }

    private static <T> Set<T> union(Set<T> some, Set<T> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
    }

    void write(JsonWriter json) {
        json.field("time", time)
                .strings("tables", JsonSets.sorted(tables))
                .strings("restored", JsonSets.sorted(restored))
                .field("dismissed", isDismissed);
        JsonSets.writeSequences(json, "holds", lastBackups);
    }

    static ShardLoss read(JsonObject json) {
        return new ShardLoss(
                Instant.parse(json.string("time")),
                JsonSets.parse(json, "tables", TableName::new),
                JsonSets.parse(json, "restored", TableName::new),
                json.optionalBoolean("dismissed").orElse(false),
                JsonSets.parseSequences(json, "holds"));
    }
}
