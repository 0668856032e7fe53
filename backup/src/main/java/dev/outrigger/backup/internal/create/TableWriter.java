package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.List;

/** Writes the tables of a backup whose shards are on several members of a cluster. */
public interface TableWriter {

    /**
     * Lists the tables of the cluster, in any order.
     *
     * @throws IOException if they are not known now
     */
    List<TableName> tables() throws IOException;

    /**
     * Writes all shards of a table.
     *
     * @throws MemberFailedException if a member does not write its shards
     * @throws dev.outrigger.backup.store.StoreException if the store fails
     */
    ManifestTable write(TableName table, Attempt attempt) throws Exception;

    /**
     * The attempt at a backup that a table is written for.
     *
     * @param id names the attempt in the backup's lock
     * @param tableBackup locks the names, finds files and writes the metadata of the table
     * @param writtenObjects collects what was written
     * @param size receives the size of the table when it is known
     */
    record Attempt(
            BackupRequest request,
            String id,
            TableBackup tableBackup,
            WrittenObjects writtenObjects,
            BackupSize size,
            JobControl control) {}
}
