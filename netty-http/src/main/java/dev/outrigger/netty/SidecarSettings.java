package dev.outrigger.netty;

import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.text.TypedValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Applies settings from outside the code to a sidecar. Each replaces the value that the code has set. */
final class SidecarSettings {

    private SidecarSettings() {}

    static void apply(Settings settings, SidecarConfig config) {
        settings.ifSet(Setting.ADDRESS, host -> config.address = SidecarConfig.resolve(host, config.address.getPort()));
        settings.ifSet(
                Setting.PORT,
                port -> config.address =
                        SidecarConfig.resolve(config.address.getAddress().getHostAddress(), Integer.parseInt(port)));
        settings.ifSet(
                Setting.DRAIN_SECONDS,
                text -> config.setDrainDelay(TypedValues.duration(text)
                        .filter(delay -> delay.toSeconds() <= Integer.MAX_VALUE)
                        .orElseThrow(IllegalArgumentException::new)));
        settings.ifSet(Setting.LIVENESS_GRACE, text -> config.health.livenessGrace(livenessGrace(text)));
        settings.ifSet(
                Setting.TOKEN_FILE,
                file -> config.access.authenticator = Optional.of(BearerAuth.fromFile(Path.of(file))));
        applyCertificate(settings, config);
        settings.ifListed(Setting.ALLOWED_ADDRESSES, ranges -> {
            config.access.allowed.clear();
            config.access.allow(ranges);
        });
        settings.ifListed(Setting.TRUSTED_PROXIES, ranges -> {
            config.access.trustedProxies.clear();
            config.access.trustProxies(ranges);
        });
        settings.ifListed(Setting.HOST_NAMES, names -> {
            config.access.hostNames.clear();
            config.access.addHostNames(names);
        });
        settings.ifListed(Setting.METRICS_FEATURES, names -> {
            config.metricsFeatures.clear();
            if (names.size() != 1 || !TypedValues.is(names.get(0), "none")) {
                names.forEach(name -> config.metricsFeatures.add(TypedValues.constant(name, MetricsFeature.values())
                        .orElseThrow(IllegalArgumentException::new)));
            }
        });
        config.operatorSettings.add(settings);
    }

    /** Requires a unit: a 30 that means minutes would be read as seconds, and the node would be killed in a long pause. */
    private static Duration livenessGrace(String text) {
        if (TypedValues.is(text, "none")) {
            return Duration.ZERO;
        }
        return TypedValues.duration(text)
                .filter(limit -> limit.isZero() || !text.strip().matches("\\+?\\d+"))
                .orElseThrow(IllegalArgumentException::new);
    }

    /** The rules for certificates of clients stay as the code has set them. */
    private static void applyCertificate(Settings settings, SidecarConfig config) {
        settings.ifSet(Setting.CERTIFICATE_FILE, certificate -> {
            Path key = settings.value(Setting.KEY_FILE).map(Path::of).orElseThrow(IllegalArgumentException::new);
            Tls tls = Tls.pem(Path.of(certificate), key);
            config.setTls(config.access.tls.map(tls::withClientsOf).orElse(tls));
        });
        settings.ifSet(Setting.KEY_FILE, key -> {
            if (settings.value(Setting.CERTIFICATE_FILE).isEmpty()) {
                throw new IllegalArgumentException();
            }
        });
    }
}
