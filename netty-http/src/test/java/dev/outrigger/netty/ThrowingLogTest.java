package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Access;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** The log of the host fails with an error at each call, for example since its classes are of two versions. */
class ThrowingLogTest {

    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final Set<String> callers = ConcurrentHashMap.newKeySet();
    private final TurboFilter throwing = new TurboFilter() {
        @Override
        public FilterReply decide(
                @Nullable Marker marker,
                Logger logger,
                Level level,
                String format,
                Object @Nullable [] arguments,
                @Nullable Throwable cause) {
            if (logger.getName().startsWith("outrigger")) {
                callers.add(Thread.currentThread().getName());
                throw new NoSuchMethodError("on purpose");
            }
            return FilterReply.NEUTRAL;
        }
    };

    @BeforeEach
    void failFromNowOn() {
        throwing.start();
        context.addTurboFilter(throwing);
    }

    @AfterEach
    void stopFailing() {
        context.getTurboFilterList().remove(throwing);
    }

    @Test
    void eachRequestStillGetsItsAnswerAndOnlyTheLogThreadCallsTheLog() throws Exception {
        try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .check("engine", CheckOptions.liveness(), HealthResult::healthy)
                .route(Route.get("/broken").access(Access.PROBE).handledBy(request -> {
                    throw new IllegalStateException("on purpose");
                }))
                .route(Route.writing(Method.POST, "/write").handledBy(request -> Response.text(200, "written")))
                .start()) {
            for (int i = 0; i < 3; i++) {
                assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
                assertThat(SidecarClient.statusCode(sidecar, "/broken")).isEqualTo(500);
                assertThat(SidecarClient.statusCode(sidecar, "/nothing")).isEqualTo(404);
                assertThat(SidecarClient.send(sidecar, "POST", "/write").statusCode())
                        .isEqualTo(200);
            }
        }
        assertThat(callers).containsExactly("outrigger-log");
    }
}
