package dev.outrigger.agent;

import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/** Makes a sidecar of the agent's settings. */
final class ConfiguredSidecar {

    private static final List<String> JVM_MBEANS = List.of("java.lang:*", "java.nio:*");

    private ConfiguredSidecar() {}

    /** Like {@link #builder(Settings, Optional)}, with the exporter's file that the settings name. */
    static OpsSidecarBuilder builder(Settings settings) {
        return builder(settings, exporter(settings, System.getenv()));
    }

    /**
     * Returns a sidecar that is not started yet.
     *
     * @throws IllegalArgumentException if a setting has a bad value
     */
    static OpsSidecarBuilder builder(Settings settings, Optional<ConfiguredExporter> exporter) {
        OpsSidecarBuilder sidecar = settings.read("node-id", "a name without spaces", OpsSidecar::builder)
                .orElseGet(() -> OpsSidecar.builder(hostName().replaceAll("[^!-~]", "_")))
                .settings(settings);
        if (exporter.isPresent()) {
            exporter.get().addTo(sidecar);
        } else {
            sidecar.metrics(mbeans(settings));
            Set<String> ownPatterns = UnmatchedPatterns.ownPatterns(settings);
            if (!ownPatterns.isEmpty()) {
                sidecar.metrics(new UnmatchedPatterns(ownPatterns));
            }
        }
        ConfiguredChecks.addAll(settings, sidecar);
        if (AgentSettings.choice(settings, "jvm-checks", "true", "false").equals("false")) {
            sidecar.withoutJvmChecks();
        }
        ConfiguredDiagnostics.addTo(
                sidecar, settings, exporter.isPresent() && exporter.get().hasPassword());
        if (AgentSettings.isTrue(settings, "maintenance")) {
            // The library refuses this too, but its error recommends Java methods, which the agent's users cannot call.
            if (settings.value(Setting.TOKEN_FILE).isEmpty()
                    && !address(settings).getAddress().isLoopbackAddress()) {
                AgentSettings.refuse(
                        settings, "maintenance", "token-file too, since other machines can reach the address");
            }
            sidecar.enable(OptionalRoute.ADMIN_MAINTENANCE);
        }
        return sidecar;
    }

    /**
     * Reads the file of jmx_exporter, if the settings name one.
     *
     * @throws ExporterFileException if it cannot be used
     */
    static Optional<ConfiguredExporter> exporter(Settings settings, Map<String, String> environment) {
        Optional<Path> file = AgentSettings.exporterFile(settings);
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(new ConfiguredExporter(file.get(), settings, environment));
    }

    /** Returns the address in settings that {@link #builder} has accepted. */
    static InetSocketAddress address(Settings settings) {
        return new InetSocketAddress(
                settings.value(Setting.ADDRESS).orElseThrow(),
                Integer.parseInt(settings.value(Setting.PORT).orElseThrow()));
    }

    /** Returns the machine's name. Tries {@code /proc} first, because Java also resolves the name, which can delay the start by many seconds. */
    private static String hostName() {
        List<Callable<String>> sources = List.of(
                () -> String.join("", Files.readAllLines(Path.of("/proc/sys/kernel/hostname"))),
                () -> InetAddress.getLocalHost().getHostName());
        for (Callable<String> source : sources) {
            try {
                String name = source.call();
                return name.isEmpty() ? "localhost" : name;
            } catch (Exception e) {
                // This system lacks the source, or a security manager refuses it.
            }
        }
        return "localhost";
    }

    private static JmxSource mbeans(Settings settings) {
        String expected = AgentSettings.PATTERNS + ", or none";
        List<String> patterns = new ArrayList<>(JVM_MBEANS);
        JmxSource source = JmxSource.of(PlatformMBeanView.view(), patterns.toArray(String[]::new));
        for (String name : List.of("mbeans", "extra-mbeans")) {
            source = settings.read(name, expected, text -> {
                        patterns.addAll(List.of(AgentSettings.patterns(text)));
                        return JmxSource.of(PlatformMBeanView.view(), patterns.toArray(String[]::new));
                    })
                    .orElse(source);
        }
        // LastGcInfo alone has more series than the rest of the JVM.
        JmxSource included = source.excludingAttributes("java.lang:type=GarbageCollector,*", "LastGcInfo");
        JmxSource selected = settings.read(
                        "exclude-mbeans", expected, text -> included.excluding(AgentSettings.patterns(text)))
                .orElse(included);
        return settings.read(
                        "exclude-attributes",
                        "names of attributes, separated by commas, or none",
                        text -> AgentSettings.items(text, "[,;]"))
                .filter(attributes -> attributes.length > 0)
                .map(attributes -> selected.excludingAttributes("*:*", attributes))
                .orElse(selected);
    }
}
