package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.example.kv.store.StoreException.Reason;
import dev.outrigger.example.raft.store.Directories;
import dev.outrigger.example.raft.store.LogPosition;
import dev.outrigger.example.raft.store.ReplicaDirectory;
import dev.outrigger.example.raft.store.ReplicaStore;
import dev.outrigger.example.raft.store.ReplicatedState;
import dev.outrigger.example.raft.store.ShardCommand;
import dev.outrigger.example.raft.store.ShardState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * This node's replica of a shard, for backups and restores. Safe for use by many threads.
 *
 * <p>A restore puts a database for the shard into the {@linkplain #staging staging directory} of every member. Then the leader {@linkplain
 * #install proposes} the restore as an entry in the log of the shard. Each replica that applies the entry atomically replaces its database
 * by the staged one. A replica without a staged database downloads the state of another replica instead.
 */
public final class LocalShard {

    private final int id;
    private final GroupName group;
    private final ReplicaDirectory replicaDirectory;
    private final Router router;
    private final LocalDivisions divisions;

    LocalShard(int id, ReplicaDirectory home, Router router, LocalDivisions divisions) {
        this.id = id;
        this.group = GroupName.ofShard(id);
        this.replicaDirectory = requireNonNull(home, "home");
        this.router = requireNonNull(router, "router");
        this.divisions = requireNonNull(divisions, "divisions");
    }

    /** Returns the id of the shard. */
    public int id() {
        return id;
    }

    /** Returns whether this node leads the shard, as far as it knows. Never blocks. */
    public boolean isLeader() {
        return divisions.isLeader(group);
    }

    /** Returns the leader of the shard, as far as this node knows. Never blocks. */
    public Optional<String> leader() {
        return divisions.leader(group).map(RaftPeerId::toString);
    }

    /**
     * Creates a checkpoint of the shard's database. It contains every write that was acknowledged before this call. Files on the same file
     * system are linked. The result is a complete database, which can be opened read-only or staged.
     *
     * @param directory the directory to create; its parent exists
     * @throws StoreException with {@link Reason#SHARD_UNAVAILABLE} if there was no leader, or this replica did not catch up in time
     */
    public ShardCheckpoint checkpoint(Path directory) {
        router.catchUp(group);
        try {
            ReplicaStore store = state().store();
            // Otherwise the backup of an emptied shard is as large as a real one, and retention takes it for the last
            // good one.
            store.freeDeletedRanges();
            LogPosition at = store.checkpoint(directory);
            return new ShardCheckpoint(id, directory, at.term(), at.index());
        } catch (IOException e) {
            throw new StoreException(Reason.FAILED, group + ": no checkpoint could be made", e);
        }
    }

    /**
     * Returns the staging directory of a restore, for a closed RocksDB database. Creates its parent only. The caller creates the database
     * beside it and renames it, so that the directory is complete as soon as it exists. After {@link #install} the directory belongs to the
     * engine, which deletes it when a snapshot contains the data.
     */
    public Path staging(RestoreId restore) {
        Path place = replicaDirectory.staging(restore);
        try {
            Files.createDirectories(requireNonNull(place.getParent()));
            return place;
        } catch (IOException e) {
            throw new StoreException(Reason.FAILED, group + ": there is no place for staging", e);
        }
    }

    /** Returns the restores with a staged database on this node. */
    public Set<RestoreId> stagedRestores() {
        try {
            return replicaDirectory.stagedRestores();
        } catch (IOException e) {
            throw new StoreException(Reason.FAILED, group + ": what is staged cannot be listed", e);
        }
    }

    /** Deletes the staged database of a restore that will not be installed. Does nothing if there is none. */
    public void discard(RestoreId restore) {
        try {
            Directories.delete(replicaDirectory.staging(restore));
        } catch (IOException e) {
            throw new StoreException(Reason.FAILED, group + ": what is staged cannot be removed", e);
        }
    }

    /**
     * Proposes to replace the shard's database by the staged one. Returns when the leader has replaced it. May be called on any member and
     * several times; a restore is installed only once.
     *
     * @param from the position of the last entry in the staged database, from its {@linkplain ShardCheckpoint checkpoint}. A replica
     *     ignores a staged database with another position
     */
    public void install(RestoreId restore, LogPosition from) {
        router.write(group, new ShardCommand.Install(restore, from).encode());
    }

    /**
     * Returns the latest restores that were installed on this replica, the last one first. Never blocks. Returns none if the replica is not
     * open.
     *
     * @throws StoreException with {@link Reason#FAILED} if the database of the replica fails
     */
    public List<RestoreId> installedRestores() {
        Optional<ReplicatedState> open = divisions.state(group);
        try {
            return open.isPresent() && open.get() instanceof ShardState shard ? shard.installedRestores() : List.of();
        } catch (IOException e) {
            throw new StoreException(Reason.FAILED, group + ": the replica cannot be read", e);
        }
    }

    private ReplicatedState state() {
        return divisions
                .state(group)
                .orElseThrow(() -> new StoreException(Reason.LOADING, group + " is not open on this node"));
    }
}
