package dev.outrigger.example.guards;

import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.Options;
import dev.outrigger.example.kv.UsageException;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.secrets.FastKeystore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** Creates a node that has all routes of the library. A new feature that a host must switch on is switched on here. */
final class EquippedNode {

    private EquippedNode() {}

    /** Returns a node that has not started. It accepts {@link AdminClient#TOKEN}. */
    static Node create(Path directory, Consumer<OpsSidecarBuilder> sidecar) throws IOException, UsageException {
        Options options = Options.parse(
                "--port=0",
                "--ops-port=0",
                "--data=" + directory.resolve("data"),
                "--backup-identity-file=" + directory.resolve("identity"),
                "--token-file=" + Files.writeString(directory.resolve("token"), AdminClient.TOKEN),
                "--keystore-password-file=" + FastKeystore.createIn(directory.resolve("data")));
        return new Node(
                options,
                backups -> backups.writer("cluster")
                        .plans(new EmptyCluster())
                        .cluster(new EmptyCluster(), PeerAccess.of(PeerCredentials.none())),
                sidecar);
    }

    /** One member without tables and restores. With it, backups have their route for other members too. */
    private static final class EmptyCluster implements ShardPlacement, PlanStore {

        @Override
        public NodeAddress self() {
            return new NodeAddress("kv-node");
        }

        @Override
        public Map<NodeAddress, URI> members() {
            return Map.of();
        }

        @Override
        public List<TableName> tables() {
            return List.of();
        }

        @Override
        public Set<Integer> shards(TableName table) {
            return Set.of();
        }

        @Override
        public Optional<NodeAddress> leader(TableName table, int shard) {
            return Optional.empty();
        }

        @Override
        public Set<NodeAddress> replicas(TableName table, int shard) {
            return Set.of();
        }

        @Override
        public List<StoredPlan> list() {
            return List.of();
        }

        @Override
        public Optional<StoredPlan> read(RestoreId restore) {
            return Optional.empty();
        }

        @Override
        public OptionalLong write(RestoreId restore, long expectedVersion, byte[] content) {
            return OptionalLong.of(expectedVersion + 1);
        }

        @Override
        public void remove(RestoreId restore) {}
    }
}
