package dev.outrigger.internal.jmx;

import dev.outrigger.metrics.MetricType;
import java.util.List;
import java.util.Locale;

/** How jmx_exporter turns text into the names of metrics and labels. */
public record ExporterNaming(
        boolean lowercaseNames, boolean lowercaseLabelNames, boolean inferCounters, boolean namesOf020) {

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

    /** Converts text to a valid metric name. Keeps reserved suffixes such as {@code _total}. */
    String metric(String text) {
        return lowercaseNames ? safe(text).toLowerCase(Locale.ROOT) : safe(text);
    }

    String label(String text) {
        return lowercaseLabelNames ? safe(text).toLowerCase(Locale.ROOT) : safe(text);
    }

    MetricType type(String metric, MetricType ofRule) {
        return inferCounters && metric.endsWith("_total") ? MetricType.COUNTER : ofRule;
    }

    /** Returns the family name: the metric name without reserved suffixes, except for 0.20. A name that is only a suffix loses its underscore. */
    String family(String metric) {
        int end = metric.length();
        int start = namesOf020 ? -1 : startOfEnding(metric, end);
        while (start > 0) {
            end = start;
            start = startOfEnding(metric, end);
        }
        return metric.substring(start == 0 ? 1 : 0, end);
    }

    private static int startOfEnding(String metric, int end) {
        for (String ending : RESERVED_ENDINGS) {
            if (metric.startsWith(ending, end - ending.length())) {
                return end - ending.length();
            }
        }
        return -1;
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
            } else if (i == 0 || safe.charAt(safe.length() - 1) != '_') {
                safe.append('_');
            }
        }
        return safe.toString();
    }
}
