package dev.outrigger.example.hosts;

import dev.outrigger.example.hosts.scenario.NodeProcess;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

/** A real broker in the JVM of the test, and the commands of the nodes that use it. */
final class WordsBroker implements AutoCloseable {

    private static final String CHANGELOG = "words-counts-changelog";

    private final KafkaRaftServer kafka;
    private final String address;
    private final Path brake;

    private WordsBroker(KafkaRaftServer kafka, String address, Path brake) {
        this.kafka = kafka;
        this.address = address;
        this.brake = brake;
    }

    static WordsBroker start(Path directory) throws Exception {
        String address = "127.0.0.1:" + FreePorts.next();
        Path brake = directory.resolve("brake");
        RestoreBrake.set(brake, RestoreBrake.Speed.FULL);
        return new WordsBroker(startKafka(directory.resolve("kafka").toString(), address), address, brake);
    }

    private static KafkaRaftServer startKafka(String data, String address) throws Exception {
        new Formatter()
                .setNodeId(1)
                .setClusterId(Uuid.randomUuid().toString())
                .addDirectory(data)
                .setMetadataLogDirectory(data)
                .setControllerListenerName("CONTROLLER")
                .run();
        String controller = "127.0.0.1:" + FreePorts.next();
        KafkaConfig config = new KafkaConfig(Map.of(
                "node.id", "1",
                "process.roles", "broker,controller",
                "log.dirs", data,
                "listeners", "PLAINTEXT://" + address + ",CONTROLLER://" + controller,
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@" + controller,
                "offsets.topic.replication.factor", "1",
                "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1"));
        KafkaRaftServer kafka = new KafkaRaftServer(config, Time.SYSTEM);
        kafka.startup();
        return kafka;
    }

    /** Returns the command of a node that notices changes within seconds, and restores ten records at a time. */
    ChildJvm command(NodeProcess node) {
        return ChildJvm.of(
                        StreamsNode.class,
                        "client.id=" + node.name(),
                        "bootstrap.servers=" + address,
                        "application.server=127.0.0.1:" + node.port(),
                        "state.dir=" + node.data(),
                        "sidecar.port=" + node.opsPort(),
                        "sidecar.drain-seconds=5",
                        "session.timeout.ms=15000",
                        "heartbeat.interval.ms=1000",
                        "metadata.max.age.ms=2000",
                        "commit.interval.ms=500",
                        "statestore.cache.max.bytes=0", // Each word is then a record of the changelog.
                        "restore.consumer.max.poll.records=10",
                        "restore.consumer.interceptor.classes=" + RestoreBrake.class.getName(),
                        "restore.consumer." + RestoreBrake.FILE + "=" + brake)
                // A killed JVM leaves its copy of RocksDB's library behind.
                .options("-Djava.io.tmpdir=" + brake.getParent());
    }

    /** Sets the speed at which all nodes restore. */
    void restoreAt(RestoreBrake.Speed speed) throws IOException {
        RestoreBrake.set(brake, speed);
    }

    String address() {
        return address;
    }

    void send(List<String> words, int times) {
        send(WordCounts.TOPIC, words, times);
    }

    void send(String topic, List<String> words, int times) {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", address), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < times; i++) {
                words.forEach(word -> producer.send(new ProducerRecord<>(topic, word, "")));
            }
        }
    }

    /** The changelog grows first, because Streams stops if it has fewer partitions than the input. */
    void growTo(int partitions) throws Exception {
        try (Admin admin = admin()) {
            for (String topic : List.of(CHANGELOG, WordCounts.TOPIC)) {
                admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions)))
                        .all()
                        .get();
            }
        }
    }

    void deleteInput() throws Exception {
        try (Admin admin = admin()) {
            admin.deleteTopics(List.of(WordCounts.TOPIC)).all().get();
        }
    }

    @Override
    public void close() {
        kafka.shutdown();
    }

    Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", address));
    }
}
