package dev.outrigger.internal.probe;

import static dev.outrigger.shard.ShardStatus.DEGRADED;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.ShardRecovery;
import dev.outrigger.internal.health.VerdictExplanation;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardCounts;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import dev.outrigger.shard.ShardVisitor;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the probes make of named shards and their recoveries. */
class NamedShardsTest {

    private static final NamedShard A = NamedShard.of("a");
    private static final NamedShard B = NamedShard.of("b");

    private List<NamedShard> shards = List.of();
    private int calls;
    private final ShardProvider provider = ShardProvider.named(() -> {
        calls++;
        return shards;
    });
    private ProbeClient client = client(builder -> builder);

    private ProbeClient client(UnaryOperator<HealthMonitorBuilder> options) {
        return new ProbeClient(
                options.apply(HealthMonitor.builder().shards(provider).shardRule(ShardRule.oneAvailable())));
    }

    private HealthReport poll(NamedShard... listed) {
        shards = Arrays.asList(listed);
        client.monitor.advanceAndRun(Duration.ofSeconds(1));
        client.monitor.runDueChecks();
        return client.monitor.report();
    }

    /** Polls for some minutes, with a new list in each. */
    private ShardRecovery during(int minutes, IntFunction<List<NamedShard>> inMinute) {
        for (int minute = 0; minute < minutes; minute++) {
            shards = inMinute.apply(minute);
            client.monitor.advanceAndRun(Duration.ofMinutes(1));
        }
        return client.monitor.report().shards().recovery();
    }

    private String list(FakeRequest request) {
        Response response = client.send(request);
        client.lane.runAll();
        client.loop.runDue();
        return ProbeClient.responseText(response);
    }

    private VerdictExplanation explanation() {
        return VerdictExplanation.of(client.monitor.report(), "shards");
    }

    @Test
    void aNodeWithoutShardsIsReadyAlsoAfterItHasHandedThemOver() {
        assertThat(poll().isReady()).isTrue();
        assertThat(poll(A, B).shards().counts()).hasValue(new ShardCounts(2, 2, 2, 0, 0, 0));

        HealthReport idle = poll();

        assertThat(idle.isReady() && idle.takesTraffic()).isTrue();
        assertThat(idle.shards().counts()).hasValue(ShardCounts.NONE);
        assertThat(idle.warnings()).isEmpty();
    }

    @Test
    void theShardRuleDecidesBothProbesUnlessThereIsAQuickRule() {
        assertThat(poll(A.status(UNAVAILABLE), B).takesTraffic()).isTrue();
        assertThat(poll(A.status(UNAVAILABLE)).trafficReasons()).containsExactly("shards");

        client = client(builder -> builder.shardRule(ShardRule.allAvailable()));
        assertThat(poll(A, B.status(UNAVAILABLE)).trafficReasons()).containsExactly("shards");

        client = client(builder -> builder.shardRule(ShardRule.allAvailable()).quickRule(ShardRule.anyAvailable()));
        assertThat(poll(A, B.status(UNAVAILABLE)).takesTraffic()).isTrue();
    }

    @Test
    void aPollCallsTheHostOnce() {
        poll(A);
        calls = 0;

        client.monitor.advanceAndRun(Duration.ofSeconds(10));

        assertThat(calls).isEqualTo(10);
    }

    @Test
    void aHostMayWrapTheProvider() {
        client = client(builder -> builder.shards(new ShardProvider() {
            @Override
            public int totalShards() throws Exception {
                return provider.totalShards();
            }

            @Override
            public void visitShards(ShardVisitor visitor) throws Exception {
                provider.visitShards(visitor);
            }
        }));

        assertThat(poll(A.recovering(1, 2), B).takesTraffic()).isTrue();
        assertThat(client.monitor.report().shards().recovery().shards()).isOne();
    }

    @Test
    void theListHasTheProgressForAllReadersAndTheReasonForAuthorisedOnes() {
        poll(A.recovering(5, 10).status(DEGRADED, "reads \"/data/ä\"\n"), B.recovering(7, -1));
        String a = """
                {"id":0,"name":"a","status":"unavailable","is_leader":true,"raft_term":null,"commit_index":null,\
                "last_applied":null,"progress":{"done":5,"total":10}""";
        String b = """
                {"id":1,"name":"b","status":"unavailable","is_leader":true,"raft_term":null,"commit_index":null,\
                "last_applied":null,"progress":{"done":7,"total":null}}""";

        assertThat(list(FakeRequest.get("/health")))
                .contains("[" + a + ",\"reason\":\"reads \\\"/data/ä\\\"\uFFFD\"}," + b + "]");
        assertThat(list(FakeRequest.get("/health").anonymous())).contains("[" + a + "}," + b + "]");
    }

