package dev.outrigger.netty;

import static dev.outrigger.netty.SidecarClient.get;
import static dev.outrigger.netty.SidecarClient.send;
import static dev.outrigger.netty.SidecarClient.sendJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.ops.AuditLog;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.ManualClock;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** An operator changes the level of a logger for a time. */
final class LoggersTest {

    private static final String PATH = "/admin/loggers";
    private static final String[] READER = {"Authorization", "Bearer r3ad"};
    private static final String[] WRITER = {"Authorization", "Bearer wr1te"};

    private final ManualClock clock = new ManualClock();
    private LogCapture audit;
    private OpsSidecar sidecar;

    @BeforeEach
    void start() {
        audit = LogCapture.of("outrigger.audit", Level.INFO);
        logger("shop").setLevel(Level.WARN);
        sidecar = newSidecar();
    }

    @AfterEach
    void close() {
        sidecar.close();
        audit.close();
        logger("shop").setLevel(null);
    }

    @Test
    void aChangeIsListedAndAuditedAndEndsAfterFifteenMinutes() {
        Logger cart = logger("shop.Cart");

        assertThat(change("shop", " Debug ").body()).contains("\"level\":\"debug\"", "\"warning\":null");

        assertThat(get(sidecar, PATH + "?filter=SHOP", READER).body()).isEqualTo("""
                {"backend":"logback","changes":[{"logger":"shop","level":"debug","until":"2026-11-21T12:15:00.000Z"}],"total":2,"loggers":[\
                {"logger":"shop","configured":"debug","effective":"debug"},\
                {"logger":"shop.Cart","configured":null,"effective":"debug"}]}""");
        clock.advance(Duration.ofMinutes(15).minusSeconds(1));
        assertThat(get(sidecar, PATH, READER).body()).contains("\"until\"");
        clock.advance(Duration.ofSeconds(1));
        await().until(() -> !cart.isInfoEnabled());
        await().untilAsserted(() -> assertThat(audit.text())
                .contains(
                        "log-level begun: by ann: shop at debug until 2026-11-21T12:15:00Z",
                        "log-level done: shop at debug: its time is over"));
    }

    @Test
    void aClockThatStandsStillDoesNotProlongAChange() {
        post("{\"logger\":\"shop\",\"level\":\"debug\",\"duration\":1}");

        await().untilAsserted(() -> assertThat(audit.text()).contains("its time is over"));
        assertThat(logger("shop").getLevel()).isEqualTo(Level.WARN);
    }

    @Test
    void aSecondChangeReturnsToTheLevelOfTheHost() {
        change("shop", "debug");
        change("shop", "finest");
        assertThat(logger("shop").getLevel()).isEqualTo(Level.TRACE);

        assertThat(end("shop")).isEqualTo(204);

        assertThat(logger("shop").getLevel()).isEqualTo(Level.WARN);
        assertThat(end("shop")).isEqualTo(404);
        assertThat(audit.text()).contains("shop at debug: replaced by ann", "shop at trace: ended by ann");
    }

    @Test
    void closingUndoesOnlyTheChangesOfThatSidecarAndTwoLeaveNoLevelBehind() {
        change("shop", "debug");
        change("bank", "debug");
        try (OpsSidecar second = newSidecar()) {
            sendJson(second, "POST", PATH, "{\"logger\":\"shop\",\"level\":\"trace\"}", WRITER);

            sidecar.close();

            assertThat(logger("bank").getLevel()).isNull();
            assertThat(logger("shop").getLevel()).isEqualTo(Level.TRACE);
        }
        assertThat(logger("shop").getLevel()).isEqualTo(Level.WARN);
        assertThat(audit.text()).contains("shop at trace: the sidecar closes");
    }

