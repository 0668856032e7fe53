package dev.outrigger.metrics.internal.rules;

import dev.outrigger.metrics.internal.model.FixedLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.management.ObjectName;

/** All rules and options of a source. Thread-safe. */
public final class RuleSet {

    final Pool pool = new Pool();

    private final List<Rule> rules;
    private final boolean setsValues;
    private final Naming naming;
    private final Selection selection;
    private final List<Customizer> customizers;

    public RuleSet(List<Rule.Fields> rules, Naming naming, Selection selection, List<Customizer> customizers) {
        this.rules = IntStream.range(0, rules.size())
                .mapToObj(i -> new Rule(i, rules.get(i)))
                .toList();
        this.setsValues = this.rules.stream().anyMatch(rule -> rule.value != null);
        this.naming = naming;
        this.selection = selection;
        this.customizers = List.copyOf(customizers);
    }

    public List<Rule> rules() {
        return rules;
    }

    /** Returns whether any rule can make a sample of a string. */
    boolean setsValues() {
        return setsValues;
    }

    public Naming naming() {
        return naming;
    }

    public Selection selection() {
        return selection;
    }

    /** Returns the first customizer that fits an MBean. */
    public Optional<Customizer> customizer(ObjectName bean) {
        return customizers.stream().filter(each -> each.fits(bean)).findFirst();
    }

    /** Returns a new plan. It does its work when it is first asked. */
    public Plan plan(Leaf leaf) {
        return new Plan(this, leaf);
    }

    /** Returns a series with the labels of a customizer, given by attribute, or the loss if a name is invalid or taken. */
    public Outcome withLabels(Series series, Map<String, String> attributes) {
        LabelList labels = new LabelList(naming);
        labels.addAll(series.labels());
        attributes.forEach(labels::add);
        String fault = labels.fault();
        if (fault != null) {
            return new Outcome.Lost(series.rule(), fault);
        }
        FixedLabels all = labels.encode(null);
        return new Series(
                series.rule(), series.leaf(), series.name(), series.type(), all, series.ownHelp(), series.valueHead());
    }
}
