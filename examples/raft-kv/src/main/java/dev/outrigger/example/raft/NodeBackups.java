package dev.outrigger.example.raft;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.example.kv.NodeId;
import dev.outrigger.example.raft.backup.ClusterBackupSource;
import dev.outrigger.example.raft.backup.ClusterRestoreTarget;
import dev.outrigger.example.raft.backup.MetadataPlanStore;
import dev.outrigger.example.raft.backup.RaftShardPlacement;
import dev.outrigger.example.raft.engine.RaftEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/** Configures the backup and the restore of a node's part of the cluster. */
final class NodeBackups {

    private static final String PRODUCT = "raft-kv";

    private NodeBackups() {}

    /**
     * Creates the backup component. The caller starts it when the engine has started.
     *
     * @param data the data directory of the node
     * @throws IllegalArgumentException if a location or the endpoint is invalid
     * @throws IOException if the directory for backups or the id of the node cannot be created
     */
    static Backups open(Options options, String version, RaftEngine engine, Path data) throws IOException {
        BackupsBuilder builder = Backups.builder(
                        NodeId.loadOrCreate(data, PRODUCT + "-" + UUID.randomUUID()),
                        PRODUCT,
                        version,
                        new ClusterBackupSource(engine, data.resolve("checkpoints")),
                        new ClusterRestoreTarget(engine, data),
                        data.resolve("ops"))
                .writer(options.clusterName())
                .plans(new MetadataPlanStore(engine.metadata()))
                .cluster(
                        new RaftShardPlacement(engine, options.access().isTls() ? "https" : "http"),
                        PeerAccess.of(options.peers().toCredentials(options.access())))
                .startedByHost();
        // All nodes must use the same location, so it is beside their data directories and not in one of them.
        options.backups().applyTo(builder, options.data().toAbsolutePath(), Optional.empty());
        return builder.settings(options.settings()).open();
    }
}
