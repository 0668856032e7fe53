package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells which data a backup comes from, and what its node knew when it began the backup. A writer's name cannot tell that, since a copy
 * or a replacement of the node has the same name.
 *
 * @param process a random id of the process that has made the backup. No copy of a volume has it, since a copy starts its own process
 * @param number counts the attempts of that process to make a backup, from 1
 * @param seen the highest sequence number among the writer's backups that the location had; 0 if it had none, and the largest
 *     possible number if the node has not looked
 * @param ofAllTables whether all tables of the node were requested
 * @param doubt why the node had a replacement notice, if it had one
 * @param held whether a release before 0.8.0 had placed a hold for the notice at this location. Its dismissal has removed that hold
 * @param lastBeforeNotice the sequence number of the last backup from before the notice, if this location has one. This backup displaces none up to it
 * @param restoredAt the time of the latest restore that the data had when the backup began. It outlasts the node's state directory
 */
public record LineageStamp(
        String process,
        long number,
        long seen,
        boolean ofAllTables,
        Doubt doubt,
        boolean held,
        Optional<Long> lastBeforeNotice,
        Optional<Instant> restoredAt) {

    private static final Pattern PROCESS = Pattern.compile("[0-9a-f]{1,64}");

    /** Why the data of a node may not be the data that an operator wants back. */
    public enum Doubt {
        NONE,
        /** The node has new data, and its writer has older backups. */
        NEW_DATA,
        /** Other data has been backed up under the writer's name too, such as that of a copy. */
        OTHER_DATA;

        private String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Parses a label. One that only a later version knows counts as {@link #OTHER_DATA}, so that the doubt is not lost. */
        private static Doubt of(String label) {
            return Stream.of(values())
                    .filter(doubt -> doubt.label().equals(label))
                    .findFirst()
                    .orElse(OTHER_DATA);
        }
    }

    /** @throws IllegalArgumentException if the process or the number is malformed */
    public LineageStamp {
        if (!PROCESS.matcher(process).matches() || number < 1) {
            throw new IllegalArgumentException(
                    "stamp: malformed (expected: a hexadecimal process, and a number from 1)");
        }
    }

    /** Returns the stamp of a backup that may have empty shards, which were lost after the backup with a sequence number. */
    public LineageStamp afterLoss(Optional<Long> lastBefore) {
        Optional<Long> latest =
                Stream.concat(lastBeforeNotice.stream(), lastBefore.stream()).max(Long::compare);
        return new LineageStamp(process, number, seen, ofAllTables, Doubt.NEW_DATA, held, latest, restoredAt);
    }

    void write(JsonWriter json) {
        json.object("stamp", fields -> {
            fields.field("process", process)
                    .field("number", number)
                    .field("seen", seen)
                    .field("all_tables", ofAllTables)
                    .field("doubt", doubt.label())
                    .field("held", held);
            lastBeforeNotice.ifPresent(sequence -> fields.field("last_before_notice", sequence));
            restoredAt.ifPresent(time -> fields.field("restored_at", time));
        });
    }

    static Optional<LineageStamp> read(JsonObject manifest) {
        return manifest.optionalObject("stamp")
                .map(json -> new LineageStamp(
                        json.string("process"),
                        json.longValue("number"),
                        json.longValue("seen"),
                        json.optionalBoolean("all_tables").orElse(false),
                        Doubt.of(json.string("doubt")),
                        json.optionalBoolean("held").orElse(false),
                        json.optionalLong("last_before_notice").stream().boxed().findFirst(),
                        json.optionalString("restored_at").map(Instant::parse)));
    }
}
