package dev.outrigger.metrics;

import dev.outrigger.internal.jmx.RuleSet;

/** Gives the tests of other packages the internal form of rules. */
public final class RuleSets {

    private RuleSets() {}

    public static RuleSet of(JmxRules.Builder options, JmxRule.Builder... rules) {
        for (JmxRule.Builder rule : rules) {
            options.rule(rule.build());
        }
        return options.build().set;
    }

    public static RuleSet of(JmxRule.Builder... rules) {
        return of(JmxRules.builder(), rules);
    }
}
