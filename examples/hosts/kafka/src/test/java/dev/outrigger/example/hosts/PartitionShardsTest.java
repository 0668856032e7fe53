package dev.outrigger.example.hosts;

import static dev.outrigger.shard.ShardStatus.DEGRADED;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real broker with two log directories reports when a directory or another broker fails. */
final class PartitionShardsTest {

    private final int controllerPort = FreePorts.next();

    @TempDir
    private Path data;

    private KafkaProcess kafka;
    private Admin admin;

    @BeforeEach
    void start() throws Exception {
        int port = FreePorts.next();
        kafka = KafkaProcess.start(List.of(data.resolve("disk1"), data.resolve("disk2")), port, controllerPort);
        admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port));
    }

    @AfterEach
    void stop() {
        admin.close();
        kafka.close();
    }

    @Test
    void aPartitionInAnOfflineLogDirectoryIsUnavailable() throws Exception {
        create("orders", Map.of(0, List.of(1), 1, List.of(1)));
        awaitShards(NamedShard.of("orders-0"), NamedShard.of("orders-1"));
        Path disk = data.resolve("disk2");
        boolean firstIsLost = Files.exists(disk.resolve("orders-0"));

        Files.move(disk, data.resolve("unmounted"));
        Files.createFile(disk); // The broker notices this when it writes its next checkpoint.

        awaitShards(
                NamedShard.of(firstIsLost ? "orders-1" : "orders-0"),
                NamedShard.of(firstIsLost ? "orders-0" : "orders-1")
                        .leadership(Leadership.NONE)
                        .status(UNAVAILABLE, "its log directory is offline"));
        try (OpsSidecar sidecar = KafkaNode.sidecar(kafka.broker())
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .start()) {
            int port = sidecar.address().getPort();
            await().until(() -> Http.status(port, "/health/quick") == 200);
            assertThat(Http.get(port, "/metrics").body())
                    .contains("outrigger_shards{status=\"unavailable\"} 1")
                    .contains("kafka_controller_value{name=\"OfflinePartitionsCount\",type=\"KafkaController\"} 1");
        }
    }

    @Test
    void theLossOfAnotherBrokerShowsInReplicasAndLeaders() throws Exception {
        KafkaRaftServer second = startSecondBroker();
        try {
            create("orders", Map.of(0, List.of(1, 2), 1, List.of(2, 1)));
            create("audit", Map.of(0, List.of(2)));
            awaitShards(
                    NamedShard.of("orders-0").replicas(1, 1),
                    NamedShard.of("orders-1").replicas(1, 1).leadership(Leadership.REMOTE));
        } finally {
            second.shutdown();
        }
        // The new replica has nobody to copy from, so it cannot become the leader.
        admin.alterPartitionReassignments(Map.of(
                        new TopicPartition("audit", 0), Optional.of(new NewPartitionReassignment(List.of(2, 1)))))
                .all()
                .get();

        awaitShards(
                NamedShard.of("orders-0").replicas(0, 1).status(DEGRADED, "1 of 2 replicas are in sync"),
                NamedShard.of("orders-1").replicas(0, 1).status(DEGRADED, "1 of 2 replicas are in sync"),
                NamedShard.of("audit-0")
                        .replicas(0, 1)
                        .leadership(Leadership.NONE)
                        .status(UNAVAILABLE, "it has no leader"));
    }

    private KafkaRaftServer startSecondBroker() throws Exception {
        String directory = data.resolve("second").toString();
        KafkaProcess.format(2, kafka.broker().clusterId(), List.of(directory));
        KafkaConfig config = new KafkaConfig(Map.of(
                "node.id",
                "2",
                "process.roles",
                "broker",
                "log.dirs",
                directory,
                "listeners",
                "PLAINTEXT://127.0.0.1:" + FreePorts.next(),
                "controller.listener.names",
                "CONTROLLER",
                "controller.quorum.voters",
                "1@127.0.0.1:" + controllerPort));
        KafkaRaftServer broker = new KafkaRaftServer(config, Time.SYSTEM);
        broker.startup();
        return broker;
    }

    private void create(String topic, Map<Integer, List<Integer>> replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, replicas))).all().get();
    }

    private void awaitShards(NamedShard... expected) {
        PartitionShards shards = new PartitionShards(kafka.broker());
        await().untilAsserted(() -> assertThat(shards.list()).containsExactlyInAnyOrder(expected));
    }
}
