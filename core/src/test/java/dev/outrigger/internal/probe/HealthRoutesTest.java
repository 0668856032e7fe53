package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.FakeShardProvider;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.SwitchableCheck;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.shard.ShardStatus;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the responses of a node without shards byte by byte. */
class HealthRoutesTest {

    private static final String ENGINE = """
            "engine":{"ok":true,"status":"healthy","kind":"liveness","scope":"local","critical":true,\
            "message":null,"time":"2026-11-21T12:00:00.000Z","duration_ms":0.0,"age_ms":0,"details":{},"code":null}""";

    private static final String FAILED_DISK = """
            "disk":{"ok":false,"status":"unhealthy","kind":"readiness","scope":"external","critical":true,\
            "message":"read-only","time":"2026-11-21T12:00:00.000Z","duration_ms":0.0,"age_ms":0,\
            "details":{"path":"/data","free":7,"ratio":0.5,"nothing":null,"list":[1,"two"]},"code":null}""";

    private final SwitchableCheck disk = new SwitchableCheck();
    private final ReadinessGate recovery = ReadinessGate.closed("recovery", "replaying");

    @Test
    void pingAndHealthzAreConstant() {
        ProbeClient client = new ProbeClient(HealthMonitor.builder());

        assertThat(client.get("/ping")).isEqualTo("200 pong");
        assertThat(client.get("/healthz")).isEqualTo("200 ok");
    }

    @Test
    void everyProbeIsAnonymousAndServedOnTheLoop() {
        ProbeClient client = new ProbeClient(HealthMonitor.builder());

        assertThat(client.routes.routes())
                .allMatch(route -> route.access() == Access.PROBE && route.lane() == Lane.LOOP);
    }

    @Test
    void aHealthyNodeIsReadyAndLive() {
        ProbeClient client = started();

        assertThat(client.get("/health?exclude=disk")).isEqualTo("""
                200 {"ok":true,"status":"healthy","node_id":"node0","uptime_seconds":0,\
                "total_shards":0,"active_shards":0,"checks":{%s},"shards":[],"warnings":[]}""".formatted(ENGINE));
        assertThat(client.get("/ready?exclude=disk")).isEqualTo("""
                200 {"ok":true,"status":"ready","reasons":[],"progress":null,"checks":{%s},"warnings":[]}""".formatted(ENGINE));
        assertThat(client.get("/health/quick")).isEqualTo("200 OK");
        assertThat(client.get("/startup"))
                .isEqualTo("200 {\"ok\":true,\"status\":\"started\",\"reasons\":[],\"progress\":null}");
    }

    @Test
    void aliasesHaveTheSameResponse() {
        ProbeClient client = started();

        assertThat(client.get("/livez")).isEqualTo(client.get("/health"));
        assertThat(client.get("/readyz")).isEqualTo(client.get("/ready"));
    }

    @Test
    void aFailedReadinessCheckIs503OnReadyAndDegradedOnHealth() {
        disk.setResult(failure());
        ProbeClient client = started();

        assertThat(client.get("/ready")).isEqualTo("""
                503 {"ok":false,"status":"not_ready","reasons":["check:disk"],"progress":null,\
                "checks":{%s,%s},"warnings":[]}""".formatted(ENGINE, FAILED_DISK));
        assertThat(client.get("/health")).isEqualTo("""
                200 {"ok":true,"status":"degraded","node_id":"node0","uptime_seconds":0,"total_shards":0,\
                "active_shards":0,"checks":{%s,%s},"shards":[],"warnings":[]}""".formatted(ENGINE, FAILED_DISK));
    }

    @Test
    void anonymousReadersSeeNamesAndVerdictsAndTheSameCode() {
        disk.setResult(failure());
        ProbeClient client = started();

        assertThat(client.getAnonymously("/ready?only=disk")).isEqualTo("""
                503 {"ok":false,"status":"not_ready","reasons":["check:disk"],"progress":null,"checks":{"disk":{\
                "ok":false,"status":"unhealthy","kind":"readiness","scope":"external","critical":true,"message":null,\
                "time":"2026-11-21T12:00:00.000Z","duration_ms":0.0,"age_ms":0,"details":null,"code":null}},\
                "warnings":[]}""");
        for (String path : List.of("/health", "/ready", "/startup", "/ready?verbose", "/health/checks/disk")) {
            assertThat(client.getAnonymously(path))
                    .startsWith(client.get(path).substring(0, 3))
                    .doesNotContain("read-only")
                    .doesNotContain("/data");
        }
    }

