package dev.outrigger.internal.jmx;

import org.jspecify.annotations.Nullable;

/** What the rules make of one value. */
public sealed interface RuleOutcome permits RuleOutcome.Dropped, RuleOutcome.Lost, Series {

    /** Returns the rule that has decided, or null if none matches. */
    @Nullable
    Rule rule();

    /**
     * No sample, and no fault.
     *
     * @param reason a clause such as "no rule matches"
     */
    record Dropped(@Nullable Rule rule, String reason) implements RuleOutcome {}

    /**
     * No sample, because of a fault that is to be counted and logged.
     *
     * @param cause whole sentences that say what has happened and what to do. They hold no part of the value, and name
     *     neither the rule nor the leaf, so a rule has only a few of them
     */
    record Lost(Rule rule, String cause) implements RuleOutcome {}
}
