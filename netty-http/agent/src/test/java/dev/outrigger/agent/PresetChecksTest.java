package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The checks of a preset, and the settings that change them. */
class PresetChecksTest {

    /** Leaves only the check {@code partitions}. */
    private static final String KAFKA = "port=0,preset=kafka,check-broker-effect=none,check-quorum-effect=none,"
            + "check-replicas-effect=none,check-log-directories-effect=none";

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    private final List<ObjectName> registered = new ArrayList<>();

    /** A gauge of Kafka. */
    public interface GaugeMBean {
        int getValue();
    }

    @AfterEach
    void unregister() throws JMException {
        for (ObjectName name : registered) {
            server.unregisterMBean(name);
        }
    }

    @Test
    void aBrokerWithoutAControllerIsHealthy() {
        try (OpsSidecar sidecar = start(KAFKA)) {
            await().until(() -> Answer.of(sidecar.address().getPort(), "/readyz?verbose")
                    .body()
                    .contains("[+]partitions ok"));
        }
    }

    @Test
    void aCombinedNodeIsDegradedByPartitionsWithoutALeader() throws JMException {
        ObjectName name = new ObjectName("kafka.controller:type=KafkaController,name=OfflinePartitionsCount");
        server.registerMBean(new StandardMBean(() -> 2, GaugeMBean.class), name);
        registered.add(name);

        try (OpsSidecar sidecar = start(KAFKA)) {
            await().until(() -> sidecar.isReady() && sidecar.status() == HealthStatus.DEGRADED);
        }
    }

    @Test
    void aSettingChangesOnlyItsPartOfAPresetsCheck() {
        Settings settings = read("preset=Kafka-Controller,check-partitions-mbeans=a:*,check-voter-effect=none");

        assertThat(settings.names())
                .contains("check-partitions-expect", "check-voter-mbeans")
                .noneMatch(name -> name.contains("outrigger"));
    }

    private static Settings read(String options) {
        return AgentSettings.read(new Arguments(options), Map.of());
    }

    private static OpsSidecar start(String options) {
        return ConfiguredSidecar.builder(read(options))
                .drainDelay(Duration.ZERO)
                .start();
    }
}