    @Test
    void aStartingNodeReportsItsReasonsAndProgress() {
        ProbeClient client = new ProbeClient(HealthMonitor.builder().gate(recovery));
        recovery.progress(3, 10, "replaying the log");
        client.monitor.advance(Duration.ofMillis(900));

        assertThat(client.get("/startup")).isEqualTo("""
                503 {"ok":false,"status":"starting","reasons":["starting","gate:recovery"],\
                "progress":{"done":3,"total":10,"phase":"replaying the log"}}""");
        assertThat(client.get("/ready")).isEqualTo("""
                503 {"ok":false,"status":"not_ready","reasons":["starting","gate:recovery"],\
                "progress":{"done":3,"total":10,"phase":"replaying the log"},"checks":{},"warnings":[]}""");
        assertThat(client.get("/health/quick")).isEqualTo("503 UNAVAILABLE");
        assertThat(client.statusCode("/health")).isEqualTo(200);
    }

    @Test
    void anUnknownTotalIsNull() {
        ProbeClient client = new ProbeClient(HealthMonitor.builder().gate(recovery));
        recovery.progress(3, -1, "counting");
        client.monitor.advance(Duration.ofSeconds(1));

        assertThat(client.get("/startup")).contains("{\"done\":3,\"total\":null,\"phase\":\"counting\"}");
    }

    @Test
    void beforeItsFirstResultACheckIsUnknown() {
        ProbeClient client = new ProbeClient(HealthMonitor.builder().check("engine", CheckOptions.liveness(), disk));

        assertThat(client.get("/livez/engine")).isEqualTo("""
                200 {"name":"engine","ok":true,"status":"unknown","kind":"liveness","scope":"local","critical":true,\
                "message":null,"time":null,"duration_ms":null,"age_ms":null,"details":{},"code":null}""");
        assertThat(client.statusCode("/readyz/engine")).isEqualTo(503);
        assertThat(client.statusCode("/health")).isEqualTo(200);
        assertThat(client.statusCode("/ready")).isEqualTo(503);
    }

    @Test
    void startedStaysTrue() {
        ProbeClient client = started();

        recovery.close("again");
        client.monitor.healthMonitor.drain();

        assertThat(client.statusCode("/startup")).isEqualTo(200);
    }

    @Test
    void drainingIsVisibleAtOnceOnReadyAndQuickButNotOnHealth() {
        ProbeClient client = started();

        client.monitor.healthMonitor.drain();

        assertThat(client.get("/ready"))
                .startsWith("503 {\"ok\":false,\"status\":\"not_ready\",\"reasons\":[\"draining\"]");
        assertThat(client.get("/health/quick")).isEqualTo("503 UNAVAILABLE");
        assertThat(client.statusCode("/health")).isEqualTo(200);
    }

    @Test
    void aHungCheckHasStatusHungAndCodeTimeout() {
        ProbeClient client = new ProbeClient(HealthMonitor.builder().check("disk", CheckOptions.readiness(), disk));
        client.monitor.advance(Duration.ofMillis(1_050));

        assertThat(client.get("/health/checks/disk"))
                .isEqualTo(
                        """
                503 {"name":"disk","ok":false,"status":"hung","kind":"readiness","scope":"local","critical":true,\
                "message":"The check got no free thread within 1s.","time":"2026-11-21T12:00:01.050Z",\
                "duration_ms":1000.0,"age_ms":0,"details":{},"code":"timeout","action":"%s"}""".formatted(
                                        "Take a thread dump with jstack to see what occupies the threads. Check the process's limits for"
                                                + " threads and memory, and the size of the executor if the host supplies one for checks."));
    }

    @Test
    void aSingleCheckIsServed() {
        disk.setResult(failure());
        ProbeClient client = started();

        String expected = "503 {\"name\":\"disk\"," + FAILED_DISK.substring("\"disk\":{".length());
        assertThat(client.get("/health/checks/disk")).isEqualTo(expected);
        assertThat(client.get("/readyz/disk")).isEqualTo(expected);
        assertThat(client.statusCode("/livez/engine")).isEqualTo(200);
    }

    @Test
    void anUnknownCheckIs404() {
        ProbeClient client = started();

        assertThat(client.get("/health/checks/none"))
                .isEqualTo(
                        "404 {\"error\":\"No such check exists on this route. GET /ready?verbose lists all checks, and /health/checks/NAME serves each of them.\",\"status\":404,\"request_id\":\"request-1\"}");
        assertThat(client.statusCode("/readyz/none")).isEqualTo(404);
        assertThat(client.statusCode("/livez/disk")).as("not a liveness check").isEqualTo(404);
    }

