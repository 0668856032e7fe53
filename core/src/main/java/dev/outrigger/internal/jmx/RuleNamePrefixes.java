package dev.outrigger.internal.jmx;

import dev.outrigger.internal.metrics.NameFilter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Tells from the literal prefixes of the rules' name templates whether a rule could produce a metric that a scraper has requested. It
 * compares only letters and digits, so there can be false positives, but no false negatives. Immutable.
 */
final class RuleNamePrefixes {

    private static final Pattern IGNORED = Pattern.compile("[^a-zA-Z0-9]+|total$");
    private static final Pattern FIRST_GROUP = Pattern.compile("\\$");

    private final NameFilter filter;
    private final List<String> requested;
    private final boolean byNamedRule;
    private final boolean hasDefaultNames;

    RuleNamePrefixes(RuleSet rules, NameFilter filter) {
        this.filter = filter;
        this.requested = filter.names().stream().map(RuleNamePrefixes::letters).toList();
        this.byNamedRule = rules.rules().stream()
                .map(rule -> rule.fields().name())
                .filter(Objects::nonNull)
                .anyMatch(template -> fits(FIRST_GROUP.split(template, 2)[0]));
        this.hasDefaultNames =
                rules.rules().stream().anyMatch(rule -> rule.fields().name() == null);
    }

    @SuppressWarnings("ReferenceEquality") // Must be cheap, since it is called for each MBean of a scrape.
    boolean isFor(NameFilter other) {
        return filter == other;
    }

    /** Returns whether an MBean of this domain could give a requested name. */
    boolean includeRequested(String domain) {
        return byNamedRule || (hasDefaultNames && fits(domain));
    }

    /** Tells whether a prefix fits a requested name. The name can be the shorter one, since suffixes such as {@code _info} are removed. */
    private boolean fits(String start) {
        String letters = letters(start);
        return requested.stream().anyMatch(name -> name.startsWith(letters) || letters.startsWith(name));
    }

    private static String letters(String name) {
        return IGNORED.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
