package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** Asks a location for the newest committed backup of each shard, which decides whether the cache counts. */
@FunctionalInterface
public interface NewestBackups {

    /** Names a shard. */
    record Shard(TableName table, int id) {}

    /**
     * Returns the hash of the piece list or archive that each shard has in its newest committed backup. Leaves out a shard on any doubt.
     *
     * @param cached the backups that the cache names. Backups that are older than all of them need not be read
     */
    Map<Shard, Sha256> hashes(Set<Shard> shards, Set<BackupId> cached) throws IOException;
}
