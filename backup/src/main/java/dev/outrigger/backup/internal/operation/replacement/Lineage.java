package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The backups that the present data of a node has made or adopted, at all locations. Immutable.
 *
 * <p>It is a version vector: for each process, it has the highest {@linkplain LineageStamp#number number} that belongs to the data. So it does not
 * grow with each backup, a deletion need not change it, and the members of a cluster can merge theirs in any order.
 *
 * @param unstampedFrom backups without a stamp belong to the data if they are not older than this
 * @param shardLosses the oldest first
 */
record Lineage(
        Map<String, Numbers> processes, Instant unstampedFrom, RestoreTimes restoreTimes, List<ShardLoss> shardLosses) {

    /** Above this number, processes with no backup seen for {@link #MIN_MEMORY} are forgotten. At worst, that raises a needless notice. */
    static final int MAX_PROCESSES = 1_000;

    static final Duration MIN_MEMORY = Duration.ofDays(30);

    Lineage {
        processes = Map.copyOf(processes);
        shardLosses = List.copyOf(shardLosses);
    }

    /**
     * The highest stamp numbers of one process; 0 for none.
     *
     * @param settled of the backups that a restore has adopted, or that were made before the last notice ended
     * @param seenOn the last day on which one of its backups was known to exist
     */
    record Numbers(long made, long settled, long dismissed, Instant seenOn) {

        private static final Numbers NONE = new Numbers(0, 0, 0, Instant.EPOCH);

        Numbers {
            seenOn = seenOn.truncatedTo(ChronoUnit.DAYS);
        }

        private Numbers merge(Numbers other) {
            return new Numbers(
                    Math.max(made, other.made),
                    Math.max(settled, other.settled),
                    Math.max(dismissed, other.dismissed),
                    Collections.max(List.of(seenOn, other.seenOn)));
        }
    }

    /** Returns the lineage of data that has no backup with a stamp. */
    static Lineage from(Instant unstampedFrom) {
        return new Lineage(Map.of(), unstampedFrom, RestoreTimes.NONE, List.of());
    }

    private Lineage withProcesses(Map<String, Numbers> more) {
        return merge(new Lineage(more, unstampedFrom, RestoreTimes.NONE, List.of()));
    }

    Standing standing(Optional<LineageStamp> stamped, Instant time, boolean hasNotice) {
        Standing earlier = hasNotice ? Standing.FROZEN : Standing.OWN;
        if (stamped.isEmpty()) {
            return time.isBefore(unstampedFrom) ? Standing.FOREIGN : earlier;
        }
        LineageStamp stamp = stamped.get();
        Numbers known = processes.getOrDefault(stamp.process(), Numbers.NONE);
        if (stamp.number() <= known.settled()) {
            return earlier;
        }
        if (stamp.number() <= known.made()) {
            return stamp.doubt() == Doubt.NONE ? earlier : Standing.OWN;
        }
        if (stamp.number() <= known.dismissed()) {
            return hasNotice ? Standing.FROZEN : Standing.DISMISSED;
        }
        return Standing.FOREIGN;
    }

    /** Tells whether the data has made a backup itself, and not only adopted it. */
    boolean hasMade(LineageStamp stamp) {
        return stamp.number() < next(stamp.process());
    }

    /** Returns the losses of shards that the replacement notice names. */
    List<ShardLoss> openLosses() {
        return shardLosses.stream().filter(ShardLoss::isOpen).toList();
    }

    /** Tells whether a backup is an interim one only for the loss of other tables, so that its copy of this table is real. */
    boolean precedesLossOf(TableName table, Location location, BackupEntry backup) {
        if (backup.stamp().filter(this::hasMade).isEmpty()) {
            return false; // A copy under the same writer has losses of its own.
        }
        long sequence = backup.sequence();
        Map<Boolean, List<ShardLoss>> ofTable = shardLosses.stream()
                .filter(loss -> !loss.isDismissed())
                .collect(Collectors.partitioningBy(loss -> loss.tables().contains(table)));
        return ofTable.getOrDefault(true, List.of()).stream()
                        .allMatch(loss -> sequence <= loss.lastBefore(location).orElse(0L))
                && ofTable.getOrDefault(false, List.of()).stream()
                        .anyMatch(loss -> sequence > loss.lastBefore(location).orElse(Long.MAX_VALUE));
    }

    /** Marks the stamp of a backup as one that may have empty shards, while the notice names a loss. */
    LineageStamp markIfShardsLost(LineageStamp stamp, Location location) {
        List<ShardLoss> open = openLosses();
        return open.isEmpty()
                ? stamp
                : stamp.afterLoss(open.stream()
                        .flatMap(loss -> loss.lastBefore(location).stream())
                        .max(Long::compare));
    }

    /** Adds losses, or what has become known of them. */
    Lineage withLosses(List<ShardLoss> losses) {
        return merge(new Lineage(Map.of(), unstampedFrom, RestoreTimes.NONE, losses));
    }

    Lineage withRestoreTimes(RestoreTimes more) {
        return merge(new Lineage(Map.of(), unstampedFrom, more, List.of()));
    }

    /** Changes the losses that the notice names. */
    Lineage withOpenLosses(UnaryOperator<ShardLoss> change) {
        return withLosses(openLosses().stream().map(change).toList());
    }

    /** Returns the number for the next stamp of a process. */
    long next(String process) {
        return processes.getOrDefault(process, Numbers.NONE).made() + 1;
    }

    Lineage withMade(LineageStamp stamp, Instant now) {
        Instant latest = Collections.max(List.of(now, lastSeen(processes))); // The clock may have been set back.
        return withProcesses(Map.of(stamp.process(), new Numbers(stamp.number(), 0, 0, latest)));
    }

    Lineage withAdopted(List<BackupEntry> backups, boolean byRestore, Instant now) {
        Map<String, Numbers> adopted = new HashMap<>();
        processes.forEach((process, known) -> adopted.put(process, new Numbers(0, known.made(), 0, known.seenOn())));
        Instant latest = Collections.max(List.of(now, lastSeen(processes)));
        for (BackupEntry backup : backups) {
            backup.stamp()
                    .ifPresent(stamp -> adopted.merge(
                            stamp.process(),
                            new Numbers(0, byRestore ? stamp.number() : 0, stamp.number(), latest),
                            Numbers::merge));
        }
        Instant oldest = backups.stream()
                .filter(backup -> backup.stamp().isEmpty())
                .map(BackupEntry::time)
                .min(Comparator.naturalOrder())
                .orElse(unstampedFrom);
        RestoreTimes restores = backups.stream()
                .map(BackupEntry::time)
                .max(Comparator.naturalOrder())
                .filter(any -> byRestore)
                .map(restoreTimes::following)
                .orElse(restoreTimes);
        return merge(new Lineage(adopted, oldest, restores, List.of()));
    }

    /** Keeps the processes of some backups from being forgotten. */
    Lineage withSeen(List<BackupEntry> backups, Instant now) {
        Map<String, Numbers> seen = new HashMap<>();
        backups.stream()
                .flatMap(backup -> backup.stamp().stream())
                .filter(stamp -> processes.containsKey(stamp.process()))
                .forEach(stamp -> seen.put(stamp.process(), new Numbers(0, 0, 0, now)));
        return withProcesses(seen);
    }

    Lineage merge(Lineage other) {
        Map<String, Numbers> all = new TreeMap<>(processes);
        other.processes.forEach((process, numbers) -> all.merge(process, numbers, Numbers::merge));
        Instant recent = lastSeen(all).minus(MIN_MEMORY);
        List<String> forgotten = all.entrySet().stream()
                .filter(process -> process.getValue().seenOn().isBefore(recent))
                .sorted(Comparator.comparing(process -> process.getValue().seenOn()))
                .limit(Math.max(0, all.size() - MAX_PROCESSES))
                .map(Map.Entry::getKey)
                .toList();
        forgotten.forEach(all::remove);
        return new Lineage(
                all,
                Collections.min(List.of(unstampedFrom, other.unstampedFrom)),
                restoreTimes.merge(other.restoreTimes),
                ShardLoss.merge(shardLosses, other.shardLosses));
    }

    private static Instant lastSeen(Map<String, Numbers> processes) {
        return processes.values().stream()
                .map(Numbers::seenOn)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    void write(JsonWriter json) {
        json.field("unstamped_from", unstampedFrom)
                .objects(
                        "processes",
                        List.copyOf(new TreeMap<>(processes).entrySet()),
                        (fields, process) -> fields.field("id", process.getKey())
                                .field("made", process.getValue().made())
                                .field("settled", process.getValue().settled())
                                .field("dismissed", process.getValue().dismissed())
                                .field("seen_on", process.getValue().seenOn()));

        restoreTimes.write(json);
        if (!shardLosses.isEmpty()) {
            json.objects("shard_losses", shardLosses, (fields, loss) -> loss.write(fields));
        }
    }

    static Lineage read(JsonObject json) {
        Map<String, Numbers> processes = new HashMap<>();
        for (JsonObject process : json.objects("processes")) {
            processes.put(
                    process.string("id"),
                    new Numbers(
                            process.longValue("made"),
                            process.longValue("settled"),
                            process.longValue("dismissed"),
                            Instant.parse(process.string("seen_on"))));
        }
        return new Lineage(
                processes,
                Instant.parse(json.string("unstamped_from")),
                RestoreTimes.read(json),
                json.optionalObjects("shard_losses").orElse(List.of()).stream()
                        .map(ShardLoss::read)
                        .toList());
    }
}
