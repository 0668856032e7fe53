package dev.outrigger.agent;

import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.util.Optional;

/**
 * Applies the setting {@code diagnostics}. The agent reads it in place of the library, which would also let operators change the host's
 * logging, and would take the authenticator of an exporter's port for tokens.
 */
final class ConfiguredDiagnostics {

    private ConfiguredDiagnostics() {}

    /**
     * Enables the routes, or warns if that is not safe. An error would keep the product from starting during an incident.
     *
     * @param hasPassword whether the exporter's file has a password, which protects the whole port but opens only the metrics
     */
    static void addTo(OpsSidecarBuilder sidecar, Settings settings, boolean hasPassword) {
        if (!AgentSettings.isTrue(settings, "diagnostics")) {
            return;
        }
        Optional<String> obstacle = obstacle(settings, hasPassword);
        if (obstacle.isPresent()) {
            Agent.LOG.warn("diagnostics has no effect, because {}", obstacle.get());
        } else {
            sidecar.enable(OptionalRoute.ADMIN_THREADS)
                    .enable(OptionalRoute.ADMIN_TRANSITIONS)
                    .enable(OptionalRoute.ADMIN_JFR)
                    .enable(OptionalRoute.ADMIN_HISTOGRAM);
        }
    }

    /** Returns why the routes must stay off, with the remedy. */
    static Optional<String> obstacle(Settings settings, boolean hasPassword) {
        if (settings.value(Setting.TOKEN_FILE).isPresent()) {
            return Optional.empty();
        } else if (hasPassword) {
            return Optional.of("the password of the exporter's file opens only the metrics. Set token-file.");
        } else if (ConfiguredSidecar.address(settings).getAddress().isLoopbackAddress()) {
            return Optional.empty();
        }
        return Optional.of(
                "other machines could call its routes without a token. Set token-file, or use a loopback address.");
    }
}
