package dev.outrigger.example.hosts;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.server.Server;
import kafka.server.SharedServer;
import kafka.server.StandardFaultHandlerFactory;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.ServerSocketFactory;
import org.slf4j.LoggerFactory;

/** A broker and its controller, started as {@link KafkaRaftServer} does, which gives no access to the broker. */
record KafkaProcess(BrokerServer broker, ControllerServer controller) implements AutoCloseable {

    static KafkaProcess start(Path data, int port, int controllerPort) throws Exception {
        return start(List.of(data), port, controllerPort);
    }

    /** Starts a broker with several log directories, of which the first also holds the metadata. */
    static KafkaProcess start(List<Path> data, int port, int controllerPort) throws Exception {
        List<String> logDirs = data.stream().map(Path::toString).toList();
        if (!Files.exists(data.get(0).resolve("meta.properties"))) {
            format(1, Uuid.randomUuid().toString(), logDirs);
        }
        KafkaConfig config = KafkaConfig.fromProps(properties(logDirs, port, controllerPort));
        var directories = KafkaRaftServer.initializeLogDirs(config, LoggerFactory.getLogger(KafkaProcess.class), "");
        SharedServer shared = new SharedServer(
                config,
                directories._1(),
                Time.SYSTEM,
                Server.initializeMetrics(
                        config, Time.SYSTEM, directories._1().clusterId().orElseThrow()),
                CompletableFuture.completedFuture(
                        QuorumConfig.parseVoterConnections(config.quorumConfig().voters())),
                QuorumConfig.parseBootstrapServers(config.quorumConfig().bootstrapServers()),
                new StandardFaultHandlerFactory(),
                ServerSocketFactory.INSTANCE);
        KafkaProcess process = new KafkaProcess(
                new BrokerServer(shared),
                new ControllerServer(shared, KafkaRaftServer.configSchema(), directories._2()));
        process.controller.startup();
        process.broker.startup();
        return process;
    }

    static void format(int nodeId, String clusterId, List<String> logDirs) throws Exception {
        new Formatter()
                .setNodeId(nodeId)
                .setClusterId(clusterId)
                .setDirectories(logDirs)
                .setMetadataLogDirectory(logDirs.get(0))
                .setControllerListenerName("CONTROLLER")
                .run();
    }

    private static Properties properties(List<String> logDirs, int port, int controllerPort) {
        Properties properties = new Properties();
        properties.putAll(Map.of(
                "node.id", "1",
                "process.roles", "broker,controller",
                "log.dirs", String.join(",", logDirs),
                "listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort,
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@127.0.0.1:" + controllerPort,
                "offsets.topic.replication.factor", "1",
                "transaction.state.log.replication.factor", "1",
                "share.coordinator.state.topic.replication.factor", "1"));
        return properties;
    }

    @Override
    public void close() {
        broker.shutdown();
        controller.shutdown();
    }
}
