package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;

/**
 * The formats in which Prometheus reads metrics.
 *
 * @see <a href="https://prometheus.io/docs/instrumenting/exposition_formats/">Exposition formats</a>
 */
public enum ExpositionFormat {
    /** The text format 0.0.4, which all clients support. */
    TEXT_0_0_4("text/plain; version=0.0.4; charset=utf-8"),
    /** OpenMetrics 1.0.0, which also has units and exemplars. */
    OPENMETRICS_1_0_0("application/openmetrics-text; version=1.0.0; charset=utf-8"),
    /** Protocol Buffers, which also have native histograms. */
    PROTOBUF("application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited"),
    /** The text format with any character in names. */
    TEXT_UTF8("text/plain; version=1.0.0; charset=utf-8; escaping=allow-utf-8"),
    /** OpenMetrics with any character in names. */
    OPENMETRICS_UTF8(OPENMETRICS_1_0_0.contentType + "; escaping=allow-utf-8"),
    /** Protocol Buffers with any character in names. */
    PROTOBUF_UTF8(PROTOBUF.contentType + "; escaping=allow-utf-8");

    private final String contentType;

    ExpositionFormat(String contentType) {
        this.contentType = contentType;
    }

    /** Returns the value of the header {@code Content-Type}. */
    public String contentType() {
        return contentType;
    }

    /** Returns whether this is one of the two binary formats. */
    public boolean isProtobuf() {
        return this == PROTOBUF || this == PROTOBUF_UTF8;
    }

    /**
     * Writes a sample in the protobuf format, to find out whether the class path has the writer for it.
     *
     * @throws LinkageError if a class or method is missing
     * @throws UnsupportedOperationException if client_java does not find its implementation
     */
    public static void tryProtobuf(boolean utf8Names) {
        RecordedSamples samples = new RecordedSamples(MetricType.GAUGE, 1);
        samples.add(FixedLabels.NONE, 1);
        Family family = new Family(FamilyMetadata.of("up", MetricType.GAUGE, "", ""), samples, false);
        ProtobufWriter.of(
                ProtobufRepair.repair(family, NameFilter.everything(), utf8Names, error -> {})
                        .get(0),
                utf8Names);
    }

    boolean hasUtf8Names() {
        return this == TEXT_UTF8 || this == OPENMETRICS_UTF8 || this == PROTOBUF_UTF8;
    }

    boolean isOpenMetrics() {
        return this == OPENMETRICS_1_0_0 || this == OPENMETRICS_UTF8;
    }
}
