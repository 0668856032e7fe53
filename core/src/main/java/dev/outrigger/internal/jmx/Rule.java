package dev.outrigger.internal.jmx;

import dev.outrigger.metrics.MetricType;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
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

    record Label(ReplacementTemplate name, ReplacementTemplate value) {}

    /** A rule without a pattern also matches a text with a line break. */
    private static final Pattern EVERYTHING = Pattern.compile(".*", Pattern.DOTALL);

    final Fields fields;
    final Pattern pattern;
    final PatternAnalysis analysis;
    final @Nullable ReplacementTemplate name;
    final @Nullable ReplacementTemplate help;
    final @Nullable ReplacementTemplate value;
    final List<Label> labels;

    /** The templates of the name, the help and the labels. */
    final List<ReplacementTemplate> seriesTemplates;

    private final int index;

    Rule(int index, Fields fields) {
        this.index = index;
        this.fields = fields;
        this.pattern = fields.pattern == null ? EVERYTHING : compile(fields.pattern);
        this.analysis = PatternParser.parse(fields.pattern == null ? "^(?s).*" : fields.pattern);
        Matcher groups = emptyMatch(pattern);
        this.name = fields.name == null ? null : ReplacementTemplate.parse(fields.name, groups);
        this.help = fields.help == null ? null : ReplacementTemplate.parse(fields.help, groups);
        this.value =
                fields.value == null || fields.value.isEmpty() ? null : ReplacementTemplate.parse(fields.value, groups);
        this.labels = fields.labels.entrySet().stream()
                .map(label -> new Label(
                        ReplacementTemplate.parse(label.getKey(), groups),
                        ReplacementTemplate.parse(label.getValue(), groups)))
                .toList();
        this.seriesTemplates = Stream.concat(
                        Stream.concat(Stream.ofNullable(name), Stream.ofNullable(help)),
                        labels.stream().flatMap(label -> Stream.of(label.name, label.value)))
                .toList();
    }

    /** Returns the expression that a whole text must match, or throws {@link IllegalArgumentException}. */
    public static Pattern compile(String pattern) {
        try {
            Pattern whole = Pattern.compile("^.*(?:" + pattern + ").*$");
            if (EmptyMatches.count(whole) > EmptyMatches.MAX) {
                throw new IllegalArgumentException("pattern: '" + pattern
                        + "' (expected: fewer repetitions and alternatives that match an empty text)");
            }
            return whole;
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "pattern: '" + pattern + "' (expected: a regular expression; " + e.getDescription() + ")", e);
        }
    }

    /** Returns what is wrong with the templates of a rule. */
    public static List<String> faults(Fields fields) {
        Rule rule = new Rule(0, fields);
        return Stream.concat(Stream.ofNullable(rule.value), rule.seriesTemplates.stream())
                .flatMap(template -> Stream.ofNullable(template.fault))
                .distinct()
                .toList();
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
        return new MatchInputs(leaf, String.valueOf(value)).whole(this);
    }

    @Override
    public String toString() {
        return origin();
    }

    /** Java 17 tells the names of a pattern's groups only through a successful match. */
    private static Matcher emptyMatch(Pattern pattern) {
        Matcher matcher = Pattern.compile("|" + pattern.pattern()).matcher("");
        if (!matcher.matches()) {
            throw new AssertionError("The empty alternative always matches.");
        }
        return matcher;
    }
}
