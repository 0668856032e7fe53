import dev.outrigger.metrics.PrometheusSource;
import dev.outrigger.netty.OpsSidecar;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

public class MeteredNode {

    public static void main(String[] args) throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(start(8080)::close));
        Thread.currentThread().join();
    }

    static OpsSidecar start(int port) {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, PrometheusSource.newRegistry(), Clock.SYSTEM);
        new JvmMemoryMetrics().bindTo(meters);
        meters.counter("orders.placed", "shop", "north").increment();

        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port)
                .metrics(PrometheusSource.of(meters.getPrometheusRegistry()))
                .start();
    }
}
