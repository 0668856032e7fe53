package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

@Tag("slow")
final class GracefulShutdownTest {

    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void theSidecarAnswersUntilTheLastRequestHasEnded() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> end = new CompletableFuture<>();
        var service = run(Duration.ZERO, WebFilter.class, (exchange, chain) -> {
            begun.complete(null);
            return Mono.fromFuture(end);
        });
        int web = service.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        int sidecar = service.getBean(OpsSidecar.class).address().getPort();
        CompletableFuture<Integer> request = status(web, "/slow");
        await().until(begun::isDone);

        Thread shutdown = new Thread(service::close);
        shutdown.start();
        try {
            await().ignoreExceptions().until(() -> refuses(web));
            assertThat(status(sidecar, "/ready").join()).isEqualTo(503);
            assertThat(status(sidecar, "/livez").join()).isEqualTo(200);
            assertThat(status(sidecar, "/metrics").join()).isEqualTo(200);
        } finally {
            end.complete(null);
        }
        assertThat(request.join()).isEqualTo(200);
        await().until(() -> !shutdown.isAlive() && refuses(sidecar));
    }

    @Test
    void aServiceWhoseBeanFailsDoesNotWaitForLoadBalancers() {
        SmartInitializingSingleton failing = () -> {
            throw new IllegalStateException("on purpose");
        };
        var start =
                CompletableFuture.runAsync(() -> run(Duration.ofHours(1), SmartInitializingSingleton.class, failing));

        assertThat(start).failsWithin(Timeouts.WAIT).withThrowableThat().withMessageContaining("on purpose");
    }

    private static <T> ConfigurableApplicationContext run(Duration drainDelay, Class<T> type, T bean) {
        var application =
                new SpringApplication(SpringBootServiceTest.ServiceWithoutSidecar.class, SidecarConfiguration.class);
        application.setRegisterShutdownHook(false);
        application.addInitializers((GenericApplicationContext context) -> {
            context.registerBean(type, () -> bean);
            context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object any, String name) {
                    return any instanceof OpsSidecarBuilder builder ? builder.drainDelay(drainDelay) : any;
                }
            });
        });
        return application.run(
                "--server.address=127.0.0.1", "--server.port=0", "--sidecar.port=0", "--logging.level.root=off");
    }

    private CompletableFuture<Integer> status(int port, String path) {
        URI uri = URI.create("http://127.0.0.1:" + port + path);
        return client.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode);
    }

    private static boolean refuses(int port) throws IOException {
        try {
            new Socket("127.0.0.1", port).close();
            return false;
        } catch (ConnectException e) {
            return true;
        }
    }
}
