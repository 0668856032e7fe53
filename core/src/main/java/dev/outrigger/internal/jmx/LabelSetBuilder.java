package dev.outrigger.internal.jmx;

import dev.outrigger.internal.metrics.FixedLabels;
import dev.outrigger.internal.metrics.NameSyntax;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects the labels of one series. For one thread. */
final class LabelSetBuilder {

    private final ExporterNaming naming;
    private final Map<String, String> labels = new TreeMap<>();
    private @Nullable String fault;

    LabelSetBuilder(ExporterNaming naming) {
        this.naming = naming;
    }

    void addAll(FixedLabels valid) {
        for (int i = 0; i < valid.size(); i++) {
            labels.put(valid.name(i), valid.value(i));
        }
    }

    /** Adds a label whose name is still to be converted. */
    void add(String text, String value) {
        String name = naming.label(text);
        // The message omits the name, because it may be built from an attribute's value, which may be a secret.
        if (!NameSyntax.isLabel(name)) {
            fault = "The name of a label is empty, has a colon or begins with two underscores, which Prometheus"
                    + " does not allow. Give the label another name in the rule.";
        } else if (labels.put(name, value) != null) {
            fault = "Two labels have the same name once their characters are converted. Give one of them another"
                    + " name in the rule.";
        }
    }

    /** Returns why the labels cannot be served, or null if they can. */
    @Nullable
    String fault() {
        return fault;
    }

    FixedLabels encode(@Nullable Interner interner) {
        if (interner == null) {
            return FixedLabels.of(List.copyOf(labels.keySet()), List.copyOf(labels.values()));
        }
        List<String> names = interner.share(List.copyOf(labels.keySet()));
        return interner.share(FixedLabels.of(
                names, labels.values().stream().map(interner::share).toList()));
    }
}