    @Test
    void noAnonymousReaderSeesAReasonEvenInAStreamedListOfTheLongestEntries() {
        poll(IntStream.range(0, 300)
                .mapToObj(i -> NamedShard.of("€".repeat(300) + i).status(UNAVAILABLE, "secret" + "€".repeat(9_000)))
                .toArray(NamedShard[]::new));

        assertThat(list(FakeRequest.get("/health")).split("secret")).hasSize(301);
        assertThat(client.get("/ready")).contains("secret");
        for (String path : List.of("/health", "/health?limit=3", "/ready", "/ready?verbose", "/health?verbose")) {
            assertThat(list(FakeRequest.get(path).anonymous())).doesNotContain("secret", "not yet");
        }
    }

    @Test
    void flawsCostOnlyTheShardsThatHaveThem() {
        HealthReport report = poll(
                A,
                null,
                A.status(UNAVAILABLE, "lost"),
                A.recovering(1, 2),
                B.status(null, null).leadership(null));

        assertThat(report.shards().counts()).hasValue(new ShardCounts(2, 2, 0, 1, 1, 1));
        assertThat(report.flaws()).hasSize(4);
        assertThat(report.isReady()).isTrue();
        assertThat(explanation().message()).endsWith("Shard a (lost) is unavailable.");
    }

    @Test
    void aRecoveryIsShownWithItsProgressAndTheAdviceToWait() {
        HealthReport report = poll(
                A.recovering(0, 0).leadership(Leadership.NONE),
                B.recovering(12, 10),
                NamedShard.of("c").recovering(2, 5));

        assertThat(report.reasons()).containsExactly("shards");
        assertThat(report.waitsForRecovery()).isTrue();
        assertThat(NodeHealthSummary.of(report).message()).isEqualTo("Shards are recovering");
        assertThat(explanation().text())
                .startsWith(
                        "3 of 3 here recovering, 1 of 3 here without a leader. Shards b (99%), c (40%) and a (0 done) are recovering. Wait");
    }

    @Test
    void aRecoveryExcusesNoOtherFault() {
        assertThat(poll(A.recovering(1, 2), B).waitsForRecovery()).isFalse();
        assertThat(poll(A.recovering(1, 2), B.status(UNAVAILABLE)).waitsForRecovery())
                .isFalse();
        assertThat(explanation().message())
                .isEqualTo(
                        "1 of 2 here unavailable, 1 of 2 here recovering. Shard b is unavailable. Shard a (50%) is recovering.");

        assertThat(NodeHealthSummary.of(poll(A.recovering(1, 2), B.status(DEGRADED)))
                        .message())
                .isEqualTo("Not all shards are healthy");
        assertThat(explanation().action()).hasValue(BuiltInProblem.SHARDS_DEGRADED.action());

        client = client(builder -> builder.gate(ReadinessGate.closed("migration", "waits")));
        assertThat(poll(A.recovering(1, 2)).waitsForRecovery()).isFalse();
    }

    @Test
    void aProviderThatFailsDuringARecoveryLosesTheExcuse() {
        poll(A.recovering(1, 2));

        assertThat(during(1, minute -> null).shards()).isZero();

        assertThat(client.monitor.report().waitsForRecovery()).isFalse();
    }

    @Test
    void aSlowRecoveryDoesNotStall() {
        assertThat(during(40, minute -> List.of(A.recovering(minute / 10, 1_000)))
                        .stalledSeconds())
                .isBetween(590L, 600L);
    }

    @Test
    void aRecoveryThatStartsOverStallsAlsoIfItFailsInBetween() {
        poll(A.recovering(50, 100));

        ShardRecovery recovery = during(
                16, minute -> List.of(minute % 4 == 0 ? A.status(UNAVAILABLE) : A.recovering(minute % 4 * 10, 100)));

        assertThat(recovery.isStalled()).isTrue();
        assertThat(explanation().text()).containsPattern("Shard a has made no progress for 1[56] minutes. Search");
        assertThat(poll(A.recovering(51, 100)).shards().recovery().isStalled()).isFalse();
    }

    @Test
    void aShardThatWasAvailableBeginsANewRecovery() {
        during(16, minute -> List.of(A.recovering(50, 100)));
        poll(A);

        assertThat(poll(A.recovering(1, 100)).shards().recovery().stalledSeconds())
                .isZero();
    }

    @Test
    void anotherRecoveryHidesNoStallOfOneThatHasBegun() {
        ShardRecovery recovery = during(16, minute -> List.of(A.recovering(minute + 1, 100), B.recovering(1, 100)));

        assertThat(recovery.isStalled()).isTrue();
        assertThat(recovery.stalledShard()).isEqualTo("b");
    }

    @Test
    void aShardThatWaitsForItsTurnStallsOnlyWhenNothingElseAdvances() {
        assertThat(during(16, minute -> List.of(A.recovering(minute, 100), B.recovering(0, 100)))
                        .isStalled())
                .isFalse();
        assertThat(during(14, minute -> List.of(A, B.recovering(0, 100))).isStalled())
                .isFalse();
        assertThat(during(2, minute -> List.of(A, B.recovering(0, 100))).isStalled())
                .isTrue();
    }
}
