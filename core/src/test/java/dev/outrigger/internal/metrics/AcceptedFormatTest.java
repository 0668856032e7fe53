package dev.outrigger.internal.metrics;

import static dev.outrigger.internal.metrics.ExpositionFormat.OPENMETRICS_1_0_0;
import static dev.outrigger.internal.metrics.ExpositionFormat.TEXT_0_0_4;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Request;
import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.ops.FakeRequest;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AcceptedFormatTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/openmetrics-text",
                "application/openmetrics-text;version=1.0.0",
                "Application/OpenMetrics-Text; version=\"1.0.0\"; charset=utf-8",
                "application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,"
                        + "text/plain;version=0.0.4;q=0.5,*/*;q=0.1",
                "application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.6,"
                        + "application/openmetrics-text;version=0.0.1;q=0.5,text/plain;version=1.0.0;q=0.4,"
                        + "text/plain;version=0.0.4;q=0.3,*/*;q=0.2",
                "application/openmetrics-text, text/plain",
                "application/openmetrics-text, */*",
                "application/*",
                "text/plain;q=0, */*;q=0.1"
            })
    void openMetricsIsSelectedIfItIsPreferred(String accept) {
        assertThat(AcceptedFormat.format(accept, Set.of())).isEqualTo(OPENMETRICS_1_0_0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*/*",
                "text/plain",
                "text/*",
                "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8",
                "image/png",
                "application/openmetrics-text;q=0",
                "application/openmetrics-text;q=0, */*",
                "application/openmetrics-text;q=0.4, text/plain;q=0.5",
                "application/openmetrics-text;version=0.0.1,text/plain;version=0.0.4;q=0.5,*/*;q=0.1",
                "application/openmetrics-text;q=banana",
                "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited,*/*;q=0.1"
            })
    void textIsSelectedOtherwise(String accept) {
        assertThat(AcceptedFormat.format(accept, Set.of())).isEqualTo(TEXT_0_0_4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | false",
                "gzip | true",
                "GZip | true",
                "x-gzip | true",
                "gzip;q=0 | false",
                "gzip;q=0.000 | false",
                "gzip;q=0.001 | true",
                "deflate, gzip;q=1.0, *;q=0.5 | true",
                "* | true",
                "*;q=0 | false",
                "gzip;q=0, * | false",
                "gzip;q=0.5, identity;q=1 | false",
                "gzip;q=0.5, identity;q=0.5 | true",
                "identity | false",
                "br | false",
                "notgzip | false"
            })
    void gzipIsSelectedByItsWeight(String acceptEncoding, boolean expected) {
        assertThat(AcceptedFormat.acceptsGzip(acceptEncoding)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PROTO,application/openmetrics-text;version=1.0.0;q=0.8,*/*;q=0.1 | PROTOBUF | OPENMETRICS_1_0_0 | PROTOBUF",
                "PROTO;q=0.6,application/openmetrics-text;escaping=allow-utf-8;q=0.5 | PROTOBUF | OPENMETRICS_UTF8 | PROTOBUF_UTF8",
                "PROTO;q=0.4,text/plain;q=0.5 | TEXT_0_0_4 | TEXT_0_0_4 | TEXT_0_0_4",
                "PROTO;q=0 | TEXT_0_0_4 | TEXT_0_0_4 | TEXT_0_0_4",
                "application/vnd.google.protobuf | TEXT_0_0_4 | TEXT_0_0_4 | TEXT_0_0_4",
                "*/* | TEXT_0_0_4 | TEXT_0_0_4 | TEXT_0_0_4",
                "text/plain;version=1.0.0;escaping=allow-utf-8,application/openmetrics-text;q=0.5 | OPENMETRICS_1_0_0 | TEXT_UTF8 | TEXT_UTF8",
                "application/openmetrics-text;escaping=underscores | OPENMETRICS_1_0_0 | OPENMETRICS_1_0_0 | OPENMETRICS_1_0_0"
            })
    void aFeatureIsUsedIfItIsEnabledAndAskedFor(
            String header, ExpositionFormat withProtobuf, ExpositionFormat withUtf8, ExpositionFormat withBoth) {
        String accept = header.replace(
                "PROTO", "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited");
        assertThat(AcceptedFormat.format(accept, Set.of(MetricsFeature.PROTOBUF)))
                .isEqualTo(withProtobuf);
        assertThat(AcceptedFormat.format(accept, Set.of(MetricsFeature.UTF8_NAMES)))
                .isEqualTo(withUtf8);
        assertThat(AcceptedFormat.format(accept, Set.of(MetricsFeature.values())))
                .isEqualTo(withBoth);
    }

    @Test
    void isKeptWhileTheHeadersAreTheSame() {
        AcceptedFormat openMetrics = AcceptedFormat.of("application/openmetrics-text", "gzip", Set.of());

        Request same = FakeRequest.get("/metrics")
                .header("Accept", "application/openmetrics-text")
                .header("Accept-Encoding", "gzip");
        Request text = FakeRequest.get("/metrics").header("Accept-Encoding", "gzip");
        Request plain = FakeRequest.get("/metrics").header("Accept", "application/openmetrics-text");

        assertThat(AcceptedFormat.of(same, openMetrics, Set.of())).isSameAs(openMetrics);
        assertThat(AcceptedFormat.of(same, null, Set.of())).isEqualTo(openMetrics);
        assertThat(AcceptedFormat.of(text, openMetrics, Set.of()))
                .isEqualTo(new AcceptedFormat("", "gzip", TEXT_0_0_4, true));
        assertThat(AcceptedFormat.of(plain, openMetrics, Set.of()))
                .isEqualTo(new AcceptedFormat("application/openmetrics-text", "", OPENMETRICS_1_0_0, false));
    }
}
