package dev.outrigger.example.raft.engine;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.store.Directories;
import dev.outrigger.example.raft.store.LogPosition;
import dev.outrigger.example.raft.store.ReplicatedState;
import dev.outrigger.example.raft.store.WireReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Repairs a replica with the state of the group's leader: downloads a checkpoint that includes the failed entry, and replaces the database.
 * If the replica leads the group, it transfers the leadership first.
 */
final class CheckpointRepair implements ReplicaRepair {

    private final Router router;
    private final GroupAdmin groupAdmin;
    private final LocalDivisions divisions;

    CheckpointRepair(Router router, GroupAdmin configurations, LocalDivisions divisions) {
        this.router = requireNonNull(router, "router");
        this.groupAdmin = requireNonNull(configurations, "configurations");
        this.divisions = requireNonNull(divisions, "divisions");
    }

    @Override
    public void repair(GroupName group, ReplicatedState state, LogPosition entry) throws Exception {
        if (divisions.isLeader(group)) {
            groupAdmin.transferLeadership(group);
            throw new IOException(group + ": led by this node until now");
        }
        Path incoming = state.store().replicaDirectory().incoming();
        Directories.delete(incoming);
        Files.createDirectories(incoming);
        LogPosition at = fetch(group, incoming);
        if (at.index() < entry.index()) {
            throw new IOException(group + ": the leader is at " + at.index() + ", which is before " + entry.index());
        }
        Directories.requireDatabase(incoming);
        state.replaceWith(incoming, at);
        Directories.delete(incoming);
    }

    private LogPosition fetch(GroupName group, Path incoming) throws IOException {
        WireReader listing = new WireReader(router.read(group, QueryType.CREATE_CHECKPOINT, new byte[0]));
        String checkpoint = listing.text();
        long term = listing.number();
        LogPosition at = new LogPosition(term, listing.number());
        while (listing.hasMore()) {
            String name = listing.text();
            fetch(group, checkpoint, name, listing.number(), incoming);
        }
        return at;
    }

    private void fetch(GroupName group, String checkpoint, String name, long length, Path incoming) throws IOException {
        if (!Directories.isDatabaseFile(name) || name.contains("/")) {
            throw new IOException("the checkpoint of the leader names a file that does not belong to a database");
        }
        try (FileChannel file = FileChannel.open(incoming.resolve(name), CREATE_NEW, WRITE)) {
            long done = 0;
            while (done < length) {
                byte[] piece = router.read(
                        group, QueryType.READ_CHUNK, OutgoingCheckpoints.encodeChunkRequest(checkpoint, name, done));
                if (piece.length == 0) {
                    throw new IOException(name + " is shorter than it was");
                }
                ByteBuffer bytes = ByteBuffer.wrap(piece);
                while (bytes.hasRemaining()) {
                    done += file.write(bytes);
                }
            }
        }
    }
}
