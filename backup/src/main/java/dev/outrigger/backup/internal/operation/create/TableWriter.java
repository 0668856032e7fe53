package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Writes the tables of a backup: those of this node, or those whose shards are on the members of a cluster. Safe for use by many threads. */
public interface TableWriter {

    /**
     * Lists the tables, in any order.
     *
     * @throws Exception if they are not known now
     */
    List<TableName> tables(BackupContext context) throws Exception;

    /** Returns the id under which a new attempt holds the lock of its backup. */
    String newAttemptId(BackupContext context);

    /**
     * Asks the other members whether they encrypt, and returns the answers of those that give one.
     *
     * @throws BackupConflictException if the answer of a member cannot be trusted
     */
    default List<MemberEncryption> askMembers(BackupRequest request) throws IOException, BackupConflictException {
        return List.of();
    }

    /** Called once in each attempt, before the first table is written. */
    default void begin(List<TableName> missing, AttemptContext attempt) throws IOException {}

    /** Returns the ids of the shards that a table is expected to have, ascending; none if they are not known before it is written. */
    List<Integer> expectedShards(TableName table, AttemptContext attempt) throws IOException;

    /**
     * Writes all shards of a table, and its metadata.
     *
     * @return empty if the table was added to those that are running
     * @throws MemberFailedException if a member does not write its shards
     * @throws StoreException if the store fails
     */
    Optional<ManifestTable> write(TableName table, AttemptContext attempt, RunningTables running) throws Exception;

    /** Removes what was written for a table that has failed, if that is safe before the backup is committed or aborted. */
    default void discard(ManifestTable failed, AttemptContext attempt) throws IOException {}

    /** Returns the error of a table that is requested and does not exist, or was dropped during the backup. */
    static String noSuchTable(TableName table) {
        return "There is no table '" + table
                + "'. Check its name in table_names. If it was dropped, nothing needs doing.";
    }

    /** Tells whether this node makes all backups of its writer. A member of a cluster does not know the jobs of the others. */
    default boolean isOnlyNode() {
        return false;
    }
}
