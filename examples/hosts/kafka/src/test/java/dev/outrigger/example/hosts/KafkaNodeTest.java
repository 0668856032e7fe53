package dev.outrigger.example.hosts;

import dev.outrigger.example.hosts.check.HostCheck;
import dev.outrigger.testing.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.network.ListenerName;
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

    private static void createTopic(KafkaProcess kafka) throws Exception {
        int port = kafka.broker().boundPort(new ListenerName("PLAINTEXT"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
            admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1)))
                    .all()
                    .get();
        }
    }
}
