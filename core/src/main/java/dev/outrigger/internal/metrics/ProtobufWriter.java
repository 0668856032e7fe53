package dev.outrigger.internal.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusProtobufWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Writes one message {@code MetricFamily} of Prometheus' protobuf format. Loaded only if the host has enabled the format.
 *
 * <p>The name and the help are written here. client_java encodes the type and the series, one batch at a time. A message
 * begins with its length, so all its bytes are in memory before the first is written.
 */
final class ProtobufWriter implements FamilyWriter {

    /** The tags of the fields 1 to 3, with which a message begins. */
    private static final char NAME = 0x0A;

    private static final char HELP = 0x12;
    private static final char TYPE = 0x18;
    private static final int TYPE_BYTES = 2;

    private final Deque<byte[]> pieces = new ArrayDeque<>();

    private ProtobufWriter() {}

    /** Encodes a message. UTF-8 names need client_java 1.4. */
    public static FamilyWriter of(ProtobufRepair.Message message, boolean utf8Names) {
        ProtobufWriter writer = new ProtobufWriter();
        Deque<byte[]> pieces = writer.pieces;
        message.batches().forEachOrdered(batch -> {
            byte[] encoded = encode(batch, utf8Names);
            int from = positionOfType(encoded) + (pieces.isEmpty() ? 0 : TYPE_BYTES);
            pieces.add(Arrays.copyOfRange(encoded, from, encoded.length));
        });
        pieces.addFirst(field(HELP, message.help()));
        pieces.addFirst(field(NAME, message.name()));
        pieces.addFirst(varint(pieces.stream().mapToLong(piece -> piece.length).sum()));
        return writer;
    }

    @Override
    public boolean writeUpTo(Utf8Buffer out, int bytes) {
        while (out.size() < bytes && !pieces.isEmpty()) {
            out.put(pieces.remove());
        }
        return pieces.isEmpty();
    }

    private static byte[] encode(MetricSnapshot batch, boolean utf8Names) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            if (utf8Names) {
                new PrometheusProtobufWriter().write(out, MetricSnapshots.of(batch), EscapingScheme.ALLOW_UTF8);
            } else {
                new PrometheusProtobufWriter().write(out, MetricSnapshots.of(batch));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** client_java encodes only whole messages, so this skips the length and the short name of a batch. */
    private static int positionOfType(byte[] message) {
        int name = 1;
        while (message[name - 1] < 0) {
            name++;
        }
        int type = name + 2 + message[name + 1];
        if (message[name] != NAME || message[type] != TYPE) {
            throw new IllegalStateException("the message of client_java does not start with the name and the type");
        }
        return type;
    }

    private static byte[] field(char tag, String text) {
        byte[] encoded = text.getBytes(UTF_8);
        Utf8Buffer out = new Utf8Buffer(encoded.length + Integer.BYTES);
        out.put(tag);
        out.put(varint(encoded.length));
        out.put(encoded);
        return out.toByteArray();
    }

    private static byte[] varint(long number) {
        Utf8Buffer out = new Utf8Buffer(Integer.BYTES);
        long rest = number;
        for (; rest >= 0x80; rest >>>= 7) {
            out.put((char) ((rest & 0x7F) | 0x80));
        }
        out.put((char) rest);
        return out.toByteArray();
    }
}
