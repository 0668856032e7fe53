package dev.outrigger.internal.jmx;

import org.jspecify.annotations.Nullable;

/** The texts that rules see for one value of a leaf, each built once. For one thread. */
final class MatchInputs {

    private static final String CACHED_VALUE = "<cache>";

    final Leaf leaf;

    private final String value;
    private final @Nullable String[] heads = new String[2];
    private final @Nullable String[] wholes = new String[4];

    MatchInputs(Leaf leaf, String value) {
        this.leaf = leaf;
        this.value = value;
    }

    /** Returns the part of the text before the value. */
    String head(Rule rule) {
        int variant = rule.fields.snakeCase() ? 1 : 0;
        String head = heads[variant];
        if (head == null) {
            head = leaf.text(rule.fields.snakeCase()) + ": ";
            heads[variant] = head;
        }
        return head;
    }

    String value(Rule rule) {
        return rule.fields.cache() ? CACHED_VALUE : value;
    }

    String whole(Rule rule) {
        int variant = (rule.fields.snakeCase() ? 1 : 0) + (rule.fields.cache() ? 2 : 0);
        String whole = wholes[variant];
        if (whole == null) {
            whole = head(rule) + value(rule);
            wholes[variant] = whole;
        }
        return whole;
    }
}
