package dev.outrigger.metrics.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.metrics.SampleSuffix;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives metrics and labels back the names that the host wrote, for one exposition.
 *
 * <p>Everything else works with the names that have underscores: they decide what is merged, what clashes and what a filter selects. So
 * a scraper gets the same series with either kind of names. Text is written with them too, and rewritten here.
 *
 * @see <a href="https://prometheus.io/docs/instrumenting/escaping_schemes/">Escaping schemes</a>
 */
final class Utf8Names {

    private static final int COMMENT_LENGTH = "# TYPE ".length();

    /** By the names of families and samples. Only of those families that have other names. */
    private final Map<String, Original> originals = new HashMap<>();

    /** @param withBase whether the name without a suffix belongs to this family */
    void add(CollectedFamily family, boolean withBase) {
        if (!(family.family() instanceof LibraryFamily library)) {
            return;
        }
        String escaped = family.name().base();
        String base = originalBase(family);
        Map<String, String> labels = new HashMap<>();
        library.addOriginalLabelNames(labels);
        if (base.equals(escaped) && labels.isEmpty()) {
            return;
        }
        if (withBase) {
            originals.put(escaped, new Original(base, labels));
        }
        for (SampleSuffix suffix : family.type().suffixes()) {
            originals.put(escaped + suffix.text(), new Original(base + suffix.text(), labels));
        }
    }

    /** Returns the name that the host wrote, without the suffix of the type. */
    static String originalBase(CollectedFamily family) {
        String escaped = family.name().base();
        String name = family.family() instanceof LibraryFamily library ? library.originalName() : escaped;
        return name.substring(0, name.offsetByCodePoints(0, escaped.length()));
    }

    String ofMetric(String name) {
        Original original = originals.get(name);
        return original == null ? name : original.name;
    }

    String ofLabel(String metric, String name) {
        Original original = originals.get(metric);
        return original == null ? name : original.labels.getOrDefault(name, name);
    }

    /** Returns whole lines of a text format with the original names. */
    ByteBuffer rewrite(Utf8Buffer lines) {
        if (originals.isEmpty()) {
            return lines.view();
        }
        String text = lines.toString();
        StringBuilder out = new StringBuilder(text.length() * 5 / 4);
        for (int start = 0, end; start < text.length(); start = end) {
            end = text.indexOf('\n', start) + 1;
            String line = text.substring(start, end);
            if (line.startsWith("#")) {
                comment(line, out);
            } else {
                sample(line, out);
            }
        }
        return ByteBuffer.wrap(out.toString().getBytes(UTF_8));
    }

    private void comment(String line, StringBuilder out) {
        int end = line.indexOf(' ', COMMENT_LENGTH);
        if (end < 0) {
            out.append(line);
            return;
        }
        String name = ofMetric(line.substring(COMMENT_LENGTH, end));
        // Prometheus rejects the scrape if the unit follows a dot.
        if (!line.startsWith("# UNIT")
                || name.endsWith("_" + line.substring(end).strip())) {
            out.append(line, 0, COMMENT_LENGTH)
                    .append(FamilyName.isValid(name) ? name : quoted(name))
                    .append(line, end, line.length());
        }
    }

    /** Writes {@code a_b{c_d="1"} 2} as <code>{"a.b","c.d"="1"} 2</code>. */
    private void sample(String line, StringBuilder out) {
        int at = 0;
        while (line.charAt(at) != '{' && line.charAt(at) != ' ') {
            at++;
        }
        String escaped = line.substring(0, at);
        String name = ofMetric(escaped);
        boolean inBraces = !FamilyName.isValid(name);
        out.append(inBraces ? "{" + quoted(name) : name);
        if (inBraces && line.charAt(at) == ' ') {
            out.append('}');
        }
        while (line.charAt(at) == '{' || line.charAt(at) == ',') {
            int equals = line.indexOf('=', at);
            int end = endOfValue(line, equals);
            String label = ofLabel(escaped, line.substring(at + 1, equals));
            out.append(inBraces ? ',' : line.charAt(at))
                    .append(LabelName.isValid(label) ? label : quoted(label))
                    .append(line, equals, end);
            at = end;
        }
        out.append(line, at, line.length());
    }

    /** Returns the position after the closing quote of an encoded label value. */
    static int endOfValue(String text, int equalsSign) {
        int at = equalsSign + 2;
        while (text.charAt(at) != '"') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    private static String quoted(String name) {
        return '"' + name.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    private record Original(String name, Map<String, String> labels) {}
}
