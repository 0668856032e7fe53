package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Renders families to the text that a client receives. */
public final class MetricsRenderer {

    private MetricsRenderer() {}

    static String text(MetricFamily... families) {
        return withoutErrors(ExpositionFormat.TEXT_0_0_4, families);
    }

    static String openMetrics(MetricFamily... families) {
        return withoutErrors(ExpositionFormat.OPENMETRICS_1_0_0, families);
    }

    public static String render(MetricsSnapshot collected, ExpositionFormat format, NameFilter filter) {
        return new String(readAll(collected.render(format, filter)), StandardCharsets.UTF_8);
    }

    public static String render(MetricsSnapshot collected, ExpositionFormat format) {
        return render(collected, format, NameFilter.everything());
    }

    public static byte[] bytes(MetricsSnapshot collected, ExpositionFormat format) {
        return readAll(collected.render(format, NameFilter.everything()));
    }

    public static byte[] lineByLine(MetricsSnapshot collected, ExpositionFormat format) {
        return readAll(collected.render(format, NameFilter.everything(), 1));
    }

    public static byte[] readAll(Exposition exposition) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Optional<ByteBuffer> chunk = exposition.next(); chunk.isPresent(); chunk = exposition.next()) {
            byte[] bytes = new byte[chunk.get().remaining()];
            chunk.get().get(bytes);
            all.writeBytes(bytes);
        }
        return all.toByteArray();
    }

    /** Removes the first family, which counts errors. */
    private static String withoutErrors(ExpositionFormat format, MetricFamily... families) {
        MetricsSource source = MetricsSource.of("test", List.of(families));
        String all = render(MetricsCollector.of("x", List.of(source)).collect(), format);
        int samples = all.indexOf("\nx_scrape_errors_total");
        return all.substring(all.indexOf('\n', samples + 1) + 1);
    }
}
