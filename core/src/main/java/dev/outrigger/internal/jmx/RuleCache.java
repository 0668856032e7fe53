package dev.outrigger.internal.jmx;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Remembers what the rules make of one leaf. For one thread at a time. */
public final class RuleCache {

    /** After a match that was too costly, this many new values reuse its outcome, so that not every scrape repeats the work. */
    private static final int PAUSE = 15;

    private final RuleSet rules;
    private final Leaf leaf;

    private @Nullable OutcomeForNumbers forNumbers;

    /** The value that has given {@link #last} and {@link #number}, if it is immutable and had to be matched. */
    private @Nullable Object lastValue;

    private RuleOutcome last = Match.Result.NO_MATCH.outcome();
    private double number;
    private int pause;

    RuleCache(RuleSet rules, Leaf leaf) {
        this.rules = rules;
        this.leaf = leaf;
    }

    /**
     * Returns false if the rules drop every primitive or boxed number, {@code BigInteger} and {@code BigDecimal} at this
     * leaf, so that an attribute of such a type need not be read.
     */
    public boolean wantsNumbers() {
        return !(forNumbers() instanceof OutcomeForNumbers.Fixed fixed
                && fixed.outcome() instanceof RuleOutcome.Dropped);
    }

    /**
     * Returns what the rules make of a value. Allocates nothing for a boxed number whose series is fixed, or for the
     * string or boolean of the previous call. Throws only what a {@code Number} of the host's own class throws.
     *
     * @param value a {@code Number}, {@code Boolean} or {@code String}. The caller converts dates and enums
     */
    public RuleOutcome apply(Object value) {
        OutcomeForNumbers decision =
                value instanceof Number given && PlainNumberSyntax.isPlain(given) ? forNumbers() : null;
        if (decision instanceof OutcomeForNumbers.Fixed fixed) {
            number = fixed.number((Number) value);
            lastValue = null;
            pause = 0;
            last = fixed.outcome();
        } else if (lastValue == null || !lastValue.equals(value)) {
            update(decision instanceof OutcomeForNumbers.Open open ? open.candidates() : rules.rules(), value);
        }
        return last;
    }

    /** Returns the number of the sample, with its factor, after {@link #apply} has returned a {@link Series}. */
    public double number() {
        return number;
    }

    /** Returns false if all values of the same class as this value give the same series, or if none of them gives a series. */
    public boolean dependsOn(Object value) {
        if (value instanceof Number given && PlainNumberSyntax.isPlain(given)) {
            return forNumbers() instanceof OutcomeForNumbers.Open;
        }
        return !(value instanceof String) || rules.setsValues();
    }

    OutcomeForNumbers forNumbers() {
        if (forNumbers == null) {
            forNumbers = OutcomeForNumbers.of(rules, leaf);
        }
        return forNumbers;
    }

    private void update(List<Rule> candidates, Object value) {
        String text = String.valueOf(value.toString());
        MatchInputs texts = new MatchInputs(leaf, text);
        // Skips matching after a match that was too costly, unless that could lose a sample without counting it. A much
        // shorter text is tried at once, since it will probably succeed, as when a long message is cleared.
        if (pause > 0
                && lastValue != null
                && text.length() > lastValue.toString().length() / 2
                && (last instanceof RuleOutcome.Lost || !mayGiveSample(0, texts, value))) {
            pause--;
            return;
        }
        pause = 0;
        Match.Result result = match(candidates, texts, value);
        if (!result.outcome().equals(last)) {
            last = result.outcome();
        }
        number = result.number();
        lastValue = value instanceof Number given && !PlainNumberSyntax.isBoxed(given) ? null : value;
    }

    private Match.Result match(List<Rule> candidates, MatchInputs texts, Object value) {
        for (Rule rule : candidates) {
            if (rule.analysis.verdict(texts.whole(rule)) == PatternAnalysis.Verdict.NEVER) {
                continue;
            }
            try {
                Match match = Match.find(rule, texts);
                if (match != null) {
                    return match.result(value, rules);
                }
            } catch (Match.TooCostlyException e) {
                pause = PAUSE;
                return new Match.Result(
                        mayGiveSample(rule.index(), texts, value)
                                ? e.loss(rule)
                                : new RuleOutcome.Dropped(
                                        rule, "the text is too costly to match, and could give no sample"));
            }
        }
        return Match.Result.NO_MATCH;
    }

    /** Returns false if the value is a string, and no rule from index {@code first} on both sets {@code value} and can match it. */
    private boolean mayGiveSample(int first, MatchInputs texts, Object value) {
        return !(value instanceof String)
                || rules.rules().stream()
                        .skip(first)
                        .anyMatch(rule -> rule.value != null
                                && rule.analysis.verdict(texts.whole(rule)) != PatternAnalysis.Verdict.NEVER);
    }
}
