package dev.outrigger.example.hosts;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;
import static java.time.Duration.ofSeconds;
import static org.springframework.boot.actuate.health.Status.UP;
import static org.springframework.boot.availability.LivenessState.CORRECT;
import static org.springframework.boot.availability.ReadinessState.ACCEPTING_TRAFFIC;

import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.PrometheusSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.HashSet;
import java.util.Set;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.health.CompositeHealth;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthComponent;
import org.springframework.boot.actuate.health.HealthContributorRegistry;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextClosedEvent;

/** The sidecar, which starts and closes with the application. */
@Configuration(proxyBeanMethods = false)
class SidecarConfiguration {

    /** What the sidecar knows of the application. */
    @Bean
    static OpsSidecarBuilder sidecar(
            ApplicationAvailability app,
            HealthContributorRegistry indicators,
            HealthEndpoint health,
            PrometheusMeterRegistry meters) {
        OpsSidecarBuilder ops = OpsSidecar.builder("service-1")
                .check("application", liveness(), () -> result(app.getState(LivenessState.class, CORRECT), CORRECT))
                .check(
                        "traffic",
                        readiness().interval(ofSeconds(1)),
                        () -> result(app.getReadinessState(), ACCEPTING_TRAFFIC))
                .metrics(PrometheusSource.of(meters.getPrometheusRegistry()));
        Set<String> taken = new HashSet<>(Set.of("application", "traffic"));
        // Each indicator of the actuator is a check of its own, so one that hangs delays no other.
        for (var indicator : indicators) {
            String name = indicator.getName();
            ops.check(checkName(name, taken), readiness().nonCritical(), () -> {
                HealthComponent found = health.healthForPath(name); // null for a composite without parts
                return found == null || found.getStatus().equals(UP) ? healthy() : failure(found);
            });
        }
        return ops;
    }

    /** A bean can have any name. That of a check is unique, and has at most 63 letters, digits or {@code . _ -}. */
    private static String checkName(String indicator, Set<String> taken) {
        String clean = indicator.replaceAll("[^A-Za-z0-9._-]+", "-").replaceFirst("^[._-]+", "");
        String name = clean.isEmpty() ? "indicator" : clean.substring(0, Math.min(clean.length(), 56));
        String unique = name;
        for (int number = 2; !taken.add(unique); number++) {
            unique = name + "-" + number;
        }
        return unique;
    }

    /** An indicator's error quotes an exception, and perhaps a password. Of a check that throws, remote clients without a token see only the class. */
    private static HealthResult failure(HealthComponent health) {
        if (hasError(health)) {
            throw new IllegalStateException(reason(health));
        }
        return unhealthy(reason(health));
    }

    private static boolean hasError(HealthComponent health) {
        return health instanceof CompositeHealth composite
                ? composite.getComponents().values().stream().anyMatch(SidecarConfiguration::hasError)
                : health instanceof Health one && one.getDetails().containsKey("error");
    }

    /** Returns the status with the indicator's error, or with its parts that are not up. */
    private static String reason(HealthComponent health) {
        StringBuilder reason = new StringBuilder(health.getStatus().getCode());
        if (health instanceof Health one && !one.getDetails().isEmpty()) {
            reason.append(": ").append(one.getDetails().getOrDefault("error", one.getDetails()));
        } else if (health instanceof CompositeHealth composite) {
            composite.getComponents().forEach((name, part) -> {
                if (!part.getStatus().equals(UP)) {
                    reason.append(", " + name + " is " + reason(part));
                }
            });
        }
        return reason.toString();
    }

    private static HealthResult result(Object state, Object expected) {
        return state.equals(expected) ? healthy() : unhealthy(state.toString());
    }

    /** In this registry, a meter that throws or hangs costs only its own metric. */
    @Bean
    static PrometheusRegistry prometheusRegistry() {
        return PrometheusSource.newRegistry();
    }

    /** Spring closes this bean after the web server has finished its requests. */
    @Bean
    @Lazy(false) // With spring.main.lazy-initialization, no other bean would ask for it.
    OpsSidecar runningSidecar(OpsSidecarBuilder sidecar, @Value("${sidecar.port:8081}") int port) {
        return sidecar.listen("127.0.0.1", port).start();
    }

    /** Spring publishes this event before it stops the web server, which so serves until load balancers have noticed. */
    @Bean
    ApplicationListener<ContextClosedEvent> drainSidecar(OpsSidecar sidecar, ApplicationContext own) {
        return closed -> {
            if (closed.getApplicationContext() == own) { // The events of child contexts arrive here too.
                sidecar.drainAndWait();
            }
        };
    }
}
