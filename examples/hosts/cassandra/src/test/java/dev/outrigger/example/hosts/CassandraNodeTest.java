package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.hosts.CassandraNode.TokenRanges;
import dev.outrigger.example.hosts.check.HostCheck;
import dev.outrigger.ops.cluster.RestartSafety;
import dev.outrigger.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.cassandra.cql3.QueryProcessor;
import org.apache.cassandra.db.ConsistencyLevel;
import org.apache.cassandra.dht.Token;
import org.apache.cassandra.locator.InetAddressAndPort;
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

            addNodeThatIsDown(node);
            QueryProcessor.process("ALTER KEYSPACE shop WITH replication = " + replicas(2), ConsistencyLevel.ONE);
            RestartSafety safety = RestartSafety.of(new TokenRanges(node));
            assertThat(safety.singleReplica()).isEmpty();
            assertThat(safety.quorumLoss()).isNotEmpty();
        } finally {
            node.drain();
        }
    }

    private static String replicas(int number) {
        return "{'class': 'SimpleStrategy', 'replication_factor': " + number + "}";
    }

    private static void addNodeThatIsDown(StorageService node) throws IOException {
        Token token = node.getTokenMetadata().partitioner.getRandomToken();
        node.getTokenMetadata().updateNormalToken(token, InetAddressAndPort.getByName("127.0.0.2"));
    }
}
