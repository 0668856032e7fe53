package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Gauge;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The charts of the JVM on a node that serves its MBeans. */
@Tag("slow")
class JvmChartsPageTest {

    private static final String SAMPLE = """
            return import('/page/metrics.js').then(async metrics => {
                for (let i = 0; i < 3; i++) {
                    await metrics.sample('node-1');
                }
                return metrics.history().map(series => `${series.title}: ${series.points.at(-1).value};`).join(' ');
            });
            """;

    private final OpsSidecarBuilder node = OpsSidecar.builder("node-1")
            .listen("127.0.0.1", 0)
            .metrics(JmxSource.of("java.lang:*"))
            .drainDelay(Duration.ZERO);

    @Test
    void theMBeansAreEnoughForBothCharts() {
        assertThat(lastPoints()).containsPattern("Heap: \\d{7,}; Time in GC: ");
    }

    @Test
    void aHeapThatARegistryReportsTooCountsOnce() {
        CollectorRegistry registry = new CollectorRegistry();
        Gauge.build("jvm_memory_bytes_used", "Used bytes.")
                .labelNames("area")
                .register(registry)
                .labels("heap")
                .set(42);
        node.metrics(SimpleclientSource.of(registry));

        assertThat(lastPoints()).contains("Heap: 42;");
    }

    private String lastPoints() {
        try (Browser browser = Browser.start();
                OpsSidecar sidecar = node.start()) {
            browser.open(sidecar.address().getPort());
            return browser.run(SAMPLE);
        }
    }
}
