package dev.outrigger.metrics.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusProtobufWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;

/**
 * Writes Prometheus' protobuf format with the writer of client_java. Loaded only if the host has enabled the format.
 *
 * <p>Each version of client_java has its own rules for names: some refuse a gauge {@code x_total}, others remove a suffix. So it gets a
 * snapshot with a placeholder, and the name is replaced in the message that it has written.
 */
final class ProtobufWriter {

    /** Field 1 with a length, which is the name, and the first field of a message. */
    private static final char NAME_TAG = 0x0A;

    private ProtobufWriter() {}

    /**
     * Writes a snapshot with at least one data point as one message.
     *
     * @param utf8 whether label names may have any character, which needs client_java 1.4
     */
    static void write(String name, MetricSnapshot snapshot, boolean utf8, Utf8Buffer out) throws IOException {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        if (utf8) {
            new PrometheusProtobufWriter().write(written, MetricSnapshots.of(snapshot), EscapingScheme.ALLOW_UTF8);
        } else {
            new PrometheusProtobufWriter().write(written, MetricSnapshots.of(snapshot));
        }
        byte[] message = written.toByteArray();
        int tag = 1;
        while (message[tag - 1] < 0) { // The length of the message.
            tag++;
        }
        if (message[tag] != NAME_TAG) {
            throw new IOException("the message of client_java does not start with the name");
        }
        byte[] encodedName = name.getBytes(UTF_8);
        Utf8Buffer fields = new Utf8Buffer(message.length + encodedName.length + Integer.BYTES);
        fields.put(NAME_TAG);
        putLength(fields, encodedName.length);
        fields.put(encodedName);
        fields.put(Arrays.copyOfRange(message, tag + 2 + message[tag + 1], message.length));
        putLength(out, fields.size());
        out.put(fields);
    }

    private static void putLength(Utf8Buffer out, int length) {
        int rest = length;
        for (; rest >= 0x80; rest >>>= 7) {
            out.put((char) ((rest & 0x7F) | 0x80));
        }
        out.put((char) rest);
    }
}
