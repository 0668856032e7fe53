package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The counters in the result of a backup. Each is summed over shards, tables and members, and its field in JSON has its name in lower case.
 * To add one, add a constant here and call {@code listener.count} in {@link ShardBackup}.
 *
 * <p>A counter measures work, not the content of the backup: a shard that is written twice counts twice. It lacks the work before a
 * restart, that of a member's failed job, and that of members whose release does not know the counter.
 */
public enum BackupStatistic {
    /** The bytes that were read from the host's files. */
    READ_BYTES;

    /** Returns a new map in which every counter is zero. Many threads may add to it. */
    public static Map<BackupStatistic, Long> zeros() {
        return Stream.of(values()).collect(Collectors.toConcurrentMap(statistic -> statistic, statistic -> 0L));
    }

    /** Returns a new map with the counters that a result has. */
    public static Map<BackupStatistic, Long> read(JsonObject json) {
        Map<BackupStatistic, Long> counts = new EnumMap<>(BackupStatistic.class);
        for (BackupStatistic statistic : values()) {
            json.optionalLong(statistic.field()).ifPresent(count -> counts.put(statistic, count));
        }
        return counts;
    }

    /** Writes the counters that the map has, in the order of the constants. */
    public static void write(JsonWriter json, Map<BackupStatistic, Long> counts) {
        new TreeMap<>(counts).forEach((statistic, count) -> json.field(statistic.field(), count.longValue()));
    }

    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Describes the field for OpenAPI. */
    public String description() {
        return switch (this) {
            case READ_BYTES -> "How much an incremental backup has read from the host's files.";
        };
    }
}
