package dev.outrigger.example.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.outrigger.example.hosts.check.HostCheck;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.testing.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KafkaNodeTest {

    @Test
    void theSidecarWorksAndLeavesNothing(@TempDir Path data) throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(data, 0, FreePorts.next())) {
            createTopic(kafka);
            HostCheck.run(KafkaNode.class, kafka.broker(), "kafka_server_value");
        }
    }

    @Test
    void allReplicasOfAPartitionCountForTheSafetyOfARestart() {
        PartitionRegistration partition = new PartitionRegistration.Builder()
                .setReplicas(new int[] {3, 1, 2})
                .setDirectories(new Uuid[3])
                .setIsr(new int[] {1, 3})
                .setLeader(3)
                .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
                .setLeaderEpoch(0)
                .setPartitionEpoch(0)
                .build();
        List<String> replicas = new ArrayList<>();
        PartitionShards.visitReplicas(partition, 1, new ReplicaVisitor() {
            @Override
            public boolean shard(int id, String name, int minInSync) {
                return true;
            }

            @Override
            public void replica(ReplicaLocation place, ReplicaRole role, ReplicaState state) {
                replicas.add(place + " " + state);
            }
        });
        assertEquals(List.of("REMOTE IN_SYNC", "LOCAL IN_SYNC", "REMOTE BEHIND"), replicas);
    }

    private static void createTopic(KafkaProcess kafka) throws Exception {
        int port = kafka.broker().boundPort(new ListenerName("PLAINTEXT"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
            admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1)))
                    .all()
                    .get();
        }
    }

    /** The broker reads the port of its controller from the configuration, so the controller cannot choose one. */
}
