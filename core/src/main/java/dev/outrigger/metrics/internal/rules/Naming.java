package dev.outrigger.metrics.internal.rules;

import dev.outrigger.metrics.MetricType;
import java.util.List;
import java.util.Locale;

/** How jmx_exporter turns text into the names of metrics and labels. */
public record Naming(boolean lowercaseNames, boolean lowercaseLabelNames, boolean inferCounters, boolean namesOf020) {

    private static final List<String> RESERVED_ENDINGS = List.of("_total", "_created", "_info", "_bucket");

    /** Puts an underscore before each capital that follows neither a capital nor an underscore, and lowers it. */
    static String snakeCase(String attribute) {
        StringBuilder snake = new StringBuilder(attribute.length() + 4);
        boolean separated = true;
        for (int i = 0; i < attribute.length(); i++) {
            char c = attribute.charAt(i);
            boolean capital = Character.isUpperCase(c);
            if (capital && !separated) {
                snake.append('_');
            }
            snake.append(Character.toLowerCase(c));
            separated = capital || c == '_';
        }
        return snake.toString();
    }

    /** Returns the name of a metric with its endings. */
    String metric(String text) {
        return lowercaseNames ? safe(text).toLowerCase(Locale.ROOT) : safe(text);
    }

    String label(String text) {
        return lowercaseLabelNames ? safe(text).toLowerCase(Locale.ROOT) : safe(text);
    }

    MetricType type(String metric, MetricType ofRule) {
        return inferCounters && metric.endsWith("_total") ? MetricType.COUNTER : ofRule;
    }

    /** Returns the name by which samples are grouped. */
    String family(String metric) {
        if (!namesOf020) {
            for (String ending : RESERVED_ENDINGS) {
                if (metric.endsWith(ending)) {
                    return family(metric.substring(0, metric.length() - ending.length()));
                }
            }
        }
        return metric;
    }

    private static String safe(String text) {
        StringBuilder safe = new StringBuilder(text.length() + 1);
        if (!text.isEmpty() && Character.isDigit(text.charAt(0))) {
            safe.append('_');
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == ':') {
                safe.append(c);
            } else if (safe.isEmpty() || safe.charAt(safe.length() - 1) != '_') {
                safe.append('_');
            }
        }
        return safe.toString();
    }
}
