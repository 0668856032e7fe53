package dev.outrigger.internal.jmx;

import java.util.ArrayList;
import java.util.List;

/** What the rules make of all {@linkplain PlainNumberSyntax plain numbers} at one leaf. Immutable. */
sealed interface OutcomeForNumbers {

    /** Stands for every number, where the {@link PatternAnalysis} has shown that all are matched alike. */
    Long ANY_NUMBER = 7L;

    /** The outcome depends on the number, and only these rules can match. */
    record Open(List<Rule> candidates) implements OutcomeForNumbers {}

    /**
     * Every number has the same outcome.
     *
     * @param operand the factor, or the constant
     */
    record Fixed(RuleOutcome outcome, Source source, double operand) implements OutcomeForNumbers {

        static final Fixed NO_MATCH = new Fixed(Match.Result.NO_MATCH.outcome(), Source.CONSTANT, Double.NaN);

        double number(Number value) {
            return switch (source) {
                case NUMBER -> value.doubleValue() * operand;
                case TEXT -> PlainNumberSyntax.parsed(value) * operand;
                case CONSTANT -> operand;
            };
        }
    }

    /** Where the number of a sample comes from. */
    enum Source {
        NUMBER,
        TEXT,
        CONSTANT
    }

    static OutcomeForNumbers of(RuleSet rules, Leaf leaf) {
        MatchInputs texts = new MatchInputs(leaf, ANY_NUMBER.toString());
        List<Rule> candidates = new ArrayList<>();
        for (Rule rule : rules.rules()) {
            boolean cache = rule.fields.cache();
            PatternAnalysis.Verdict verdict = rule.analysis.verdict(cache ? texts.whole(rule) : texts.head(rule));
            if (verdict == PatternAnalysis.Verdict.NEVER) {
                continue;
            }
            if (verdict == PatternAnalysis.Verdict.DEPENDS && !cache) {
                candidates.add(rule);
                continue;
            }
            try {
                Match match = Match.find(rule, texts);
                if (match == null) {
                    continue;
                }
                if (candidates.isEmpty()) {
                    return of(rules, rule, match);
                }
            } catch (Match.TooCostlyException e) {
                if (candidates.isEmpty()) {
                    return new Fixed(e.loss(rule), Source.CONSTANT, Double.NaN);
                }
            }
            candidates.add(rule);
            break;
        }
        return candidates.isEmpty() ? Fixed.NO_MATCH : new Open(rules.interner.share(List.copyOf(candidates)));
    }

    private static OutcomeForNumbers of(RuleSet rules, Rule rule, Match match) {
        ReplacementTemplate value = rule.value;
        boolean readsNumber = value != null && match.readsValue(value);
        // Parsing ignores the space that a group such as ":(.*)" captures.
        boolean readsOnlyNumber = value != null && match.expand(value).trim().equals(ANY_NUMBER.toString());
        if (match.seriesReadsValue() || (readsNumber && !readsOnlyNumber)) {
            return new Open(rules.interner.share(List.of(rule)));
        }
        Match.Result result = match.result(ANY_NUMBER, rules);
        if (value != null && !readsNumber) {
            return new Fixed(result.outcome(), Source.CONSTANT, result.number());
        }
        return new Fixed(result.outcome(), value == null ? Source.NUMBER : Source.TEXT, rule.fields.valueFactor());
    }
}
