package dev.outrigger.backup.tool.simulator;

import dev.outrigger.json.JsonObject;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A backup that the history has seen at a location. */
final class Backup {

    final String id;
    final Site site;
    final boolean onVolume;
    final String writer;
    final long sequence;
    final boolean hasRule;
    final boolean isPartial;
    final Instant time;
    final Instant storedAt;
    final Map<String, Table> tables;

    boolean exists = true;
    boolean hasStamp = true;

    /** Whether its node has shown no notice at any time while it was made. */
    boolean withoutNotice;

    /** The attempt that has committed it; null for a backup of an earlier release. */
    Attempt attempt;

    record Attempt(long process, String id) {}

    /** The backups at its location that its node's data cannot have made or adopted, until somebody dismisses a notice. */
    final Set<Backup> rivals = new HashSet<>();

    /** The sequence number of the last rival that existed when its node lost its data; 0 if there is none. */
    long lastBeforeLoss;

    Backup(Site site, JsonObject manifest, Map<String, Table> tables) {
        this.id = manifest.string("backup_id");
        this.site = site;
        this.onVolume = site.isMounted;
        this.writer = manifest.string("writer");
        this.sequence = manifest.longValue("sequence");
        this.hasRule = manifest.optionalString("rule").isPresent();
        this.isPartial = manifest.string("status").equals("partial");
        this.time = Instant.parse(manifest.string("timestamp"));
        this.storedAt = site.storedAt(site.manifest(id).getFileName().toString());
        this.tables = tables;
    }

    /** Returns the process that has read its last table. */
    int process() {
        return tables.values().stream().mapToInt(Table::process).max().orElseThrow();
    }

    /** Tells whether this backup may be empty, because its node had lost the data of the other. */
    boolean followsLossOf(Backup other) {
        return !rivals.isEmpty() && other.sequence <= lastBeforeLoss;
    }

    boolean isVisible() {
        return exists && site.isMounted == onVolume;
    }

    boolean isBeside(Backup other) {
        return site.equals(other.site) && onVolume == other.onVolume && writer.equals(other.writer);
    }

    @Override
    public String toString() {
        return site
                + (onVolume ? "/" : "/bare/")
                + (writer.equals(World.WRITER) ? "" : writer + "/")
                + sequence
                + tables.keySet();
    }
}
