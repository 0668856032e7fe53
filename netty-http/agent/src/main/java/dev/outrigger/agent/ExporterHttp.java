package dev.outrigger.agent;

import dev.outrigger.agent.PasswordGuard.Account;
import dev.outrigger.file.WatchedResource;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.PathTemplate;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Request;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.internal.file.AccessFile;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reads the mapping {@code httpServer} of jmx_exporter's file, and applies it to a sidecar. Immutable. */
final class ExporterHttp {

    private final Optional<ExporterTls> tls;
    private final Optional<Supplier<Account>> password;
    private final List<WatchedResource> passwordFile;
    private final Optional<String> metricsPath;

    private ExporterHttp(
            Optional<ExporterTls> tls,
            Optional<Supplier<Account>> password,
            List<WatchedResource> passwordFile,
            Optional<String> metricsPath) {
        this.tls = tls;
        this.password = password;
        this.passwordFile = passwordFile;
        this.metricsPath = metricsPath;
    }

    /**
     * Reads {@code httpServer}, if the file has it, and opens the key stores that it names. Not for a reload, which leaves the server as it is.
     *
     * @param environment has the values for {@code ${VARIABLE}}
     * @throws IllegalArgumentException with file, line and cause
     */
    static ExporterHttp read(YamlMapping root, Map<String, String> environment) {
        // jmx_exporter ignores a list or a string here. The agent refuses one that may be a mistyped security setting.
        String written = root.source("httpServer");
        boolean harmless = written.equals("[]")
                || (root.hasScalar("httpServer") && !written.contains("ssl") && !written.contains("authentication"));
        Optional<YamlMapping> server =
                harmless ? root.orWarn("httpServer", root::mapping, "a mapping") : root.mapping("httpServer");
        // The known keys below threads are ignored, since the sidecar has its own threads. Any other key there gets a
        // warning, since it may be a security setting that is indented too far.
        server.flatMap(keys -> keys.orWarn("threads", keys::mapping, "a mapping"))
                .ifPresent(threads ->
                        List.of("minimum", "maximum", "keepAliveTime").forEach(threads::has));
        VariableExpansion variables = new VariableExpansion(environment);
        return new ExporterHttp(
                server.filter(keys -> isOn(keys, "ssl")).map(keys -> ExporterTls.read(keys, variables)),
                server.filter(keys -> isOn(keys, "authentication"))
                        .map(keys -> Account.of(ExporterPassword.read(keys, variables)))
                        .map(account -> () -> account),
                List.of(),
                server.flatMap(keys -> keys.orWarn("metrics", keys::mapping, "a mapping"))
                        .flatMap(ExporterHttp::metricsPath));
    }

    /** Returns these settings with a password that follows the file. A pipe cannot be read again, so its password stays. */
    ExporterHttp watching(Path file, Map<String, String> environment) {
        if (password.isEmpty() || !Files.isRegularFile(file)) {
            return this;
        }
        AccessFile<Account> watched = PasswordFile.watch(file, environment, System::nanoTime);
        return new ExporterHttp(tls, Optional.of(watched::current), List.of(watched), metricsPath);
    }

    /** Tells whether TLS or authentication is turned on. As in jmx_exporter, a key without a value turns it on too. */
    static boolean isOn(YamlMapping parent, String key) {
        try {
            return parent.has(key) && parent.flag(key).orElse(true);
        } catch (IllegalArgumentException noBoolean) {
            return true;
        }
    }

    private static Optional<String> metricsPath(YamlMapping metrics) {
        Optional<String> path = metrics.orWarn("path", metrics::text, "a text")
                .map(text -> "/" + text.strip().replaceAll("^/|/$", ""));
        if (path.isPresent() && !isLiteral(path.get())) {
            metrics.warn(
                    "path",
                    "The metrics are only at /metrics, because a path may have only letters, digits and the characters"
                            + " ._~- between its slashes. Change metrics_path in Prometheus.");
            return Optional.empty();
        }
        return path;
    }

    private static boolean isLiteral(String path) {
        try {
            return PathTemplate.of(path).isLiteral();
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /** Tells whether the file asks for TLS. Some errors of TLS are found only when the sidecar starts. */
    boolean hasTls() {
        return tls.isPresent();
    }

    boolean hasPassword() {
        return password.isPresent();
    }

    /**
     * Sets TLS, the password and the routes. Call it after {@link OpsSidecarBuilder#settings}.
     *
     * @param settings the agent's settings, including {@code exporter-names} and {@code explain-rules}
     * @param rules the source with the rules of the file
     * @throws IllegalArgumentException if a setting does not fit the file or the address
     */
    void applyTo(OpsSidecarBuilder sidecar, Settings settings, JmxSource rules) {
        boolean tokens = settings.value(Setting.TOKEN_FILE).isPresent();
        boolean loopback = ConfiguredSidecar.address(settings).getAddress().isLoopbackAddress();
        // Serves only metrics and probes, since the operator has not chosen to expose more: jmx_exporter has no other
        // routes, and its password protects the whole port.
        boolean restricted = !tokens && (password.isPresent() || !loopback);
        Set<String> metricsPaths = metricsPaths(settings);
        tls.ifPresent(ofFile -> sidecar.tls(ofFile.with(settings)));
        if (restricted) {
            if (AgentSettings.isTrue(settings, "maintenance")) {
                AgentSettings.refuse(
                        settings,
                        "maintenance",
                        "token-file too, since this port serves only metrics and probes without it");
            }
            // Callers who are not identified see no messages.
            sidecar.auth(new Nobody(passwordFile)).withoutStatusPage().editRoutes(ExporterRoutes::probesAndMetrics);
        } else if (!passwordFile.isEmpty()) {
            Path tokenFile = Path.of(settings.value(Setting.TOKEN_FILE).orElseThrow());
            sidecar.auth(BearerAuth.fromFile(tokenFile).or(new Nobody(passwordFile)));
        }
        if (restricted || password.isPresent()) {
            metricsPaths.forEach(sidecar::anonymous);
        }
        if (AgentSettings.isTrue(settings, "explain-rules")) {
            if (restricted) {
                // Only warns, since an error would stop the metrics too. The route stays off even on loopback, where it
                // would show what a password protects.
                Agent.LOG.warn("explain-rules has no effect, because this port serves only metrics and probes without"
                        + " token-file. Set token-file, and send a token to /rules.");
            } else {
                sidecar.route(RulesRoute.of(rules, settings));
            }
        }
        Optional<PasswordGuard> guard = password.map(expected -> new PasswordGuard(expected, tokens));
        sidecar.editRoutes(new ExporterRoutes(metricsPaths, guard));
    }

    /** The status page needs {@code /metrics}, so that path stays. */
    private Set<String> metricsPaths(Settings settings) {
        Set<String> paths = new LinkedHashSet<>();
        if (AgentSettings.namesOf020(settings)) {
            paths.add("/");
        }
        metricsPath.ifPresent(paths::add);
        paths.add(ExporterRoutes.METRICS);
        return paths;
    }

    /** Identifies no caller, and has the sidecar watch the file of the password, which {@link PasswordGuard} checks. */
    private record Nobody(List<WatchedResource> watched) implements Authenticator {

        @Override
        public Optional<Principal> authenticate(Request head) {
            return Optional.empty();
        }
    }
}
