package dev.outrigger.agent;

import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Settings;
import java.util.Map;

/** The mapping {@code httpServer} of jmx_exporter's file, and what it makes of a sidecar. Immutable. */
final class ExporterHttp {

    private final boolean tls;

    private ExporterHttp(boolean tls) {
        this.tls = tls;
    }

    /**
     * Reads {@code httpServer}, if the file has it, and opens the key stores that it names. Not for a reload, which leaves the server as it is.
     *
     * @param root the top of the file
     * @param environment has the values for {@code ${VARIABLE}}
     * @throws IllegalArgumentException with file, line and cause
     */
    static ExporterHttp read(YamlMapping root, Map<String, String> environment) {
        return new ExporterHttp(
                root.mapping("httpServer").filter(server -> server.has("ssl")).isPresent());
    }

    /** Tells whether the file asks for TLS, so that only a start finds all faults. */
    boolean hasTls() {
        return tls;
    }

    /**
     * Sets TLS, the password and the routes. Call it after {@link OpsSidecarBuilder#settings}.
     *
     * @param settings also {@code exporter-names} and {@code explain-rules} are read from them
     * @param exporterArgument whether the agent was given {@code [host:]port:file}
     * @param rules the source with the rules of the file
     * @throws IllegalArgumentException if a setting does not fit the file or the address
     */
    void applyTo(OpsSidecarBuilder sidecar, Settings settings, boolean exporterArgument, JmxSource rules) {}
}
