package dev.outrigger.metrics.internal.rules;

import dev.outrigger.metrics.MetricType;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** One rule at its position in a {@link RuleSet}. Immutable, and equal only to itself. */
public final class Rule {

    /** A rule as it is written. */
    public record Fields(
            @Nullable String pattern,
            @Nullable String name,
            SortedMap<String, String> labels,
            @Nullable String help,
            @Nullable String value,
            double valueFactor,
            MetricType type,
            boolean snakeCase,
            boolean cache,
            @Nullable String origin) {}

    final Fields fields;
    final @Nullable Pattern pattern;

    private final int index;

    Rule(int index, Fields fields) {
        this.index = index;
        this.fields = fields;
        this.pattern = fields.pattern == null ? null : compile(fields.pattern);
    }

    /** Returns the expression that a whole text must match, or throws {@link IllegalArgumentException}. */
    public static Pattern compile(String pattern) {
        try {
            return Pattern.compile("^.*(?:" + pattern + ").*$");
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "pattern: '" + pattern + "' (expected: a regular expression; " + e.getDescription() + ")", e);
        }
    }

    /** Returns the position in {@link RuleSet#rules()}. */
    public int index() {
        return index;
    }

    /** Returns where the rule is written, such as {@code kafka.yml:12} or {@code rule 3}. */
    public String origin() {
        return fields.origin == null ? "rule " + (index + 1) : fields.origin;
    }

    public Fields fields() {
        return fields;
    }

    /** Returns the text that this rule sees. */
    public String text(Leaf leaf, Object value) {
        return leaf.text(fields.snakeCase) + ": " + (fields.cache ? "<cache>" : value);
    }

    @Override
    public String toString() {
        return origin();
    }
}
