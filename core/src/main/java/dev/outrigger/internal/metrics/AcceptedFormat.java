package dev.outrigger.internal.metrics;

import dev.outrigger.http.Request;
import dev.outrigger.internal.http.AcceptMatch;
import dev.outrigger.internal.http.QualityValue;
import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.ops.UnsupportedLibraryException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The format and the compression that a scraper prefers. Immutable.
 *
 * @param format the exposition format that follows from it
 * @param gzip whether the scraper accepts a compressed body
 */
record AcceptedFormat(String accept, String acceptEncoding, ExpositionFormat format, boolean gzip) {

    static final String PROTOBUF = "application/vnd.google.protobuf";

    /**
     * Checks that the formats can be written that a host has enabled.
     *
     * @throws UnsupportedLibraryException if the writer of the protobuf format is missing or too old
     */
    static void requireWriters(Set<MetricsFeature> features) {
        boolean utf8 = features.contains(MetricsFeature.UTF8_NAMES);
        try {
            if (features.contains(MetricsFeature.PROTOBUF)) {
                ExpositionFormat.tryProtobuf(utf8);
            }
        } catch (RuntimeException | LinkageError e) {
            throw new UnsupportedLibraryException(
                    "The metrics feature protobuf needs io.prometheus:prometheus-metrics-exposition-formats "
                            + (utf8 ? "1.4 (with utf8-names)" : "1.3.10")
                            + " or newer, in the version of the other jars of client_java. Add it, or disable the feature.",
                    e);
        }
    }

    static AcceptedFormat of(String accept, String acceptEncoding, Set<MetricsFeature> features) {
        return new AcceptedFormat(accept, acceptEncoding, format(accept, features), acceptsGzip(acceptEncoding));
    }

    /**
     * Returns the format of a request: the latest one if the headers are the same. Scrapers send the same headers each time, and parsing them takes
     * as long as collecting a small registry.
     */
    static AcceptedFormat of(Request request, @Nullable AcceptedFormat latest, Set<MetricsFeature> features) {
        String accept = String.join(",", request.headers("Accept"));
        String encoding = String.join(",", request.headers("Accept-Encoding"));
        if (latest != null && latest.accept.equals(accept) && latest.acceptEncoding.equals(encoding)) {
            return latest;
        }
        return of(accept, encoding, features);
    }

    /**
     * Selects the format by the value of {@code Accept}. Never refuses, since every scraper reads the text format. Selects
     * OpenMetrics if its {@linkplain AcceptMatch#isPreferredOver weight} is higher, or equal and the scraper names it; protobuf only if the
     * scraper names it. UTF-8 names may be asked for in any range, since Prometheus does not repeat that for protobuf.
     */
    static ExpositionFormat format(String accept, Set<MetricsFeature> features) {
        List<QualityValue> ranges = QualityValue.parse(accept);
        boolean utf8 = features.contains(MetricsFeature.UTF8_NAMES)
                && ranges.stream().anyMatch(range -> range.weight() > 0 && has(range, "escaping", "allow-utf-8"));
        AcceptMatch openMetrics = AcceptMatch.ofVersion(ranges, "application/openmetrics-text", "1.0.0");
        AcceptMatch text = AcceptMatch.ofVersion(ranges, "text/plain", "0.0.4");
        AcceptMatch newText = AcceptMatch.ofVersion(ranges, "text/plain", "1.0.0");
        if (utf8 && newText.isExact() && newText.isPreferredOver(text)) {
            text = newText;
        }
        double rival = Math.max(openMetrics.weight(), text.weight());
        if (features.contains(MetricsFeature.PROTOBUF)
                && ranges.stream().anyMatch(range -> isProtobuf(range) && range.weight() >= rival)) {
            return utf8 ? ExpositionFormat.PROTOBUF_UTF8 : ExpositionFormat.PROTOBUF;
        }
        if (openMetrics.isPreferredOver(text)) {
            return utf8 ? ExpositionFormat.OPENMETRICS_UTF8 : ExpositionFormat.OPENMETRICS_1_0_0;
        }
        return utf8 ? ExpositionFormat.TEXT_UTF8 : ExpositionFormat.TEXT_0_0_4;
    }

    private static boolean isProtobuf(QualityValue range) {
        return range.value().equals(PROTOBUF)
                && range.weight() > 0
                && has(range, "proto", "io.prometheus.client.MetricFamily")
                && has(range, "encoding", "delimited");
    }

    private static boolean has(QualityValue range, String parameter, String value) {
        return value.equals(range.parameters().get(parameter));
    }

    /** Tells whether a client that sends this value of {@code Accept-Encoding} accepts gzip. */
    static boolean acceptsGzip(String acceptEncoding) {
        List<QualityValue> codings = QualityValue.parse(acceptEncoding);
        double gzip = weightOf(codings, "gzip")
                .or(() -> weightOf(codings, "x-gzip"))
                .or(() -> weightOf(codings, "*"))
                .orElse(0.0);
        double identity = weightOf(codings, "identity").orElse(0.0);
        return gzip > 0 && gzip >= identity;
    }

    private static Optional<Double> weightOf(List<QualityValue> codings, String coding) {
        return codings.stream()
                .filter(candidate -> candidate.value().equals(coding))
                .map(QualityValue::weight)
                .findFirst();
    }
}
