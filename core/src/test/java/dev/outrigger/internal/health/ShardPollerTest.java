package dev.outrigger.internal.health;

import static dev.outrigger.internal.health.FakeShardProvider.shard;
import static dev.outrigger.shard.ShardStatus.DEGRADED;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardCounts;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardVisitor;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardPollerTest {

    private final FakeShardProvider shards =
            FakeShardProvider.of(shard(3, HEALTHY), shard(7, DEGRADED), shard(8, UNAVAILABLE));

    @Test
    void theValuesOfAHashMapMayHaveAnyOrder() {
        Map<Integer, ShardState> open = new HashMap<>();
        open.put(3, shard(3, HEALTHY));
        open.put(17, shard(17, UNAVAILABLE));
        assertThat(open.keySet()).containsExactly(17, 3);
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(ShardProvider.of(32, open::values)));

        monitor.runDueChecks();

        assertThat(monitor.report().shards().counts()).contains(new ShardCounts(32, 2, 1, 0, 1, 0));
        assertThat(monitor.report().takesTraffic()).isTrue();
    }

    @Test
    void shardsAreCountedByStatus() {
        ManualMonitor monitor = newMonitor();

        monitor.runDueChecks();

        assertThat(monitor.report().shards().counts()).contains(new ShardCounts(1_024, 3, 1, 1, 1, 0));
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void aShardWithoutALeaderDegradesTheNode() {
        shards.setStates(new ShardState(0, HEALTHY, Leadership.NONE, 4, 10, 10));
        ManualMonitor monitor = newMonitor();

        monitor.runDueChecks();

        assertThat(monitor.report().shards().counts().orElseThrow().leaderless())
                .isOne();
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
    }

    @Test
    void beforeTheFirstStatesTheNodeIsNotReady() {
        ManualMonitor monitor = newMonitor();

        assertThat(monitor.report().reasons()).containsExactly("shards");
        assertThat(monitor.report().takesTraffic()).isFalse();
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void statesAreRefreshedEachSecond() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();

        monitor.advanceAndRun(Duration.ofSeconds(10));

        assertThat(shards.visits()).isEqualTo(11);
    }

    @Test
    void aSignalOfTheHostTriggersAPollAtOnce() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();
        monitor.advanceAndRun(Duration.ofMillis(100));

        shards.setStates(shard(0, HEALTHY));
        shards.notifyChange();
        monitor.runDueChecks();

        assertThat(monitor.report().shards().allowTraffic()).isTrue();
    }

    @Test
    void aHostThatCouldNotSubscribeAtFirstIsAskedAgain() {
        shards.failWith(new IllegalStateException("still starting"));
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();
        shards.recover();
        monitor.advanceAndRun(Duration.ofMillis(1_100));

        shards.setStates(shard(0, HEALTHY));
        shards.notifyChange();
        monitor.runDueChecks();

        assertThat(monitor.report().shards().allowTraffic()).isTrue();
    }

    @Test
    void frequentSignalsOfTheHostDoNotCauseConstantPolling() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();

        for (int i = 0; i < 1_000; i++) {
            shards.notifyChange();
            monitor.clock.advance(Duration.ofMillis(1));
            monitor.runDueChecks();
        }

        assertThat(shards.visits()).isLessThanOrEqualTo(21);
    }

    @Test
    void whileTheProviderThrowsItsLastStatesAreValidForFifteenSeconds() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();
        shards.failWith(new IllegalStateException("no quorum"));

        monitor.advanceAndRun(Duration.ofSeconds(15));
        assertThat(monitor.report().shards().counts()).contains(new ShardCounts(1_024, 3, 1, 1, 1, 0));
        assertThat(monitor.report().shards().fault())
                .get()
                .extracting(ShardPollFailure::kind, ShardPollFailure::message)
                .containsExactly(ShardPollFailure.Kind.FAILED, "no quorum");
        assertThat(monitor.report().shards().failures()).isEqualTo(15);
        assertThat(monitor.report().warnings()).containsExactly("shards: the provider failed");

        monitor.advanceAndRun(Duration.ofMillis(100));
        assertThat(monitor.report().shards().counts()).contains(new ShardCounts(1_024, 3, 0, 0, 3, 0));
        assertThat(monitor.report().reasons()).containsExactly("shards");
        assertThat(monitor.report().takesTraffic()).isFalse();
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
    }

    @Test
    void aHungProviderIsNotCalledAgainAndItsLastStatesStayValid() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();
        monitor.advanceAndRun(Duration.ofMillis(950));

        monitor.advance(Duration.ofSeconds(5));
        assertThat(monitor.executor.queuedCount()).isOne();
        assertThat(monitor.report().shards().isHung()).isTrue();
        assertThat(monitor.report().shards().expired()).isFalse();

        monitor.advance(Duration.ofSeconds(11));
        assertThat(monitor.report().shards().expired()).isTrue();
    }

    /** The health of a node whose provider took a little more than a second changed between healthy and error all the time. */
    @Test
    void aProviderThatIsAlwaysSlowFailsOnce() {
        ManualMonitor monitor = newMonitor();
        monitor.healthMonitor.tick();
        for (int call = 0; call < 5; call++) {
            monitor.advance(Duration.ofMillis(1_500));
            monitor.executor.runNext();
            monitor.healthMonitor.tick();
        }
        assertThat(monitor.report().shards().failures()).isOne();

        monitor.advance(Duration.ofMillis(15_100));
        assertThat(monitor.report().shards().isHung()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1100 900, true", "9000, true", "14900, true", "100 9000, true", "15200, false", "40000, false"})
    void aSlowProviderDoesNotFlap(String millisOfCalls, boolean ready) {
        ManualMonitor monitor = newMonitor();
        Set<List<Object>> verdicts = new HashSet<>();
        for (int round = 0; round < 8; round++) {
            for (String millis : millisOfCalls.split(" ", -1)) {
                while (monitor.executor.queuedCount() == 0) {
                    monitor.advance(Duration.ofMillis(50));
                }
                for (int passed = 0; passed < Integer.parseInt(millis); passed += 100) {
                    monitor.advance(Duration.ofMillis(100));
                    HealthReport report = monitor.report();
                    if (round > 0) {
                        verdicts.add(List.of(
                                report.isReady(),
                                report.takesTraffic(),
                                report.warnings().isEmpty()));
                    }
                }
                monitor.executor.runNext();
                monitor.healthMonitor.tick();
            }
        }

        assertThat(verdicts).containsExactly(List.of(ready, ready, ready));
    }

    @Test
    void aProviderThatIsQuickAgainHasItsUsualTimeoutAfterAMinute() {
        ManualMonitor monitor = newMonitor();
        monitor.advance(Duration.ofSeconds(2));
        monitor.advanceAndRun(Duration.ofSeconds(63));

        monitor.advance(Duration.ofMillis(2_200));

        assertThat(monitor.report().shards().isHung()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyListFromBeforeTheGateOpenedMakesNoNodeReady(boolean callRunsAtThatTime) {
        ReadinessGate engine = ReadinessGate.closed("engine", "starting");
        shards.setStates();
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().gate(engine).shards(shards));
        monitor.runDueChecks();
        if (callRunsAtThatTime) {
            monitor.advance(Duration.ofSeconds(1));
            monitor.executor.runNext();
        }

        engine.open();
        assertThat(monitor.report().reasons()).containsExactly("shards");
        monitor.advance(Duration.ofSeconds(9));
        assertThat(monitor.report().reasons()).containsExactly("shards");
        assertThat(monitor.report().takesTraffic()).isFalse();

        monitor.runDueChecks();
        assertThat(monitor.report().isReady())
                .as("a node that really has no shards")
                .isTrue();
    }

    @Test
    void aPartialListFromBeforeTheGateOpenedMakesNoNodeReady() {
        ReadinessGate engine = ReadinessGate.closed("engine", "starting");
        shards.setStates(shard(0, HEALTHY));
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().gate(engine).shards(shards));
        monitor.runDueChecks();

        engine.open();
        assertThat(monitor.report().reasons()).containsExactly("shards");

        monitor.runDueChecks();
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void withTheRuleNoneASlowListFromBeforeTheGateOpenedDoesNotEndReadiness() {
        ReadinessGate engine = ReadinessGate.closed("engine", "starting");
        ManualMonitor monitor = new ManualMonitor(
                HealthMonitor.builder().gate(engine).shards(shards).shardRule(ShardRule.none()));
        monitor.advance(Duration.ofSeconds(5));
        engine.open();
        assertThat(monitor.report().isReady()).isTrue();

        monitor.executor.runAll();
        monitor.healthMonitor.tick();

        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void theLastKnownTotalOutlastsAnOutage() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();
        HostCalls.Pause closed =
                new HostCalls.Pause(HostCalls.Scope.ENGINE, Optional.of(new JobPauses.Job("backup", "7")));
        monitor.healthMonitor.hostCalls().begin(closed);
        monitor.advance(Duration.ofSeconds(30));
        shards.failTotal();

        closed.end();
        monitor.runDueChecks();

        assertThat(monitor.report().shards().counts()).contains(new ShardCounts(1_024, 3, 1, 1, 1, 0));
    }

    @Test
    void theStatesFromBeforeAnOutageMakeNoNodeReady() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();
        HostCalls.Pause closed =
                new HostCalls.Pause(HostCalls.Scope.ENGINE, Optional.of(new JobPauses.Job("restore", "7")));
        monitor.healthMonitor.hostCalls().begin(closed);
        monitor.advance(Duration.ofSeconds(30));
        shards.failWith(new IllegalStateException("recovering"));

        closed.end();
        monitor.runDueChecks();
        assertThat(monitor.report().reasons()).containsExactly("shards");

        shards.recover();
        monitor.advanceAndRun(Duration.ofSeconds(1));
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void aSlowCallThatSpansAnOutageDoesNotCountButTheNextOneDoes() {
        ManualMonitor monitor = newMonitor();
        monitor.advance(Duration.ofSeconds(9));
        monitor.runDueChecks();
        HostCalls.Pause closed =
                new HostCalls.Pause(HostCalls.Scope.ENGINE, Optional.of(new JobPauses.Job("backup", "7")));
        monitor.healthMonitor.hostCalls().begin(closed);
        monitor.advance(Duration.ofSeconds(6));
        closed.end();
        monitor.advance(Duration.ofSeconds(3));

        monitor.runDueChecks();
        assertThat(monitor.report().reasons()).containsExactly("shards");

        monitor.runDueChecks();
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void theStatesOfARecoveredProviderAreUsedAtOnce() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();
        shards.failWith(new IllegalStateException("no quorum"));
        monitor.advanceAndRun(Duration.ofSeconds(20));

        shards.recover();
        monitor.advanceAndRun(Duration.ofSeconds(1));

        assertThat(monitor.report().isReady()).isTrue();
        assertThat(monitor.report().warnings()).isEmpty();
    }

    @Test
    void theQuickShardIsTheLowestWhereShardZeroIsNotOpen() {
        ManualMonitor monitor = newMonitor();

        monitor.runDueChecks();

        assertThat(monitor.report().takesTraffic()).isTrue();
    }

    @Test
    void theQuickShardCanBeConfigured() {
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().shards(shards).quickShard(8));

        monitor.runDueChecks();

        assertThat(monitor.report().trafficReasons()).containsExactly("quick_shard");
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void aQuickRuleKeepsANodeInTrafficWhoseLowestShardIsUnavailable() {
        shards.setStates(shard(0, UNAVAILABLE), shard(1, HEALTHY));
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().shards(shards).quickRule(ShardRule.anyAvailable()));
        monitor.runDueChecks();
        assertThat(monitor.report().takesTraffic()).isTrue();

        shards.setStates(shard(0, UNAVAILABLE), shard(1, UNAVAILABLE));
        monitor.advanceAndRun(Duration.ofSeconds(1));

        assertThat(monitor.report().trafficReasons()).containsExactly("shards");
    }

    @Test
    void aQuickRuleDecidesInPlaceOfTheQuickShardAndLeavesReadinessAlone() {
        shards.setStates(shard(0, HEALTHY), shard(1, UNAVAILABLE));
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
                .shards(shards)
                .quickRule(ShardRule.allAvailable())
                .quickShard(0));

        monitor.runDueChecks();

        assertThat(monitor.report().isReady()).isTrue();
        assertThat(VerdictExplanation.refusesTraffic(monitor.report())).startsWith("shards: 1 of 2 here unavailable");
    }

    @Test
    void aProviderThatFailsFailsEachProbeWhoseOwnRuleIsNotNone() {
        ManualMonitor quickIgnores =
                new ManualMonitor(HealthMonitor.builder().shards(shards).quickRule(ShardRule.none()));
        ManualMonitor readyIgnores = new ManualMonitor(HealthMonitor.builder()
                .shards(shards)
                .shardRule(ShardRule.none())
                .quickRule(counts -> true));
        quickIgnores.runDueChecks();
        readyIgnores.runDueChecks();

        shards.failWith(new IllegalStateException("no quorum"));
        quickIgnores.advanceAndRun(Duration.ofSeconds(20));
        readyIgnores.advanceAndRun(Duration.ofSeconds(20));

        assertThat(quickIgnores.report().takesTraffic()).isTrue();
        assertThat(quickIgnores.report().isReady()).isFalse();
        assertThat(readyIgnores.report().takesTraffic()).isFalse();
        assertThat(readyIgnores.report().isReady()).isTrue();
    }

    @Test
    void withNoShardOpenHereTheNodeIsReadyAndTheGatesDecide() {
        shards.setStates();
        ReadinessGate gate = ReadinessGate.opened("recovery");
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().shards(shards).gate(gate));
        monitor.runDueChecks();
        assertThat(monitor.report().isReady()).isTrue();
        assertThat(monitor.report().takesTraffic()).isTrue();

        gate.close("again");
        assertThat(monitor.report().takesTraffic()).isFalse();
    }

    @Test
    void aNodeThatMustHaveAShardIsNeitherReadyNorInTrafficWithoutOne() {
        shards.setStates();
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().shards(shards).shardRule(ShardRule.oneAvailable()));
        monitor.runDueChecks();
        assertThat(monitor.report().reasons()).containsExactly("shards");
        assertThat(VerdictExplanation.of(monitor.report(), "shards").message())
                .isEqualTo("no shard is open on this node");
        assertThat(monitor.report().takesTraffic()).isFalse();

        shards.total(0);
        monitor.advanceAndRun(Duration.ofSeconds(1));
        assertThat(monitor.report().isReady()).isTrue();
        assertThat(monitor.report().takesTraffic()).isTrue();
    }

    @Test
    void theShardRuleMayBeStricter() {
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().shards(shards).shardRule(ShardRule.allAvailable()));

        monitor.runDueChecks();

        assertThat(monitor.report().reasons()).containsExactly("shards");
    }

    @Test
    void aRuleThatThrowsIsAFailedRefresh() {
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().shards(shards).shardRule(counts -> {
                    throw new IllegalStateException("rule");
                }));

        monitor.runDueChecks();

        assertThat(monitor.report().shards().fault())
                .get()
                .extracting(ShardPollFailure::kind, ShardPollFailure::message)
                .containsExactly(ShardPollFailure.Kind.FAILED, "IllegalStateException: rule");
    }

    @Test
    void idsOutOfOrderAreSorted() {
        shards.setStates(shard(7, UNAVAILABLE), shard(3, HEALTHY));
        assertRepaired(newMonitor(), new ShardCounts(1_024, 2, 1, 0, 1, 0), ReportFlaw.SHARD_ORDER);
    }

    @Test
    void ofARepeatedIdTheWorseStatusCounts() {
        shards.setStates(shard(7, HEALTHY), shard(7, DEGRADED), shard(8, UNAVAILABLE), shard(8, HEALTHY));
        assertRepaired(newMonitor(), new ShardCounts(1_024, 2, 0, 1, 1, 0), ReportFlaw.SHARD_REPEATED);
    }

    @Test
    void theTotalIsAtLeastTheCount() {
        shards.total(2);
        assertRepaired(newMonitor(), new ShardCounts(3, 3, 1, 1, 1, 0), ReportFlaw.TOTAL_TOO_LOW);
    }

    @Test
    void theLastKnownTotalStandsInForOneThatFails() {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();

        shards.total(-1);
        assertRepaired(monitor, new ShardCounts(1_024, 3, 1, 1, 1, 0), ReportFlaw.TOTAL_UNKNOWN);
        shards.failTotal();
        assertRepaired(monitor, new ShardCounts(1_024, 3, 1, 1, 1, 0), ReportFlaw.TOTAL_UNKNOWN);
    }

    @Test
    void theCountStandsInForATotalThatWasNeverKnown() {
        shards.failTotal();
        assertRepaired(newMonitor(), new ShardCounts(3, 3, 1, 1, 1, 0), ReportFlaw.TOTAL_UNKNOWN);
    }

    @Test
    void aProviderThatTellsNeitherATotalNorAShardFails() {
        shards.setStates();
        shards.total(-1);
        assertDismissed("it reports -1 shards in total, and none that is open.");
        shards.failTotal();
        assertDismissed("no leader");
    }

    @Test
    @SuppressWarnings("NullAway")
    void aNullIsLeftOut() {
        ShardProvider provider = ShardProvider.of(4, () -> Arrays.asList(shard(1, HEALTHY), null));
        assertRepaired(
                new ManualMonitor(HealthMonitor.builder().shards(provider)),
                new ShardCounts(4, 1, 1, 0, 0, 0),
                ReportFlaw.SHARD_NULL);
    }

    @Test
    @SuppressWarnings("NullAway")
    void aShardWithoutAStatusDegradesTheNode() {
        ShardProvider provider = ShardProvider.of(4, () -> List.of(shard(1, HEALTHY), shard(0, null)));
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(provider));

        assertRepaired(monitor, new ShardCounts(4, 2, 1, 1, 0, 0), ReportFlaw.SHARD_WITHOUT_STATUS);
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
    }

    @Test
    @SuppressWarnings("NullAway")
    void aProviderThatKnowsNoStatusAtAllFails() {
        shards.setStates(shard(0, null));
        assertDismissed("it reports shards, but none of them with a status.");
    }

    @Test
    @SuppressWarnings("NullAway")
    void aNullLeadershipCountsAsNoLeader() {
        shards.setStates(new ShardState(0, HEALTHY, null, 0, 0, 0));
        assertRepaired(newMonitor(), new ShardCounts(1_024, 1, 1, 0, 0, 1), ReportFlaw.SHARD_WITHOUT_LEADERSHIP);
    }

    @Test
    void aShardWithANegativeIdCountsButIsNotTheQuickShard() {
        shards.setStates(shard(-5, UNAVAILABLE), shard(2, HEALTHY));
        assertRepaired(newMonitor(), new ShardCounts(1_024, 2, 1, 0, 1, 0), ReportFlaw.SHARD_NEGATIVE_ID);
    }

    @Test
    void aFlawThatComesAndGoesIsLoggedOnceWithItsShard() {
        try (LogCapture log = LogCapture.ofRoot()) {
            ManualMonitor monitor = newMonitor();
            ShardState moving = shard(7, HEALTHY).withName("orders-7");
            for (int handover = 0; handover < 3; handover++) {
                shards.setStates(moving, moving);
                monitor.advanceAndRun(Duration.ofSeconds(2));
                shards.setStates(moving);
                monitor.advanceAndRun(Duration.ofSeconds(2));
            }

            assertThat(log.text()).containsOnlyOnce("listed twice").contains("shard 7 (orders-7)");
            assertThat(monitor.report().warnings()).isEmpty();
            assertThat(monitor.report().status()).isEqualTo(HealthStatus.HEALTHY);
        }
    }

    @Test
    void aMemberWithoutShardsWhoseProviderOnlyThrowsDoesNotStayHealthy() {
        shards.setStates();
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();

        shards.failWith(new IllegalStateException("no quorum"));
        monitor.advanceAndRun(Duration.ofSeconds(16));

        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(monitor.report().reasons()).containsExactly("shards");
        assertThat(monitor.report().trafficReasons()).containsExactly("shards");
        assertThat(VerdictExplanation.of(monitor.report(), "shards").message()).contains("no quorum");
    }

    @Test
    void withTheRuleNoneAProviderThatFailsFailsNoProbe() {
        for (boolean hasAnswered : List.of(true, false)) {
            ManualMonitor monitor =
                    new ManualMonitor(HealthMonitor.builder().shards(shards).shardRule(ShardRule.none()));
            if (hasAnswered) {
                monitor.runDueChecks();
            }

            shards.failWith(new IllegalStateException("no quorum"));
            monitor.advanceAndRun(Duration.ofSeconds(20));

            assertThat(monitor.report().isReady()).isTrue();
            assertThat(monitor.report().takesTraffic()).isTrue();
            assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
        }
    }

    @Test
    void withTheRuleNoneAProviderThatFailsDoesNotReviveAnUnavailableQuickShard() {
        ManualMonitor monitor = new ManualMonitor(
                HealthMonitor.builder().shards(shards).quickShard(8).shardRule(ShardRule.none()));
        monitor.runDueChecks();

        shards.failWith(new IllegalStateException("no quorum"));
        monitor.advanceAndRun(Duration.ofSeconds(20));

        assertThat(monitor.report().takesTraffic()).isFalse();
    }

    private static void assertRepaired(ManualMonitor monitor, ShardCounts counts, ReportFlaw flaw) {
        monitor.advanceAndRun(Duration.ofSeconds(20));

        assertThat(monitor.report().shards().counts()).contains(counts);
        assertThat(monitor.report().warnings()).containsExactly(flaw.warning());
        assertThat(monitor.report().isReady()).isTrue();
        assertThat(monitor.report().takesTraffic()).isTrue();
    }

    @Test
    @SuppressWarnings("NullAway")
    void aNullListIsRefused() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(ShardProvider.of(4, () -> null)));

        monitor.runDueChecks();

        assertThat(monitor.report().shards().fault()).isPresent();
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
    }

    @Test
    void manyShardsAreCounted() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(visiting(visitor -> {
            for (int id = 0; id < 65_536; id++) {
                visitor.shard(id, HEALTHY, Leadership.REMOTE, id, id, id);
            }
        })));

        monitor.runDueChecks();

        assertThat(monitor.report().shards().counts().orElseThrow().healthy()).isEqualTo(65_536);
    }

    private void assertDismissed(String message) {
        ManualMonitor monitor = newMonitor();
        monitor.runDueChecks();

        assertThat(monitor.report().shards().fault())
                .get()
                .extracting(ShardPollFailure::kind, ShardPollFailure::message)
                .containsExactly(ShardPollFailure.Kind.FAILED, message);
        assertThat(monitor.report().shards().counts()).isEmpty();
        assertThat(monitor.report().reasons()).containsExactly("shards");
    }

    private interface Visit {

        void show(ShardVisitor visitor);
    }

    private static ShardProvider visiting(Visit visit) {
        return new ShardProvider() {
            @Override
            public int totalShards() {
                return 65_536;
            }

            @Override
            public void visitShards(ShardVisitor visitor) {
                visit.show(visitor);
            }
        };
    }

    private ManualMonitor newMonitor() {
        return new ManualMonitor(HealthMonitor.builder().shards(shards));
    }
}
