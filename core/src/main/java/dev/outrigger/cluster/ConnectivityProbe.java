package dev.outrigger.cluster;

import static java.util.Objects.requireNonNull;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthCheck;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks whether this node can reach an external dependency. Immutable: each setter returns a copy.
 *
 * <p>The check is called every 2 seconds in the background with a timeout of 2 seconds, and blocks no other check; see
 * {@link HealthCheck}. If its result is healthy or degraded, the dependency is {@code online}. After any other result
 * it is {@code offline} at once.
 *
 * @param name 1 to 63 letters, digits or {@code . _ -}, of which the first is a letter or a digit
 * @param kind the kind of the dependency, such as {@code database}
 * @param url the address of the dependency, shown by {@code /health/cluster}; must not contain a password
 * @param required whether the probe is also a readiness check, with the same name
 */
public record ConnectivityProbe(String name, String kind, Optional<String> url, boolean required, HealthCheck check) {

    public static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final Pattern KIND = Pattern.compile("[a-z][a-z0-9_-]{0,31}");
    private static final Pattern URL = Pattern.compile("[!-~]{1,1024}");
    private static final Pattern WITH_USER = Pattern.compile("//[^/?#]*@");

    /**
     * @throws IllegalArgumentException if the name or the kind is not allowed, or the URL contains a user or characters
     *     other than visible ASCII
     */
    public ConnectivityProbe {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("name: '" + name + "' (expected: " + NAME + ")");
        }
        if (!KIND.matcher(kind).matches()) {
            throw new IllegalArgumentException("kind: '" + kind + "' (expected: " + KIND + ")");
        }
        // The message does not contain the URL, which may contain a password.
        if (url.filter(ConnectivityProbe::isInvalidUrl).isPresent()) {
            throw new IllegalArgumentException(
                    "url of " + name + ": not usable (expected: 1 to 1024 visible ASCII characters, and no user)");
        }
        requireNonNull(check, "check");
    }

    /**
     * Returns a probe of the kind {@code dependency} that does not affect readiness.
     *
     * @param name 1 to 63 letters, digits or {@code . _ -}, beginning with a letter or a digit
     * @param check tries to reach the dependency
     * @throws IllegalArgumentException if the name is not allowed
     */
    public static ConnectivityProbe of(String name, HealthCheck check) {
        return new ConnectivityProbe(name, "dependency", Optional.empty(), false, check);
    }

    /**
     * Sets the kind of the dependency, which {@code /health/cluster} shows. Default: {@code dependency}.
     *
     * @param newKind a word such as {@code database}: 1 to 32 lower-case letters, digits or {@code _ -}, beginning with
     *     a letter
     * @throws IllegalArgumentException if the kind is not allowed
     */
    public ConnectivityProbe kind(String newKind) {
        return new ConnectivityProbe(name, newKind, url, required, check);
    }

    /**
     * Sets the address that {@code /health/cluster} shows, so that an operator knows where to look. The sidecar never
     * connects to it.
     *
     * <p>Default: no address is shown.
     *
     * @throws IllegalArgumentException if the URL is not 1 to 1,024 visible ASCII characters, or contains a user name,
     *     beside which there could be a password
     */
    public ConnectivityProbe url(String newUrl) {
        return new ConnectivityProbe(name, kind, Optional.of(newUrl), required, check);
    }

    /**
     * Makes the probe a readiness check of the same name too, so that the node is not ready while it cannot reach the
     * dependency. Use this if the node cannot serve requests without it.
     *
     * <p>Default: the probe does not affect readiness.
     */
    public ConnectivityProbe asRequired() {
        return new ConnectivityProbe(name, kind, url, true, check);
    }

    /** The options of the check that runs this probe. */
    public CheckOptions options() {
        return CheckOptions.readiness()
                .scope(CheckScope.EXTERNAL)
                .interval(INTERVAL)
                .timeout(INTERVAL);
    }

    private static boolean isInvalidUrl(String url) {
        return !URL.matcher(url).matches() || WITH_USER.matcher(url).find();
    }
}