    @Test
    void aLevelThatTheHostSetsEndsTheChange() {
        change("shop", "debug");
        logger("shop").setLevel(Level.ERROR);

        assertThat(get(sidecar, PATH, READER).body()).contains("\"changes\":[]");
        sidecar.close();
        assertThat(logger("shop").getLevel()).isEqualTo(Level.ERROR);
        assertThat(audit.text()).contains("the host has configured the logger anew");
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "outrigger"})
    void turningOffALoggerAboveTheAuditLogLosesNoEventEvenIfItWaitsInTheQueue(String above) {
        Logger root = logger("ROOT");
        Level before = root.getLevel();
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        try {
            root.setLevel(Level.INFO);
            audit.level(null);
            audit.beforeAppend(unblocked::join);
            AuditLog.toLogger().log("first", "done", "blocks the log");
            AuditLog.toLogger().log("second", "done", "waits in the queue");

            assertThat(change(above, "off").statusCode()).isEqualTo(200);
            assertThat(logger("outrigger.health").isErrorEnabled()).isFalse();
            unblocked.complete(null);

            await().untilAsserted(() -> assertThat(audit.text())
                    .contains("waits in the queue", "log-level begun", "after POST /admin/loggers by ann: 200"));
            end(above);
            assertThat(logger("outrigger.audit").getLevel()).isNull();
        } finally {
            unblocked.complete(null);
            end(above);
            root.setLevel(before);
        }
    }

    @Test
    void theAuditLogKeepsItsLevelUntilTheLastChangeAboveItHasEnded() {
        audit.level(null);
        Level before = logger("outrigger.audit").getEffectiveLevel();
        change("outrigger", "trace");
        change("ROOT", "off");

        end("outrigger");

        assertThat(logger("outrigger.audit").getEffectiveLevel()).isEqualTo(before);
    }

    @Test
    void aVerboseLevelDoesNotReachTheWireLog() {
        change("org.apache", "trace");

        assertThat(logger("org.apache.hc.client5.http.impl").isTraceEnabled()).isTrue();
        assertThat(logger("org.apache.hc.client5.http.wire").isDebugEnabled()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"level":"debug"}                                             | logger
            {"logger":" ","level":"debug"}                                | logger: '' (expected: ROOT, or a name
            {"logger":"shop.*","level":"debug"}                           | without *
            {"logger":"shop\\nx","level":"debug"}                         | (expected: ROOT, or a name
            {"logger":"shop","level":"loud"}                              | level: 'loud' (expected: trace, debug
            {"logger":"shop","level":"debug","duration":"25h"}            | duration: '25h' (expected: 1s to 24h
            {"logger":"shop","level":"debug","duration":0}                | duration: '0' (expected: 1s to 24h
            {"logger":"shop","level":"debug","dry_run":true}              | no dry run
            {"logger":"outrigger.audit","level":"off"}                    | cannot change at run time
            {"logger":"org.apache.hc.client5.http.wire","level":"debug"}  | cannot change at run time
            """)
    void aWrongRequestChangesNothing(String body, String error) {
        HttpResponse<String> response = post(body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(error);
        assertThat(get(sidecar, PATH, READER).body()).contains("\"changes\":[]");
    }

    @Test
    void onlyAWriterChangesALevel() {
        for (String method : List.of("POST", "DELETE")) {
            String body = "{\"logger\":\"shop\",\"level\":\"debug\"}";
            assertThat(sendJson(sidecar, method, PATH, body).statusCode()).isEqualTo(401);
            assertThat(sendJson(sidecar, method, PATH, body, READER).statusCode())
                    .isEqualTo(403);
        }
        assertThat(get(sidecar, PATH).statusCode()).isEqualTo(401);
        assertThat(logger("shop").getLevel()).isEqualTo(Level.WARN);
    }

    @Test
    void anUnknownNameIsChangedWithAWarning() {
        assertThat(change("shpo", "debug").body()).contains("Check the spelling");
        assertThat(logger("shpo.Later").isDebugEnabled()).isTrue();
    }

    @Test
    void theChangesAndTheListAreBounded() {
        for (int i = 0; i < 1_001; i++) {
            logger("many." + i);
        }
        for (int i = 0; i < 32; i++) {
            assertThat(change("many." + i, "debug").statusCode()).isEqualTo(200);
        }

        assertThat(change("many.32", "debug").statusCode()).isEqualTo(409);
        assertThat(change("many.0", "trace").statusCode()).isEqualTo(200);
        String list = get(sidecar, PATH + "?filter=many.", READER).body();
        assertThat(list).contains("\"total\":1001");
        assertThat(list.split("\"effective\"", -1)).hasSize(1_000 + 1);
    }

    private OpsSidecar newSidecar() {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .clocks(System::nanoTime, clock)
                .auth(BearerAuth.of("reader", "r3ad", Permission.READ).and("ann", "wr1te", Permission.WRITE))
                .enable(OptionalRoute.ADMIN_LOGGERS)
                .start();
    }

    private HttpResponse<String> change(String logger, String level) {
        return post("{\"logger\":\"%s\",\"level\":\"%s\"}".formatted(logger, level));
    }

    private HttpResponse<String> post(String body) {
        return sendJson(sidecar, "POST", PATH, body, WRITER);
    }

    private int end(String logger) {
        return send(sidecar, "DELETE", PATH + "?logger=" + logger, WRITER).statusCode();
    }

    private static Logger logger(String name) {
        return (Logger) LoggerFactory.getLogger(name);
    }
}
