package dev.outrigger.agent;

import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Adds to a sidecar what a file of jmx_exporter configures. Without such a file, the classes that implement this are not loaded. */
final class ConfiguredExporter {

    private final Settings settings;
    private final boolean namesOf020;
    private final ExporterHttp http;
    private final ReloadedRules rules;

    /**
     * Reads the file, and logs its warnings.
     *
     * @throws ExporterFileException if the file cannot be used
     */
    ConfiguredExporter(Path file, Settings settings, Map<String, String> environment) {
        this.settings = settings;
        namesOf020 = AgentSettings.namesOf020(settings);
        ReloadedRules.First first = new ReloadedRules.First(file);
        http = ExporterHttp.read(first.document().root(), environment).watching(file, environment);
        rules = new ReloadedRules(first, namesOf020, System::nanoTime, warning -> Agent.LOG.warn("{}", warning));
    }

    /**
     * Reads a file as a start does, and passes on its warnings and a summary, line by line.
     *
     * @throws ExporterFileException if the file cannot be used
     */
    static void check(String file, Map<String, String> environment, Consumer<String> out) {
        YamlDocument document = new ReloadedRules.First(Path.of(file)).document();
        ExporterHttp.read(document.root(), environment);
        int rules = ExporterFile.read(document.root(), false).ruleCount();
        List<String> warnings = document.warnings();
        warnings.forEach(out);
        out.accept(file + ": The agent accepts this file. Rules: " + rules + ". Warnings: " + warnings.size() + ".");
    }

    boolean hasTls() {
        return http.hasTls();
    }

    boolean hasPassword() {
        return http.hasPassword();
    }

    /**
     * Adds the metrics, and sets up the listener.
     *
     * @throws IllegalArgumentException if a setting does not fit the file
     */
    void addTo(OpsSidecarBuilder sidecar) {
        JmxSource source = JmxSource.of(PlatformMBeanView.view(), "*:*").withRules(rules);
        sidecar.metrics(source).metrics(ownSeries());
        if (!rules.excludeJvmMetrics()) {
            sidecar.metrics(JvmSeries.source(namesOf020));
        }
        http.applyTo(sidecar, settings, source);
    }

    private MetricsSource ownSeries() {
        String version = Objects.requireNonNullElse(Launcher.class.getPackage().getImplementationVersion(), "unknown");
        return MetricsSource.of(
                "jmx-config",
                List.of(
                        MetricFamily.counter(
                                "jmx_config_reload_success_total",
                                "How often the agent has reloaded the file of rules.",
                                rules::successes),
                        MetricFamily.counter(
                                "jmx_config_reload_failure_total",
                                "Scrapes that kept the previous rules, because the changed file cannot be used.",
                                rules::failures),
                        MetricFamily.info(
                                "jmx_exporter_build_info",
                                "The program that serves the series of jmx_exporter.",
                                Labels.of("name", "outrigger-agent", "version", version))));
    }
}
