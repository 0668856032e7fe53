package dev.outrigger.example.hosts;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;

import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.ShardProvider;
import java.nio.file.Path;
import kafka.server.BrokerServer;
import org.apache.kafka.metadata.BrokerState;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.storage.internals.log.LogManager;

/** A Kafka broker with the sidecar in its process. It is its own KRaft controller. */
public final class KafkaNode {

    private KafkaNode() {}

    public static void main(String[] args) throws Exception {
        KafkaProcess kafka = KafkaProcess.start(Path.of("target/kafka-data"), 9092, 9093);
        OpsSidecar sidecar = sidecar(kafka.broker())
                .listen("127.0.0.1", 8080)
                .whenDrained(kafka::close)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
        System.out.println("Kafka 127.0.0.1:9092, sidecar http://127.0.0.1:8080");
        Thread.currentThread().join();
    }

    /** What the sidecar knows of a broker. */
    static OpsSidecarBuilder sidecar(BrokerServer broker) {
        int id = broker.config().brokerId();
        MetadataCache metadata = broker.metadataCache();
        LogManager logs = broker.logManager();
        return OpsSidecar.builder("kafka-" + id)
                .check("running", liveness(), () -> require(broker.brokerState() == BrokerState.RUNNING))
                .check("registered", readiness(), () -> require(metadata.hasAliveBroker(id)))
                .check("disks", readiness().nonCritical(), () -> require(!logs.hasOfflineLogDirs()))
                .shards(ShardProvider.named(new PartitionShards(broker)::list))
                .metrics(JmxSource.of("kafka.server:type=*,name=*", "kafka.controller:type=*,name=*"));
    }

    private static HealthResult require(boolean condition) {
        return condition ? healthy() : unhealthy("see the broker's log");
    }
}
