package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.ShardNameCheck;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The shards of one member, without their states. Immutable.
 *
 * @param total the number of shards in the whole system
 * @param open the shards that are open on the member
 * @param impaired those of them that are not healthy, or have no leader
 * @param unavailable those of them that serve no requests
 * @param names the names of the first open and the first impaired shards, by id, as far as they have names
 */
public record ShardSummary(
        int total, ShardIdSet open, ShardIdSet impaired, ShardIdSet unavailable, SortedMap<Integer, String> names) {

    /** How many ids of a set are shown, and how many have their name in a summary. */
    public static final int SHOWN = 100;

    /** Enough for every second one of 65,536 ids. */
    private static final int MAX_IDS_LENGTH = 192 * 1024;

    static final JsonSchema SCHEMA = JsonSchema.object()
            .field("total", JsonSchema.integer(), "The number of shards of all members.")
            .field("open", JsonSchema.string(), "The ids of the shards that are open on this member.")
            .field("impaired", JsonSchema.string(), "The ids of those that are not healthy or have no leader.")
            .field("unavailable", JsonSchema.string(), "The ids of those that serve no requests.")
            .field("names", JsonSchema.mapOf(JsonSchema.string()), "The names of the first shards by id.")
            .named("ShardSummary");

    public ShardSummary {
        names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
    }

    /** Tells whether the ids are few enough to be sent every two seconds. */
    boolean isShort() {
        return Stream.of(open, impaired, unavailable)
                .allMatch(ids -> ids.toString().length() <= MAX_IDS_LENGTH);
    }

    /** Returns the shards that serve requests on the member. */
    ShardIdSet available() {
        return open.minus(unavailable);
    }

    void write(JsonWriter json) {
        json.field("total", total)
                .field("open", open.toString())
                .field("impaired", impaired.toString())
                .field("unavailable", unavailable.toString())
                .anyField("names", names);
    }

    /**
     * Reads the object that {@link #write} wrote.
     *
     * @throws IllegalArgumentException if a field is missing or not usable
     */
    static ShardSummary read(JsonObject json) {
        return new ShardSummary(
                Math.toIntExact(json.longValue("total")),
                ShardIdSet.parse(json.string("open")),
                ShardIdSet.parse(json.string("impaired")),
                ShardIdSet.parse(json.string("unavailable")),
                readNames(json.object("names")));
    }

    private static SortedMap<Integer, String> readNames(JsonObject json) {
        SortedMap<Integer, String> names = new TreeMap<>();
        json.names().stream().limit(2 * SHOWN).forEach(id -> {
            String name = ShardNameCheck.validOrNone(json.string(id));
            if (!name.isEmpty()) {
                names.put(Integer.valueOf(id), name);
            }
        });
        return names;
    }
}
