package dev.outrigger.example.hosts;

import static java.util.stream.Collectors.joining;

import dev.outrigger.example.hosts.agent.Product;
import dev.outrigger.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The files and ports of a Kafka cluster. Ids begin at 0, and the controllers have the lowest. */
final class KafkaSetup {

    static final String TOPIC = "orders";

    private static final String CLUSTER_ID = "b3V0cmlnZ2VyLWFnZW50cw";
    private static final int MAX_NODES = 4;

    private final Path directory;
    private final List<Integer> controllerPorts;
    private final List<Integer> brokerPorts = FreePorts.take(MAX_NODES);

    KafkaSetup(Path directory, int controllers) {
        this.directory = directory;
        this.controllerPorts = FreePorts.take(controllers);
    }

    /** Formats the directories of a node, and returns its server. */
    Product format(int id, String roles) throws IOException {
        String voters = IntStream.range(0, controllerPorts.size())
                .mapToObj(voter -> voter + "@127.0.0.1:" + controllerPort(voter))
                .collect(joining(","));
        return format(id, roles, "controller.quorum.voters=" + voters, List.of());
    }

    /** Formats a controller of a dynamic quorum, in which only the first one has a vote. */
    Product formatDynamicController(int id) throws IOException {
        String quorum = "controller.quorum.bootstrap.servers=127.0.0.1:" + controllerPort(0);
        return format(id, "controller", quorum, List.of(id == 0 ? "--standalone" : "--no-initial-controllers"));
    }

    private Product format(int id, String roles, String quorum, List<String> options) throws IOException {
        String listeners = Stream.of(roles.split(","))
                .map(role -> role.equals("broker")
                        ? "PLAINTEXT://" + address(id)
                        : "CONTROLLER://127.0.0.1:" + controllerPort(id))
                .collect(joining(","));
        Path file = Files.writeString(directory.resolve(id + ".properties"), """
                node.id=%s
                process.roles=%s
                listeners=%s
                controller.listener.names=CONTROLLER
                %s
                log.dirs=%s,%s
                """.formatted(
                        id, roles, listeners, quorum, logDirectory(id, 0), logDirectory(id, 1)));
        Stream<String> tool =
                Stream.of("kafka.tools.StorageTool", "format", "--cluster-id", CLUSTER_ID, "--config", file.toString());
        new Product(Stream.concat(tool, options.stream()).toList()).run();
        return Product.of("-Dlog4j2.level=INFO", "kafka.Kafka", file.toString());
    }

    /** Returns one of the two directories of a node. The first also holds the metadata. */
    Path logDirectory(int id, int index) {
        return directory.resolve("logs-" + id + "-" + index);
    }

    int controllerPort(int id) {
        return controllerPorts.get(id);
    }

    String address(int broker) {
        return "127.0.0.1:" + brokerPorts.get(broker);
    }

    /** Creates a topic with these replicas for each partition. The first replica leads. */
    void createTopic(int broker, String name, Map<Integer, List<Integer>> replicas) throws Exception {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", address(broker)))) {
            admin.createTopics(List.of(new NewTopic(name, replicas))).all().get();
        }
    }

    /** Writes a record to the first partition of {@link #TOPIC}, and returns its offset. */
    long write(int broker) throws Exception {
        // An idempotent producer needs an id, for which a broker may have to ask the quorum.
        Map<String, Object> settings = Map.of("bootstrap.servers", address(broker), "enable.idempotence", false);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            return producer.send(new ProducerRecord<>(TOPIC, 0, "key", "value"))
                    .get()
                    .offset();
        }
    }
}
