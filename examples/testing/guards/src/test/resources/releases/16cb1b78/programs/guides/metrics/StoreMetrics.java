import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

class StoreMetrics {

    static MetricsSource of(AtomicLong writes, Map<String, Long> rowsByTable) {
        return MetricsSource.of("store", List.of(
                MetricFamily.counter("store_writes", "Writes since the start.", writes::get),
                MetricFamily.ofEach(MetricType.GAUGE, "store_rows", "Rows of a table.",
                        () -> List.copyOf(rowsByTable.entrySet()), table -> Labels.of("table", table.getKey()), Map.Entry::getValue)));
    }
}
