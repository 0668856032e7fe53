package dev.outrigger.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an exposition as the series that Prometheus stores: one text for each, with name, sorted labels and value. */
final class ScrapedSeries {

    private static final String QUOTED = "\"((?:[^\"\\\\]|\\\\.)*)\"";
    private static final Pattern LABEL =
            Pattern.compile("(?:" + QUOTED + "|([^\"=,{}]+))(?:=" + QUOTED + ")?,?", Pattern.DOTALL);
    private static final Pattern NUMBER = Pattern.compile("[-+0-9]|Inf");
    private static final Pattern NAME = Pattern.compile("[^{ ]*");

    private ScrapedSeries() {}

    /** Reads the text format or OpenMetrics, with plain or quoted names. */
    static List<String> ofText(byte[] exposition) {
        return ofText(exposition, name -> name);
    }

    static List<String> ofText(byte[] exposition, UnaryOperator<String> labelNames) {
        List<String> series = new ArrayList<>();
        for (String line : new String(exposition, UTF_8).split("\n", -1)) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                addLine(line, labelNames, series);
            }
        }
        return series;
    }

    private static void addLine(String line, UnaryOperator<String> labelNames, List<String> series) {
        String name = NAME.matcher(line).results().findFirst().orElseThrow().group();
        Map<String, String> labels = new TreeMap<>();
        int at = name.length();
        if (line.charAt(at) == '{') {
            Matcher label = LABEL.matcher(line);
            for (at++; label.region(at, line.length()).lookingAt(); at = label.end()) {
                String key = label.group(1) == null ? label.group(2) : unescaped(label.group(1));
                if (label.group(3) == null) {
                    name = key;
                } else {
                    labels.put(labelNames.apply(key), unescaped(label.group(3)));
                }
            }
            at++;
        }
        add(name, labels, number(line.substring(at + 1).split(" ", -1)[0]), series);
    }

    private static String unescaped(String text) {
        return text.translateEscapes();
    }

    private static double number(String text) {
        return Double.parseDouble(text.endsWith("Inf") ? text + "inity" : text);
    }

    private static void add(String name, Map<String, String> labels, double value, List<String> series) {
        Map<String, String> stored = new TreeMap<>(labels);
        for (String number : List.of("le", "quantile")) {
            stored.computeIfPresent(
                    number, (key, text) -> NUMBER.matcher(text).lookingAt() ? "" + (number(text) + 0.0) : text);
        }
        if (!name.startsWith("x_scrape_errors")) {
            series.add(name + stored + " " + (value + 0.0));
        }
    }

    /** Reads delimited messages {@code io.prometheus.client.MetricFamily}. The numbers are those of the fields in {@code metrics.proto}. */
    static List<String> ofProtobuf(byte[] exposition) {
        List<String> series = new ArrayList<>();
        for (Message family : Message.delimited(exposition)) {
            for (Message metric : family.messages(4)) {
                addMetric(family.text(1), metric, series);
            }
        }
        return series;
    }

    private static void addMetric(String name, Message metric, List<String> series) {
        Map<String, String> labels = new TreeMap<>();
        metric.messages(1).forEach(pair -> labels.put(pair.text(1), pair.text(2)));
        for (int single : new int[] {2, 3, 5}) {
            metric.messages(single).forEach(value -> add(name, labels, value.number(1), series));
        }
        for (int field : new int[] {4, 7}) {
            for (Message distribution : metric.messages(field)) {
                add(name + "_count", labels, distribution.number(1), series);
                add(name + "_sum", labels, distribution.number(2), series);
                for (Message part : distribution.messages(3)) {
                    Map<String, String> more = new TreeMap<>(labels);
                    more.put(field == 4 ? "quantile" : "le", "" + part.number(field == 4 ? 1 : 2));
                    add(field == 4 ? name : name + "_bucket", more, part.number(field == 4 ? 2 : 1), series);
                }
            }
        }
    }

    /** A message of Protocol Buffers. The classes that client_java generates have another package in each version. */
    record Message(Map<Integer, List<Object>> fields) {

        static List<Message> delimited(byte[] bytes) {
            List<Message> messages = new ArrayList<>();
            for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
                messages.add(of(bytes(in)));
            }
            return messages;
        }

        private static Message of(byte[] bytes) {
            Map<Integer, List<Object>> fields = new HashMap<>();
            for (ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN); in.hasRemaining(); ) {
                int tag = (int) varint(in);
                Object value = switch (tag & 7) {
                    case 0 -> varint(in);
                    case 1 -> in.getDouble();
                    case 2 -> bytes(in);
                    default -> throw new AssertionError("tag " + tag);
                };
                fields.computeIfAbsent(tag >> 3, field -> new ArrayList<>()).add(value);
            }
            return new Message(fields);
        }

        private static byte[] bytes(ByteBuffer in) {
            byte[] bytes = new byte[(int) varint(in)];
            in.get(bytes);
            return bytes;
        }

        private static long varint(ByteBuffer in) {
            byte low = in.get();
            return low >= 0 ? low : (low & 0x7F) | varint(in) << 7;
        }

        List<Object> all(int field) {
            return fields.getOrDefault(field, List.of());
        }

        List<Message> messages(int field) {
            return all(field).stream().map(bytes -> of((byte[]) bytes)).toList();
        }

        String text(int field) {
            return all(field).isEmpty() ? "" : new String((byte[]) all(field).get(0), UTF_8);
        }

        double number(int field) {
            return all(field).isEmpty() ? 0 : ((Number) all(field).get(0)).doubleValue();
        }
    }
}
