package dev.outrigger.agent;

import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.JmxCheck;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.settings.Settings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Logs the patterns of metrics that match no MBean at the first scrape, and later their first match. It is a source
 * without metrics, so that the warning appears when somebody scrapes. Called by one thread at a time.
 */
final class UnmatchedPatterns implements MetricsSource {

    private final Set<String> unmatched;
    private boolean warned;

    UnmatchedPatterns(Set<String> patterns) {
        unmatched = new LinkedHashSet<>(patterns);
    }

    /** Returns the operator's patterns. Leaves out those of a preset, which also covers roles and versions that a node does not have. */
    static Set<String> ownPatterns(Settings settings) {
        Set<String> patterns = new LinkedHashSet<>();
        for (String name : List.of("mbeans", "extra-mbeans")) {
            settings.read(name, AgentSettings.PATTERNS, text -> List.of(AgentSettings.patterns(text)))
                    .ifPresent(patterns::addAll);
        }
        settings.read("preset", Presets.EXPECTED, name -> name)
                .flatMap(Presets::settings)
                .map(preset -> List.of(AgentSettings.patterns(preset.getOrDefault("mbeans", ""))))
                .ifPresent(ofPreset -> ofPreset.forEach(patterns::remove));
        return patterns;
    }

    /** Returns what to do about a pattern that still matches nothing, as the end of a sentence. */
    static String remedy() {
        return PlatformMBeanView.hostHasServer()
                ? AgentSettings.PATTERN_REMEDY
                : "turn on JMX in the product, which has not created an MBean server. Some need -Dcom.sun.management.jmxremote for that.";
    }

    @Override
    public String name() {
        return "jmx-patterns";
    }

    @Override
    public List<MetricFamily> collect() {
        List.copyOf(unmatched).forEach(this::lookUp);
        warned = true;
        return List.of();
    }

    private void lookUp(String pattern) {
        HealthResult result =
                JmxCheck.of(PlatformMBeanView.strictView(), pattern).check();
        if (result.status() == HealthStatus.HEALTHY) {
            unmatched.remove(pattern);
            if (warned) {
                Agent.LOG.info("metrics: an MBean now matches {}", pattern);
            }
        } else if (!warned && result.action().isEmpty()) { // An action means a refusal, which is logged elsewhere.
            Agent.LOG.warn("metrics: no MBean matches {} yet. If one should exist by now, {}", pattern, remedy());
        }
    }
}
