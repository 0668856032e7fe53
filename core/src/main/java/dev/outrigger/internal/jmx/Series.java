package dev.outrigger.internal.jmx;

import dev.outrigger.internal.metrics.FixedLabels;
import dev.outrigger.metrics.MetricType;
import org.jspecify.annotations.Nullable;

/**
 * The series of a leaf, before samples are grouped. A {@link RuleCache} returns the same instance while no component changes.
 *
 * @param name a valid name. The reserved endings are removed and {@code _total} is not yet added, unless the names are
 *     those of jmx_exporter 0.20
 * @param type gauge, counter or unknown
 * @param labels sorted by name
 * @param ownHelp the help that the rule sets; null for the default, which is built on demand because few series need it
 * @param valueHead the value up to its last colon, if it has one and the rule sees it
 */
public record Series(
        Rule rule,
        Leaf leaf,
        String name,
        MetricType type,
        FixedLabels labels,
        @Nullable String ownHelp,
        @Nullable String valueHead)
        implements RuleOutcome {

    /** Returns the help text. It may be built at each call. */
    public String help() {
        if (ownHelp != null) {
            return ownHelp;
        }
        String source =
                leaf.domain() + ":name=" + key("name") + ",type=" + key("type") + ",attribute=" + leaf.attribute();
        String description = leaf.description();
        return description == null || description.equals(leaf.attribute()) ? source : description + " " + source;
    }

    /** Returns the value of the label {@code _objectname}: the matched text before its last colon. Built at each call. */
    public String objectName() {
        String text = leaf.text(rule.fields.snakeCase());
        return valueHead == null ? text : text + ": " + valueHead;
    }

    private @Nullable String key(String name) {
        for (Leaf.Key key : leaf.keys()) {
            if (key.name().equals(name)) {
                return key.value();
            }
        }
        return null;
    }
}
