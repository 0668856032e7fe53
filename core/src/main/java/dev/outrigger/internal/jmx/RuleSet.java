package dev.outrigger.internal.jmx;

import dev.outrigger.internal.metrics.FixedLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.management.ObjectName;

/** All rules and options of a source. Thread-safe. */
public final class RuleSet {

    final Interner interner = new Interner();

    private final List<Rule> rules;
    private final boolean setsValues;
    private final ExporterNaming naming;
    private final BeanSelection selection;
    private final List<BeanCustomizer> customizers;

    public RuleSet(
            List<Rule.Fields> rules, ExporterNaming naming, BeanSelection selection, List<BeanCustomizer> customizers) {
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

    public ExporterNaming naming() {
        return naming;
    }

    public BeanSelection selection() {
        return selection;
    }

    /** Returns the first customizer that fits an MBean. */
    public Optional<BeanCustomizer> customizer(ObjectName bean) {
        return customizers.stream().filter(each -> each.fits(bean)).findFirst();
    }

    /** Returns a new cache for a leaf. It matches the rules at its first use. */
    public RuleCache cache(Leaf leaf) {
        return new RuleCache(this, leaf);
    }

    /** Adds a customizer's attributes to a series as labels. Returns a loss instead if a label name is invalid or already in use. */
    public RuleOutcome withLabels(Series series, Map<String, String> attributes) {
        LabelSetBuilder labels = new LabelSetBuilder(naming);
        labels.addAll(series.labels());
        attributes.forEach(labels::add);
        String fault = labels.fault();
        if (fault != null) {
            return new RuleOutcome.Lost(series.rule(), fault);
        }
        FixedLabels all = labels.encode(null);
        return new Series(
                series.rule(), series.leaf(), series.name(), series.type(), all, series.ownHelp(), series.valueHead());
    }
}