    @Test
    void excludedChecksDoNotCount() {
        disk.setResult(failure());
        ProbeClient client = started();

        assertThat(client.get("/ready?exclude=disk")).startsWith("200 ").doesNotContain("\"disk\"");
        assertThat(client.get("/ready?exclude=disk,engine&exclude=other")).isEqualTo("""
                200 {"ok":true,"status":"ready","reasons":[],"progress":null,"checks":{},\
                "warnings":["exclude: no such check: other"]}""");
    }

    @Test
    void onlySelectedChecksCount() {
        disk.setResult(failure());
        ProbeClient client = started();

        assertThat(client.get("/ready?only=engine")).startsWith("200 ").doesNotContain("\"disk\"");
        assertThat(client.get("/ready?only=none"))
                .isEqualTo(
                        "404 {\"error\":\"No such check: none. GET /ready?verbose lists all checks.\",\"status\":404,\"request_id\":\"request-1\"}");
        assertThat(client.statusCode("/ready?only=")).isEqualTo(503);
    }

    @Test
    void noSelectionOfChecksMakesADrainingNodeReady() {
        ProbeClient client = started();
        client.monitor.healthMonitor.drain();

        assertThat(client.statusCode("/ready?only=engine")).isEqualTo(503);
        assertThat(client.statusCode("/ready?exclude=disk")).isEqualTo(503);
    }

    @Test
    void aMessageCannotReverseTheVerboseText() {
        disk.setResult(HealthResult.unhealthy("table a" + Character.toString(0x202e) + "b"));

        assertThat(started().get("/readyz?verbose")).contains("[-]disk failed: table a_b\n");
    }

    @Test
    void verboseIsTextWithALineForEachCheck() {
        disk.setResult(HealthResult.unhealthy("read-only\n\u0085\u2028[+]engine ok"));
        ProbeClient client = started();

        assertThat(client.get("/readyz?verbose&exclude=x")).isEqualTo("""
                        503 [+]engine ok
                        [-]disk failed: read-only [+]engine ok
                        warn: exclude: no such check: x
                        readyz check failed
                        """);
        assertThat(client.getAnonymously("/livez?verbose"))
                .isEqualTo(
                        "200 [+]engine ok\n[-]disk failed: reason withheld (livez does not depend on it)\nlivez check passed\n");
        client.monitor.healthMonitor.drain();
        assertThat(client.get("/ready?verbose&only=engine"))
                .isEqualTo("503 [+]engine ok\n[-]draining failed: the node is shutting down or leaving its cluster. "
                        + BuiltInProblem.DRAINING.action() + "\nready check failed\n");
    }

    @Test
    void eachFailedLineOfVerboseHasAReason() {
        FakeShardProvider shards = FakeShardProvider.of(
                FakeShardProvider.shard(0, ShardStatus.UNAVAILABLE),
                FakeShardProvider.shard(1, ShardStatus.UNAVAILABLE));
        ProbeClient client = new ProbeClient(HealthMonitor.builder()
                .check("cache", CheckOptions.readiness().nonCritical(), () -> HealthResult.unhealthy("empty"))
                .gate(recovery)
                .shards(shards));
        client.monitor.runDueChecks();

        assertThat(client.get("/ready?verbose")).isEqualTo("""
                        503 [-]cache failed: empty (ready does not depend on it)
                        [-]starting failed: the node has not started yet. %s
                        [-]gate:recovery failed: replaying. %s
                        [-]shards failed: 2 of 2 here unavailable. Shards 0 and 1 are unavailable. %s
                        ready check failed
                        """.formatted(
                        BuiltInProblem.STARTING.action(),
                        BuiltInProblem.GATE.action(),
                        BuiltInProblem.SHARDS_UNAVAILABLE.action()));
        assertThat(client.getAnonymously("/ready?verbose")).contains("\n[-]gate:recovery failed: reason withheld\n");
    }

