package dev.outrigger.internal.jmx;

import java.util.List;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** A rule that has matched a text, and the sample that it makes of it. For one thread. */
final class Match {

    private final Rule rule;
    private final MatchInputs texts;
    private final Matcher groups;

    /** An outcome, and the number if it is a series. */
    record Result(RuleOutcome outcome, double number) {

        static final Result NO_MATCH = new Result(new RuleOutcome.Dropped(null, "no rule matches"));

        Result(RuleOutcome outcome) {
            this(outcome, Double.NaN);
        }
    }

    /** Thrown if a pattern cannot tell whether it matches. The message is the cause of the loss. */
    static final class TooCostlyException extends Exception {

        private static final long serialVersionUID = 1;

        private TooCostlyException(String reason) {
            super(reason, null, false, false);
        }

        RuleOutcome.Lost loss(Rule rule) {
            return new RuleOutcome.Lost(rule, String.valueOf(getMessage()));
        }
    }

    private Match(Rule rule, MatchInputs texts, Matcher groups) {
        this.rule = rule;
        this.texts = texts;
        this.groups = groups;
    }

    /** Returns the match of a rule, or null if there is none. */
    static @Nullable Match find(Rule rule, MatchInputs texts) throws TooCostlyException {
        Matcher groups = rule.pattern.matcher(MatchBudget.limit(texts.whole(rule)));
        try {
            return groups.matches() ? new Match(rule, texts, groups) : null;
        } catch (MatchBudget.ExceededException e) {
            throw new TooCostlyException("The pattern backtracks too much on this text. Begin it with literal text,"
                    + " replace .* by a narrower class such as [^,]*, or exclude the attribute.");
        } catch (StackOverflowError e) {
            throw new TooCostlyException("The pattern overflows the stack on this text. Repeat a class instead of a"
                    + " group, as in [ab]* for (a|b)*, or exclude the attribute.");
        } catch (RuntimeException e) { // Java 17 compiles [\wa&&] and \b{g}, and can then throw on them.
            throw new TooCostlyException("Java's matcher fails on the pattern. Write it in another way.");
        }
    }

    /** Returns whether the name, the help or a label holds a part of the value. */
    boolean seriesReadsValue() {
        return rule.seriesTemplates.stream().anyMatch(this::readsValue);
    }

    boolean readsValue(ReplacementTemplate template) {
        return !rule.fields.cache() && template.readsFrom(texts.head(rule).length(), groups);
    }

    String expand(ReplacementTemplate template) {
        return template.expand(groups, texts.whole(rule));
    }

    /** Returns the sample. A value that would give no sample anyway counts as dropped and not as lost, even if the rule is faulty. */
    Result result(Object value, RuleSet rules) {
        double number;
        if (rule.value != null && rule.value.fault != null) {
            return new Result(new RuleOutcome.Lost(rule, rule.value.fault));
        } else if (rule.value != null) {
            try {
                number = Double.parseDouble(expand(rule.value)) * rule.fields.valueFactor();
            } catch (NumberFormatException e) {
                return new Result(new RuleOutcome.Dropped(rule, "the rule's value is not a number"));
            }
        } else if (value instanceof Number given) {
            number = given.doubleValue() * rule.fields.valueFactor();
        } else if (value instanceof Boolean flag) {
            number = flag ? 1 : 0;
        } else {
            return new Result(new RuleOutcome.Dropped(rule, "the value is text, and the rule sets no value"));
        }
        // A string can be long, and the interner would keep its parts after the MBean is gone.
        return new Result(series(rules.naming(), value instanceof String ? null : rules.interner), number);
    }

    private RuleOutcome series(ExporterNaming naming, @Nullable Interner interner) {
        String name = naming.metric(rule.name == null ? defaultName() : expand(rule.name));
        if (name.isEmpty() && (rule.name == null || rule.name.fault == null)) {
            return new RuleOutcome.Dropped(rule, "the name is empty");
        }
        for (ReplacementTemplate template : rule.seriesTemplates) {
            if (template.fault != null) {
                return new RuleOutcome.Lost(rule, template.fault);
            }
        }
        LabelSetBuilder labels = labels(naming);
        String fault = labels.fault();
        if (fault != null) {
            return new RuleOutcome.Lost(rule, fault);
        }
        String value = texts.value(rule);
        int colon = value.lastIndexOf(':');
        return new Series(
                rule,
                texts.leaf,
                share(naming.family(name), interner),
                naming.type(name, rule.fields.type()),
                labels.encode(interner),
                rule.help == null ? null : share(expand(rule.help), interner),
                colon < 0 ? null : value.substring(0, colon));
    }

    private String defaultName() {
        Leaf leaf = texts.leaf;
        StringBuilder name = new StringBuilder(leaf.domain());
        if (!leaf.keys().isEmpty()) {
            name.append('_').append(leaf.keys().get(0).value());
        }
        leaf.path().forEach(outer -> name.append('_').append(outer));
        return name.append('_').append(leaf.attribute(rule.fields.snakeCase())).toString();
    }

    private LabelSetBuilder labels(ExporterNaming naming) {
        LabelSetBuilder labels = new LabelSetBuilder(naming);
        if (rule.name == null) {
            List<Leaf.Key> keys = texts.leaf.keys();
            keys.stream().skip(1).forEach(key -> labels.add(key.name(), key.value()));
        }
        for (Rule.Label label : rule.labels) {
            String name = expand(label.name());
            String value = expand(label.value());
            if (!name.isEmpty() && !value.isEmpty()) {
                labels.add(name, value);
            }
        }
        return labels;
    }

    private static String share(String text, @Nullable Interner interner) {
        return interner == null ? text : interner.share(text);
    }
}
