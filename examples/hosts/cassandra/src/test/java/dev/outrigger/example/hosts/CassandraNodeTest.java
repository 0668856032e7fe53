package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.hosts.CassandraNode.TokenRanges;
import dev.outrigger.example.hosts.check.HostCheck;
import dev.outrigger.internal.cluster.RestartSafety;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.cql3.QueryProcessor;
import org.apache.cassandra.db.ConsistencyLevel;
import org.apache.cassandra.dht.Token;
import org.apache.cassandra.locator.InetAddressAndPort;
import org.apache.cassandra.locator.SimpleSnitch;
import org.apache.cassandra.service.StorageService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CassandraNodeTest {

    @Test
    void theSidecarWorksAndLeavesNothing(@TempDir Path data) throws Exception {
        StorageService node = CassandraNode.start(data, FreePorts.next(), FreePorts.next());
        try {
            QueryProcessor.process("CREATE KEYSPACE shop WITH replication = " + replicas(1), ConsistencyLevel.ONE);
            HostCheck.run(CassandraNode.class, node, "org_apache_cassandra_metrics_count");
            assertThat(RestartSafety.of(new TokenRanges(node)).singleReplica()).isNotEmpty();

            addNodeThatIsDown(node, "127.0.0.2");
            QueryProcessor.process("ALTER KEYSPACE shop WITH replication = " + replicas(2), ConsistencyLevel.ONE);
            RestartSafety safety = RestartSafety.of(new TokenRanges(node));
            assertThat(safety.singleReplica()).isEmpty();
            assertThat(safety.quorumLoss()).isNotEmpty();

            theLossOfAnotherDataCenterLeavesTheNodeInTraffic(node);
        } finally {
            node.drain();
        }
    }

    /** Part of the one test, because a JVM can start Cassandra only once. */
    private static void theLossOfAnotherDataCenterLeavesTheNodeInTraffic(StorageService node) throws Exception {
        InetAddressAndPort far = InetAddressAndPort.getByName("127.0.0.3");
        DatabaseDescriptor.setEndpointSnitch(new SimpleSnitch() {
            @Override
            public String getDatacenter(InetAddressAndPort endpoint) {
                return endpoint.equals(far) ? "far" : super.getDatacenter(endpoint);
            }
        });
        addNodeThatIsDown(node, "127.0.0.3");
        node.getTokenMetadata().updateHostId(UUID.randomUUID(), far);
        QueryProcessor.process(
                "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1, 'far': 1}",
                ConsistencyLevel.ONE);

        try (OpsSidecar sidecar = CassandraNode.sidecar(node)
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .start()) {
            sidecar.runChecks();

            assertThat(Http.status(sidecar.address().getPort(), "/ready")).isEqualTo(200);
            assertThat(Http.status(sidecar.address().getPort(), "/health/quick"))
                    .isEqualTo(200);
            assertThat(RestartSafety.of(new TokenRanges(node)).singleReplica()).isNotEmpty();
        }
    }

    private static String replicas(int number) {
        return "{'class': 'SimpleStrategy', 'replication_factor': " + number + "}";
    }

    private static void addNodeThatIsDown(StorageService node, String address) throws IOException {
        Token token = node.getTokenMetadata().partitioner.getRandomToken();
        node.getTokenMetadata().updateNormalToken(token, InetAddressAndPort.getByName(address));
    }
}