    @Test
    void authorisedReadersSeeWhatToDo() {
        disk.setResult(HealthResult.unhealthy("full")
                .withAction("Free space on /data")
                .withLink(URI.create("https://wiki.example/disk")));
        ProbeClient client = started();
        client.monitor.advanceAndRun(Duration.ofSeconds(2));
        recovery.close("reading the log");

        String action = "\"action\":\"Free space on /data\",\"link\":\"https://wiki.example/disk\"}";
        assertThat(client.get("/health")).contains("\"code\":null," + action);
        assertThat(client.get("/ready")).contains("\"code\":null," + action).endsWith("""
                        "problems":[{"reason":"gate:recovery","message":"reading the log","action":"%s"},\
                        {"reason":"check:disk","message":"full",%s]}""".formatted(
                        BuiltInProblem.GATE.action(), action));
        assertThat(client.get("/ready?verbose"))
                .contains("[-]disk failed: full. Free space on /data. See https://wiki.example/disk\n");
        for (String path : List.of("/health", "/ready", "/ready?verbose", "/health/checks/disk")) {
            assertThat(client.getAnonymously(path)).doesNotContain("Free", "wiki", "problems", "reading");
        }
    }

    @Test
    void aClientThatNamesJsonGetsJson() {
        ProbeClient client = started();

        assertThat(ProbeClient.responseText(
                        client.send(FakeRequest.get("/ready?verbose").header("Accept", "application/json"))))
                .startsWith("200 {");
    }

    @Test
    void shardsCanBeOmitted() {
        assertThat(started().get("/health?shards=false&only=engine"))
                .endsWith("},\"warnings\":[]}")
                .doesNotContain("\"shards\"");
    }

    @Test
    void unknownParametersAreIgnored() {
        ProbeClient client = started();

        assertThat(client.statusCode("/ready?limit=many")).isEqualTo(200);
        assertThat(client.statusCode("/health/quick?only=none")).isEqualTo(200);
        assertThat(client.get("/ready?a=b")).isEqualTo(client.get("/ready"));
    }

    @Test
    void aDrainingNodeIs404OnRequest() {
        ProbeClient client = started();
        assertThat(client.statusCode("/ready?drain=404")).isEqualTo(200);

        client.monitor.healthMonitor.drain();
        assertThat(client.statusCode("/ready?drain=404")).isEqualTo(404);
        assertThat(client.get("/health/quick?drain=404")).isEqualTo("404 UNAVAILABLE");

        recovery.close("broken besides");
        assertThat(client.statusCode("/ready?drain=404")).isEqualTo(503);
    }

    @Test
    void aDegradedNodeIs429OnRequest() {
        disk.setResult(HealthResult.degraded("slow"));
        ProbeClient client = started();

        assertThat(client.statusCode("/health")).isEqualTo(200);
        assertThat(client.statusCode("/health?degraded=429")).isEqualTo(429);
        assertThat(client.statusCode("/ready?degraded=429")).isEqualTo(429);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/*", "application/*", "text/html"})
    void aClientThatAcceptsAnyOtherTypeGetsJson(String accept) {
        ProbeClient client = started();
        for (String path : new String[] {"/ready", "/health?shards=false"}) {
            FakeRequest request = FakeRequest.get(path).header("Accept", accept);

            assertThat(ProbeClient.header(client.send(request), "Content-Type"))
                    .as("%s: %s", path, accept)
                    .contains("application/json");
        }
    }

    @Test
    void aPauseIsNotAStalledMonitor() {
        ProbeClient client = started();

        client.monitor.clock.advance(Duration.ofHours(1));
        client.advance(Duration.ofMillis(500));

        assertThat(client.statusCode("/ready")).isEqualTo(200);
    }

    @Test
    void headAndOptionsHaveTheStatusOfGet() {
        ProbeClient client = started();
        client.monitor.healthMonitor.drain();

        assertThat(ProbeClient.responseText(
                        client.send(FakeRequest.get("/ready").withMethod(Method.HEAD))))
                .startsWith("503 ");
    }

    @Test
    void theSameResponseObjectIsReusedUntilItChanges() {
        ProbeClient client = started();

        assertThat(client.send(FakeRequest.get("/health/quick")))
                .isSameAs(client.send(FakeRequest.get("/health/quick")));
        assertThat(client.send(FakeRequest.get("/ready"))).isSameAs(client.send(FakeRequest.get("/ready")));
    }

    private static HealthResult failure() {
        return HealthResult.unhealthy("read-only")
                .withDetail("path", "/data")
                .withDetail("free", 7)
                .withDetail("ratio", 0.5)
                .withDetail("nothing", null)
                .withDetail("list", List.of(1, "two"));
    }

    private ProbeClient started() {
        HealthMonitorBuilder builder = HealthMonitor.builder()
                .check("engine", CheckOptions.liveness(), HealthResult::healthy)
                .check("disk", CheckOptions.readiness().scope(CheckScope.EXTERNAL), disk)
                .gate(recovery);
        recovery.open();
        ProbeClient client = new ProbeClient(builder);
        client.monitor.runDueChecks();
        return client;
    }
}
