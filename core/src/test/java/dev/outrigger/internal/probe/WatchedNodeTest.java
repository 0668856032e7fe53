package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the work of a node with five checks and 16 shards, which is probed each second while its verdicts stay the same. */
class WatchedNodeTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int ROUNDS_OF_CHECKS_PER_MINUTE = 12;

    private HealthResult result = HealthResult.healthy();
    private int encodings;
    private int polls;

    @ParameterizedTest
    @ValueSource(strings = {"/ready", "/health/quick"})
    void oneDocumentIsEncodedForEachRoundOfChecks(String path) {
        ProbeClient client = start(node());

        eachSecondOfAMinute(client, () -> assertThat(client.statusCode(path)).isEqualTo(200));

        assertThat(encodings).isEqualTo(ROUNDS_OF_CHECKS_PER_MINUTE);
    }

    @Test
    void unchangedShardsArePolledOnceASecondAndPublishNoReport() {
        ProbeClient client = start(node());
        long reports = client.routes.report().heartbeat();

        eachSecondOfAMinute(client, () -> client.get("/ready"));

        assertThat(polls).isEqualTo(60);
        assertThat(client.routes.report().heartbeat() - reports).isEqualTo(ROUNDS_OF_CHECKS_PER_MINUTE);
    }

    @Test
    void theMonitorWakesOnlyToStartCallsAndToCollectTheirResults() {
        ProbeClient client = start(node());

        assertThat(client.monitor.countWakeUps(Duration.ofMinutes(1))).isEqualTo(2 * 60);
    }

    @Test
    void aProbeWithParametersEncodesOnlyItsOwnDocument() {
        ProbeClient client = start(node());
        client.monitor.advanceAndRun(SECOND);

        assertThat(client.get("/health?shards=false")).contains("\"age_ms\":1000,");

        assertThat(encodings).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"größe", "age_ms", "\"age_ms"})
    void newAgesChangeNothingElse(String detail) {
        result = HealthResult.degraded("\"age_ms\":7, 日本").withDetail(detail, Map.of(detail, 7));

        assertThatReadyEqualsANewEncoding(start(node()));
    }

    @Test
    void aCheckMayHaveTheNameOfTheAge() {
        assertThatReadyEqualsANewEncoding(start(node().check("age_ms", CheckOptions.readiness(), () -> result)));
    }

    @Test
    void agesAreFoundBehindMoreTextThanTheEncoderBuffers() {
        HealthMonitorBuilder node = node();
        result = HealthResult.degraded("日本".repeat(100));
        for (int i = 0; i < 12; i++) {
            node.check("long-" + i, CheckOptions.readiness(), () -> result);
        }

        assertThatReadyEqualsANewEncoding(start(node));
    }

    @Test
    void eachCheckKeepsItsOwnAge() {
        CheckOptions seldom = CheckOptions.readiness().interval(Duration.ofSeconds(17));

        assertThatReadyEqualsANewEncoding(start(node().check("seldom", seldom, () -> result)));
    }

    @Test
    void aCheckWithoutAResultGetsNoAge() {
        ProbeClient client = new ProbeClient(
                HealthMonitor.builder().check("cache", CheckOptions.readiness().nonCritical(), () -> result));
        String before = client.get("/ready");

        client.monitor.clock.advance(SECOND);

        assertThat(client.get("/ready")).isEqualTo(before).startsWith("200 ").contains("\"age_ms\":null,");
    }

    @Test
    void withoutMemoryAProbeGetsTheLastResponse() {
        ProbeClient client = start(HealthMonitor.builder().check("disk", CheckOptions.readiness(), () -> result));
        client.monitor.advanceAndRun(Duration.ofMinutes(1));
        String last = client.get("/health");
        client.monitor.advanceAndRun(Duration.ofSeconds(10));

        client.onEncode = () -> {
            throw new OutOfMemoryError("on purpose");
        };

        assertThat(client.get("/health")).isEqualTo(last).contains("\"uptime_seconds\":60,");
    }

    /** A request with a parameter is encoded from the report. */
    private static void assertThatReadyEqualsANewEncoding(ProbeClient client) {
        eachSecondOfAMinute(client, () -> {
            assertThat(client.get("/ready")).startsWith("200 ").isEqualTo(client.get("/ready?drain=404"));
            assertThat(client.getAnonymously("/ready")).isEqualTo(client.getAnonymously("/ready?drain=404"));
        });
    }

    private static void eachSecondOfAMinute(ProbeClient client, Runnable probe) {
        for (int second = 0; second < 60; second++) {
            client.monitor.advanceAndRun(SECOND);
            probe.run();
        }
    }

    private HealthMonitorBuilder node() {
        HealthMonitorBuilder builder = HealthMonitor.builder().shards(ShardProvider.of(16, this::shards));
        for (int i = 0; i < 5; i++) {
            builder.check("check-" + i, CheckOptions.readiness(), () -> result);
        }
        return builder;
    }

    private List<ShardState> shards() {
        polls++;
        return IntStream.range(0, 16)
                .mapToObj(id -> ShardState.unreplicated(id, ShardStatus.HEALTHY))
                .toList();
    }

    private ProbeClient start(HealthMonitorBuilder builder) {
        ProbeClient client = new ProbeClient(builder);
        client.monitor.runDueChecks();
        client.onEncode = () -> encodings++;
        polls = 0;
        return client;
    }
}
