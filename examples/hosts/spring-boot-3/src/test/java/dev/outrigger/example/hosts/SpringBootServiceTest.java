package dev.outrigger.example.hosts;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.outrigger.example.hosts.check.HostCheck;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.health.CompositeHealthContributor;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthContributorRegistry;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.StaticApplicationContext;

final class SpringBootServiceTest {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @Test
    void theSidecarWorksAndLeavesNothing() throws Exception {
        try (ConfigurableApplicationContext service =
                SpringApplication.run(ServiceWithoutSidecar.class, "--server.port=0", "--logging.level.root=off")) {
            Object[] parts = {
                service.getBean(ApplicationAvailability.class),
                service.getBean(HealthContributorRegistry.class),
                service.getBean(HealthEndpoint.class),
                service.getBean(PrometheusMeterRegistry.class)
            };
            HostCheck.run(SidecarConfiguration.class, parts, "jvm_memory_used_bytes");
        }
    }

    @Test
    void theSidecarStartsInKubernetesWithLazyBeansAndAManagementPort() {
        int port = FreePorts.next();
        SpringApplication application = new SpringApplication(ServiceWithoutSidecar.class, SidecarConfiguration.class);
        try (var service = application.run(
                "--server.port=0",
                "--sidecar.port=" + port,
                "--logging.level.root=off",
                "--spring.main.cloud-platform=kubernetes",
                "--spring.main.lazy-initialization=true",
                "--management.server.port=0")) {
            await().until(() -> Http.status(port, "/ready") == 200);

            assertTrue(Http.get(port, "/health").body().contains("readinessState"));
            service.getBean(OpsSidecar.class).close(Duration.ZERO);
        }
    }

    @Test
    void anyIndicatorIsACheckWithItsError() {
        SpringApplication application = new SpringApplication(ServiceWithoutSidecar.class, SidecarConfiguration.class);
        application.addInitializers(oddIndicators());
        try (var service = application.run("--server.port=0", "--sidecar.port=0", "--logging.level.root=off")) {
            OpsSidecar sidecar = service.getBean(OpsSidecar.class);
            Map<String, String> expected = Map.of(
                    "Order-Queue",
                    "DOWN: java.lang.IllegalStateException: Order Queue is full",
                    "Order-Queue-2",
                    "Order:Queue is full",
                    "application",
                    "\"healthy\"",
                    "application-2",
                    "applicationHealthIndicator is full",
                    "traffic-2",
                    "traffic is full",
                    "hidden",
                    "_hidden is full",
                    "indicator",
                    "队列 is full",
                    "x".repeat(56),
                    "x1 is full",
                    "x".repeat(56) + "-2",
                    "x2 is full",
                    "databases",
                    "DOWN, orders is DOWN: java.lang.IllegalStateException: orders is full");
            expected.forEach((check, text) -> await().untilAsserted(() -> {
                String answer = get(sidecar, "/health/checks/" + check);
                assertTrue(answer.contains(text), check + ": " + answer);
            }));
            String remote = Http.get(sidecar.address().getPort(), "/health", "X-Forwarded-For", "192.0.2.7")
                    .body();
            assertTrue(remote.contains("IllegalStateException") && !remote.contains("is full"), remote);
            await().until(() -> get(sidecar, "/health/checks/none").contains("\"healthy\""));
            await().until(sidecar::isReady);
            sidecar.close(Duration.ZERO);
        }
    }

    @Test
    void aCounterBelowZeroCostsOnlyItself() throws Exception {
        SpringApplication application = new SpringApplication(ServiceWithoutSidecar.class, SidecarConfiguration.class);
        try (var service = application.run("--server.port=0", "--sidecar.port=0", "--logging.level.root=off")) {
            OpsSidecar sidecar = service.getBean(OpsSidecar.class);
            FunctionCounter.builder("overflown", sidecar, any -> -1)
                    .register(service.getBean(PrometheusMeterRegistry.class));
            String metrics = get(sidecar, "/metrics");
            assertTrue(metrics.contains("\njvm_memory_used_bytes{"), metrics);
            assertTrue(metrics.contains("outrigger_scrape_errors_total{source=\"prometheus\"} 1\n"), metrics);
            sidecar.close(Duration.ZERO);
        }
    }

    private static ApplicationContextInitializer<ConfigurableApplicationContext> oddIndicators() {
        return context -> {
            var beans = context.getBeanFactory();
            String tooLong = "x".repeat(70);
            for (String name : List.of(
                    "Order Queue",
                    "Order:Queue",
                    "applicationHealthIndicator",
                    "traffic",
                    "_hidden",
                    "队列",
                    tooLong + 1,
                    tooLong + 2)) {
                beans.registerSingleton(name, full(name));
            }
            beans.registerSingleton("databases", CompositeHealthContributor.fromMap(Map.of("orders", full("orders"))));
            beans.registerSingleton("none", CompositeHealthContributor.fromMap(Map.of()));
        };
    }

    private static HealthIndicator full(String name) {
        return () -> Health.down(new IllegalStateException(name + " is full")).build();
    }

    private static String get(OpsSidecar sidecar, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + sidecar.address().getPort() + path);
        return CLIENT.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void theEndOfAChildContextDoesNotDrainTheSidecar() {
        try (var service = new StaticApplicationContext();
                OpsSidecar sidecar = OpsSidecar.builder("service-1")
                        .listen("127.0.0.1", 0)
                        .drainDelay(Duration.ZERO)
                        .start()) {
            service.addApplicationListener(new SidecarConfiguration().drainSidecar(sidecar, service));
            service.refresh();
            var child = new StaticApplicationContext(service);
            child.refresh();
            await().until(sidecar::isReady);

            child.close();
            assertTrue(sidecar.isReady());

            service.close();
            assertFalse(sidecar.isReady());
        }
    }

    @EnableAutoConfiguration
    static class ServiceWithoutSidecar {}
}
