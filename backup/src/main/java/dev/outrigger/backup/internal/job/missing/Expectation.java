package dev.outrigger.backup.internal.job.missing;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;

/** Something that a node has had, and whose absence is an accident until an operator says otherwise. */
sealed interface Expectation {

    void write(JsonWriter json);

    /**
     * A completed backup.
     *
     * @param token tells it from a backup that has got the same id while this one was missing
     * @param order increases with each backup of the writer at the location. It is the time in milliseconds, unless a clock was wrong
     */
    record Backup(Location location, WriterName writer, BackupId id, String token, long order) implements Expectation {

        boolean isOf(Location at, WriterName by) {
            return location.equals(at) && writer.equals(by);
        }

        @Override
        public void write(JsonWriter json) {
            json.field("kind", "backup")
                    .field("location", location.toString())
                    .field("writer", writer.value())
                    .field("backup_id", id.value())
                    .field("token", token)
                    .field("order", order);
        }
    }

    /**
     * A schedule of backups.
     *
     * @param member the node id in a cluster, whose members each have their own settings; empty for a single node
     */
    record Schedule(String member, Location location) implements Expectation {

        @Override
        public void write(JsonWriter json) {
            json.field("kind", "schedule").field("member", member).field("location", location.toString());
        }
    }

    /** Any signing key. Nothing of the key itself is stored. */
    record SigningKey(String member) implements Expectation {

        @Override
        public void write(JsonWriter json) {
            json.field("kind", "signing_key").field("member", member);
        }
    }

    /**
     * Reads what {@link #write} has written.
     *
     * @throws IllegalArgumentException if a value is malformed
     */
    static Expectation read(JsonObject json) {
        String kind = json.string("kind");
        return switch (kind) {
            case "backup" ->
                new Backup(
                        Location.parse(json.string("location")),
                        new WriterName(json.string("writer")),
                        new BackupId(json.string("backup_id")),
                        json.string("token"),
                        json.longValue("order"));
            case "schedule" -> new Schedule(json.string("member"), Location.parse(json.string("location")));
            case "signing_key" -> new SigningKey(json.string("member"));
            default ->
                throw new IllegalArgumentException("kind: '" + kind + "' (expected: backup, schedule or signing_key)");
        };
    }
}
