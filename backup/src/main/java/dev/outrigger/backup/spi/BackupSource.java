package dev.outrigger.backup.spi;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Provides the tables of a host for backups. Implemented by the host.
 *
 * <p>Called on worker threads of the sidecar, never on an event loop. An exception fails the backup of the requested table. Its message
 * goes to the log, but not to clients.
 *
 * <p>A backup closes the {@linkplain #snapshot(TableName) snapshot} of one table before it asks for that of the next. Snapshots that were
 * {@linkplain #snapshots taken together} may be read at the same time.
 *
 * <p>While a call takes snapshots, the engine counts as blocked, so a failing liveness check is excused. See
 * {@code OpsSidecarBuilder.livenessGrace}. The same holds for {@link RestoreTarget#commit}.
 */
public interface BackupSource {

    /**
     * Lists all tables, in any order. In a cluster, list at least those of which this member has a replica. A restore of a missing table
     * asks too, since the node {@linkplain RestoreTarget stays ready} if it has others.
     *
     * @throws Exception if they cannot be listed; the backup fails, and a node with a missing table is not ready during its restore
     */
    List<TableName> tables() throws Exception;

    /**
     * Takes a snapshot of a table that is consistent across all shards. In a cluster, it contains the shards that this member leads, each
     * with all writes that were acknowledged before the call. It may contain shards that were not requested; the caller skips them.
     *
     * @return the snapshot, which the caller closes; empty if the table does not exist
     * @throws Exception if the snapshot fails
     */
    Optional<TableSnapshot> snapshot(TableName table) throws Exception;

    /**
     * Takes a snapshot for an attempt. The library calls only this form, which by default calls {@link #snapshot(TableName)}. A shard that must
     * be written again is requested with another attempt. A member gets the same attempt again only if it leads more shards than fit
     * into one request (128, or at most 32 in an incremental backup), or if it has lost the record of a request.
     *
     * <p>A source that {@linkplain #needsOneCut needs one cut} returns its part of the cut with that name. If it does not have that cut
     * any more, it must throw. It must never take another one under the same name.
     *
     * @return the snapshot, which the caller closes; empty if the table does not exist
     * @throws Exception if the snapshot fails
     */
    default Optional<TableSnapshot> snapshot(TableName table, SnapshotAttempt attempt) throws Exception {
        return snapshot(table);
    }

    /**
     * Tells whether the shards of a table fit together only if they are from one <em>cut</em>: one snapshot that the engine takes of its whole
     * cluster. The answer must not change, and must be the same on all members. The default is false.
     *
     * <p>If true, all shards of a table in a backup are from one {@link SnapshotAttempt}. If a member fails or no longer leads its shard, the whole
     * table is taken again in a new attempt. The table fails with the third attempt.
     */
    default boolean needsOneCut() {
        return false;
    }

    /**
     * Lets the engine take the cut of an attempt, and returns when all members have their parts. Called only if the source
     * {@linkplain #needsOneCut needs one cut}: once for each attempt, on one member, and before any member is asked for its
     * {@linkplain #snapshot(TableName, SnapshotAttempt) snapshot}. Does nothing by default.
     *
     * <p>If the backup ends early, some members are never asked for their parts. The host must remove those.
     *
     * @throws Exception if the cut fails, which ends the attempt
     */
    default void takeCut(TableName table, SnapshotAttempt attempt) throws Exception {}

    /**
     * Takes snapshots of several tables at the same moment. If the backup contains a write, it then also contains all
     * earlier writes to the other tables. Not called in a cluster, or if the source {@linkplain #needsOneCut needs one cut}.
     *
     * <p>A backup that resumes after a crash takes new snapshots of its unfinished tables, so its tables are then from
     * different moments.
     *
     * @return the snapshots by table, without tables that do not exist; the caller closes them. The default is an empty
     *     map, which means that the host cannot take snapshots together. The backup then takes the
     *     {@linkplain #snapshot(TableName) snapshot} of each table when it reaches that table
     * @throws Exception if a snapshot fails. No snapshot may be left open. The backup then takes the snapshots one by
     *     one, and its result contains a warning
     */
    default Map<TableName, TableSnapshot> snapshots(List<TableName> tables) throws Exception {
        return Map.of();
    }
}
