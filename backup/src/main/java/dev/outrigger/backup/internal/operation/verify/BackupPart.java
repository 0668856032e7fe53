package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.repository.DamagedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A part of a backup that can be verified by itself: a shard, or the metadata of a table.
 *
 * @param table a table that the backup has completed
 * @param shard empty for the metadata
 */
public record BackupPart(ManifestTable table, Optional<ManifestShard> shard) {

    /** Returns all parts of a backup: tables by name, the metadata of each before its shards. */
    public static List<BackupPart> of(Manifest manifest) {
        List<BackupPart> parts = new ArrayList<>();
        for (ManifestTable table : manifest.completedTables()) {
            parts.add(new BackupPart(table, Optional.empty()));
            table.shards().forEach(shard -> parts.add(new BackupPart(table, Optional.of(shard))));
        }
        return parts;
    }

    /** Returns the file that contains this part. */
    public BackupFile file() {
        return shard.map(ManifestShard::file).or(table::metadata).orElseThrow();
    }

    DamagedFile damagedBy(Damage damage) {
        return new DamagedFile(file().name(), shard.flatMap(ManifestShard::name), damage);
    }
}
