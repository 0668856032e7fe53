package dev.outrigger.example.hosts;

import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;
import static dev.outrigger.shard.Leadership.LOCAL;
import static dev.outrigger.shard.ShardStatus.DEGRADED;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static dev.outrigger.shard.ShardVisitor.UNKNOWN;
import static java.util.Comparator.comparingInt;
import static java.util.Comparator.naturalOrder;

import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.cassandra.db.Keyspace;
import org.apache.cassandra.dht.Token;
import org.apache.cassandra.gms.FailureDetector;
import org.apache.cassandra.locator.AbstractReplicationStrategy;
import org.apache.cassandra.locator.EndpointsForRange;
import org.apache.cassandra.locator.InOurDc;
import org.apache.cassandra.locator.NetworkTopologyStrategy;
import org.apache.cassandra.locator.Replica;
import org.apache.cassandra.schema.Schema;
import org.apache.cassandra.service.CassandraDaemon;
import org.apache.cassandra.service.StorageService;

/** A Cassandra node with the sidecar in its process. */
public final class CassandraNode {

    private CassandraNode() {}

    public static void main(String[] args) {
        StorageService node = start(Path.of("target/cassandra-data"), 9042, 7000);
        OpsSidecar sidecar = sidecar(node).listen("127.0.0.1", 8080).start();
        node.addPreShutdownHook(sidecar::drainAndWait);
        node.addPostShutdownHook(sidecar::close);
        System.out.println("Cassandra 127.0.0.1:9042, sidecar http://127.0.0.1:8080");
    }

    /** What the sidecar knows of a Cassandra node: the integration. */
    static OpsSidecarBuilder sidecar(StorageService node) {
        return OpsSidecar.builder("cassandra-" + node.getLocalHostId())
                .version(node.getReleaseVersion())
                .check("ring", readiness(), () -> node.isNormal() ? healthy() : unhealthy(node.getOperationMode()))
                // When a disk fails, Cassandra stops these two and leaves the process running.
                .check("gossip", readiness(), () -> node.isGossipRunning() ? healthy() : unhealthy("stopped"))
                .check("clients", readiness(), () -> node.isNativeTransportRunning() ? healthy() : unhealthy("stopped"))
                .singleNode(false) // It is ready without a user keyspace too.
                .shards(new TokenRanges(node))
                .metrics(JmxSource.of(
                        "org.apache.cassandra.metrics:type=ClientRequest,*",
                        "org.apache.cassandra.metrics:type=Storage,*",
                        "org.apache.cassandra.metrics:type=Compaction,*",
                        "java.lang:type=Memory"));
    }

    /** The token ranges that this node stores, named by their last token. One works while a local quorum of its replicas is alive, in every keyspace. */
    record TokenRanges(StorageService node) implements ShardProvider {

        @Override
        public int totalShards() {
            return node.getTokenMetadata().sortedTokens().size();
        }

        @Override
        public void visitShards(ShardVisitor visitor) {
            int next = 0;
            for (Token end : node.getTokenMetadata().sortedTokens()) {
                int id = next++;
                replicasByKeyspace(end)
                        .map(TokenRanges::status)
                        .max(naturalOrder())
                        .ifPresent(
                                status -> visitor.shard(id, end.toString(), status, LOCAL, UNKNOWN, UNKNOWN, UNKNOWN));
            }
        }

        /** Shows for each range the replicas of the keyspace that is the first to lose its quorum. */
        @Override
        public void visitReplicas(ReplicaVisitor visitor) {
            int next = 0;
            for (Token end : node.getTokenMetadata().sortedTokens()) {
                int id = next++;
                replicasByKeyspace(end)
                        .min(comparingInt(replicas -> alive(replicas) - replicas.size() / 2))
                        .ifPresent(replicas -> {
                            visitor.shard(id, end.toString(), 0);
                            replicas.forEach(replica -> visitor.replica(
                                    replica.isSelf() ? ReplicaLocation.LOCAL : ReplicaLocation.REMOTE,
                                    ReplicaRole.VOTER,
                                    FailureDetector.isReplicaAlive.test(replica)
                                            ? ReplicaState.IN_SYNC
                                            : ReplicaState.OFFLINE));
                        });
            }
        }

        /** Returns the replicas of a range in each keyspace that has one here. */
        private static Stream<EndpointsForRange> replicasByKeyspace(Token end) {
            return Schema.instance.getUserKeyspaces().stream()
                    .map(Keyspace::open)
                    .map(keyspace -> localQuorum(keyspace.getReplicationStrategy(), end))
                    .filter(replicas -> replicas.anyMatch(Replica::isSelf));
        }

        /** Returns the replicas that {@code LOCAL_QUORUM} counts. Otherwise the loss of one data center would make all others unready. */
        private static EndpointsForRange localQuorum(AbstractReplicationStrategy strategy, Token end) {
            EndpointsForRange all = strategy.getNaturalReplicas(end);
            return strategy instanceof NetworkTopologyStrategy ? all.filter(InOurDc.replicas()) : all;
        }

        private static ShardStatus status(EndpointsForRange replicas) {
            int alive = alive(replicas);
            return alive == replicas.size() ? HEALTHY : alive > replicas.size() / 2 ? DEGRADED : UNAVAILABLE;
        }

        private static int alive(EndpointsForRange replicas) {
            return replicas.count(FailureDetector.isReplicaAlive);
        }
    }

    static StorageService start(Path data, int clientPort, int clusterPort) {
        System.setProperty("cassandra-foreground", "true");
        System.setProperty("cassandra.storagedir", data.toString());
        System.setProperty("cassandra.native_transport_port", String.valueOf(clientPort));
        System.setProperty("cassandra.storage_port", String.valueOf(clusterPort));
        CassandraDaemon.main(new String[0]);
        return StorageService.instance;
    }
}
