package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.metrics.Exposition;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsSnapshot;
import dev.outrigger.internal.metrics.NameFilter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Formats the metrics of a node as a scraper receives them. */
final class MetricsText {

    private MetricsText() {}

    static List<String> of(TestNode node) {
        return of(node, ExpositionFormat.TEXT_0_0_4);
    }

    static List<String> of(TestNode node, ExpositionFormat format) {
        return of(node.sidecar, format);
    }

    static List<String> of(TestSidecar sidecar, ExpositionFormat format) {
        MetricsSnapshot collected =
                MetricsCollector.of("outrigger", sidecar.sources).collect();
        Exposition exposition = collected.render(format, NameFilter.everything());
        StringBuilder text = new StringBuilder();
        for (Optional<ByteBuffer> piece = exposition.next(); piece.isPresent(); piece = exposition.next()) {
            text.append(UTF_8.decode(piece.get()));
        }
        return text.toString().lines().toList();
    }
}
