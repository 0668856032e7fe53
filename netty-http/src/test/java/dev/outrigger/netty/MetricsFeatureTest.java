package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.metrics.MetricsFeature;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The tests of this module have no client_java on their class path. */
final class MetricsFeatureTest {

    @Test
    void protobufWithoutItsWriterStopsTheStartAndNamesTheDependency() {
        assertThatThrownBy(() -> start(MetricsFeature.PROTOBUF))
                .isInstanceOf(SidecarStartException.class)
                .hasMessageContaining("io.prometheus:prometheus-metrics-exposition-formats 1.3.10 or newer");
    }

    @Test
    void utf8NamesNeedNoLibrary() {
        start(MetricsFeature.UTF8_NAMES);
    }

    private static void start(MetricsFeature feature) {
        OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .metricsFeature(feature)
                .start()
                .close();
    }
}
