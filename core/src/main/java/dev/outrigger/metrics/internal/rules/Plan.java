package dev.outrigger.metrics.internal.rules;

import dev.outrigger.metrics.internal.model.FixedLabels;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** Remembers what the rules make of one leaf. For one thread at a time. */
public final class Plan {

    private final RuleSet rules;
    private final Leaf leaf;
    private @Nullable Outcome last;
    private double number;

    Plan(RuleSet rules, Leaf leaf) {
        this.rules = rules;
        this.leaf = leaf;
    }

    public Leaf leaf() {
        return leaf;
    }

    /**
     * Returns false if the rules drop every primitive or boxed number, {@code BigInteger} and {@code BigDecimal} at this
     * leaf, so that an attribute of such a type need not be read.
     */
    public boolean wantsNumbers() {
        return true;
    }

    /**
     * Returns what the rules make of a value. Allocates nothing for a number whose series is fixed, or for the string or
     * boolean of the previous call. Throws only what a {@code Number} of the host's own class throws.
     *
     * @param value a {@code Number}, {@code Boolean} or {@code String}. The caller converts dates and enums
     */
    public Outcome apply(Object value) {
        Outcome outcome = match(value);
        if (!outcome.equals(last)) {
            last = outcome;
        }
        return last;
    }

    /** Returns the number of the sample, with its factor, after {@link #apply} has returned a {@link Series}. */
    public double number() {
        return number;
    }

    private Outcome match(Object value) {
        for (Rule rule : rules.rules()) {
            Matcher m = (rule.pattern == null ? Rule.compile("") : rule.pattern).matcher(rule.text(leaf, value));
            if (m.matches()) {
                try {
                    return series(rule, m, value);
                } catch (NumberFormatException e) {
                    return new Outcome.Dropped(rule, "the value is not a number");
                } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                    return new Outcome.Lost(rule, "A template or a name is invalid. Correct the rule.");
                }
            }
        }
        return new Outcome.Dropped(null, "no rule matches");
    }

    private Outcome series(Rule rule, Matcher m, Object value) {
        Rule.Fields f = rule.fields;
        Naming naming = rules.naming();
        if (f.value() != null && !f.value().isEmpty()) {
            number = Double.parseDouble(m.replaceAll(f.value())) * f.valueFactor();
        } else if (value instanceof Number n) {
            number = n.doubleValue() * f.valueFactor();
        } else if (value instanceof Boolean b) {
            number = b ? 1 : 0;
        } else {
            return new Outcome.Dropped(rule, "the value is not a number");
        }
        Map<String, String> labels = new TreeMap<>();
        String name;
        if (f.name() == null) {
            name = leaf.domain() + "_" + leaf.keys().get(0).value() + "_" + String.join("_", leaf.path()) + "_"
                    + leaf.attribute(f.snakeCase());
            leaf.keys().stream().skip(1).forEach(key -> labels.put(naming.label(key.name()), key.value()));
        } else {
            name = m.replaceAll(f.name());
            f.labels().forEach((k, v) -> labels.put(naming.label(m.replaceAll(k)), m.replaceAll(v)));
            labels.entrySet().removeIf(e -> e.getKey().isEmpty() || e.getValue().isEmpty());
        }
        name = naming.metric(name);
        if (name.isEmpty()) {
            return new Outcome.Dropped(rule, "the name is empty");
        }
        FixedLabels fixed = FixedLabels.of(List.copyOf(labels.keySet()), List.copyOf(labels.values()));
        String help = f.help() == null ? null : m.replaceAll(f.help());
        return new Series(rule, leaf, naming.family(name), naming.type(name, f.type()), fixed, help, null);
    }
}
