package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** When {@link ShardRule#afterRecovery()} lets a node be ready, and what the node says until then. */
class AfterRecoveryTest {

    /** All nodes of all tests share it. */
    private static final ShardRule RULE = ShardRule.afterRecovery();

    private static final NamedShard OWNED = NamedShard.of("owned");
    private static final NamedShard MOVED = NamedShard.of("moved");
    private static final NamedShard MOVING = MOVED.recovering(1, 4);

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger.health", Level.INFO);

    private final ReadinessGate gate = ReadinessGate.closed("engine", "joining");
    private Callable<List<NamedShard>> host = List::of;
    private ManualMonitor monitor = new ManualMonitor(node().shardRule(RULE));

    private HealthMonitorBuilder node() {
        return HealthMonitor.builder().member("n1").gate(gate).shards(ShardProvider.named(() -> host.call()));
    }

    private void restart(HealthMonitorBuilder node) {
        monitor.healthMonitor.close();
        monitor = new ManualMonitor(node);
    }

    private HealthReport poll(NamedShard... shards) {
        host = () -> List.of(shards);
        monitor.advanceAndRun(Duration.ofSeconds(2));
        return monitor.report();
    }

    @Test
    void theNodeWaitsForItsFirstRecoveryAndForNoLaterOne() {
        gate.open();
        HealthReport waiting = poll(OWNED, MOVING);
        assertThat(waiting.reasons()).containsExactly("shards");
        assertThat(waiting.takesTraffic()).isFalse();
        assertThat(waiting.started() && waiting.isLive() && waiting.waitsForRecovery())
                .isTrue();

        assertThat(poll(OWNED, MOVED).isReady()).isTrue();
        assertThat(poll(OWNED, MOVING).isReady()).isTrue();
        assertThat(poll(MOVING).isReady()).isFalse();

        gate.close("restoring");
        poll();
        gate.open();
        assertThat(poll(OWNED, MOVING).isReady()).isTrue();
    }

    @Test
    void aLostShardDoesNotProlongTheWait() {
        gate.open();
        assertThat(poll(OWNED, MOVED.status(ShardStatus.UNAVAILABLE)).isReady()).isTrue();
    }

    @Test
    void aMemberWithoutShardsIsReady() {
        gate.open();
        assertThat(poll().isReady()).isTrue();
    }

    @Test
    void aPollBeforeTheGateOpensDoesNotEndTheWait() {
        poll(OWNED);
        gate.open();
        assertThat(monitor.report().isReady()).isFalse();
        assertThat(poll(OWNED, MOVING).isReady()).isFalse();
    }

    @Test
    void aPollDuringWhichTheGateOpensDoesNotEndTheWait() {
        host = () -> {
            gate.open();
            return List.of();
        };
        monitor.runDueChecks();

        assertThat(monitor.report().started()).isTrue();
        assertThat(poll(OWNED, MOVING).isReady()).isFalse();
    }

    @Test
    void anEmptyListBehindAGateThatHasClosedAgainDoesNotEndTheWait() {
        gate.open();
        poll(OWNED, MOVING);
        gate.close("restoring");
        poll();

        gate.open();
        assertThat(monitor.report().isReady()).isFalse();
        assertThat(poll(OWNED, MOVING).isReady()).isFalse();
        assertThat(poll(OWNED, MOVED).isReady()).isTrue();
    }

    @Test
    void aGateThatClosesAgainBeforeAnyPollHasSucceededSuspendsTheWaitToo() {
        host = () -> {
            throw new IllegalStateException("not connected");
        };
        gate.open();
        monitor.advanceAndRun(Duration.ofSeconds(2));
        gate.close("restoring");
        poll();

        gate.open();
        assertThat(poll(OWNED, MOVING).isReady()).isFalse();
    }

    @Test
    void aRecoveryThatEndsDuringMaintenanceEndsTheWait() {
        MonitoredGate maintenance = (MonitoredGate) ReadinessGate.opened(GateReport.MAINTENANCE);
        maintenance.markAsLibraryGate();
        restart(node().gate(maintenance).shardRule(RULE));
        gate.open();
        poll(OWNED, MOVING);
        maintenance.close("new disk");
        poll(OWNED, MOVED);

        maintenance.open();
        assertThat(poll(OWNED, MOVING).isReady()).isTrue();
    }

    @Test
    void aProviderThatFailsOrHangsDoesNotEndTheWait() {
        gate.open();
        host = () -> {
            throw new IllegalStateException("not connected");
        };
        monitor.advanceAndRun(Duration.ofSeconds(2));
        assertThat(poll(OWNED, MOVING).isReady()).isFalse();

        monitor.advance(Duration.ofSeconds(20));
        assertThat(monitor.report().shards().expired()).isTrue();
        assertThat(poll(OWNED, MOVING).isReady()).isFalse();
    }

    @Test
    void theNextNodeWithTheSameRuleWaitsAgainAlsoIfItWrapsTheRule() {
        gate.open();
        assertThat(poll(OWNED).isReady()).isTrue();

        restart(node().shardRule(counts -> RULE.holds(counts) && counts.leaderless() == 0));
        assertThat(poll(OWNED, MOVING).isReady()).isFalse();
        assertThat(poll(OWNED, MOVED).isReady()).isTrue();
        assertThat(poll(OWNED, MOVING).isReady()).isTrue();
    }

    @Test
    void eachProbeCanWaitWithoutTheOther() {
        gate.open();
        restart(node().quickRule(RULE));
        assertThat(poll(OWNED, MOVING).isReady()).isTrue();
        assertThat(monitor.report().takesTraffic()).isFalse();

        restart(node().shardRule(RULE).quickRule(ShardRule.anyAvailable()));
        assertThat(poll(OWNED, MOVING).isReady()).isFalse();
        assertThat(monitor.report().takesTraffic()).isTrue();
    }

    @Test
    void withoutItsNumberedShardsAMemberIsReadyAndASingleNodeIsNot() {
        for (boolean single : List.of(false, true)) {
            restart(HealthMonitor.builder()
                    .shards(ShardProvider.of(4, List::of))
                    .singleNode(single)
                    .shardRule(RULE));
            assertThat(poll().isReady()).isEqualTo(!single);
        }
    }

    @Test
    void theAdviceIsToWaitAlsoBesideADegradedShard() {
        gate.open();
        VerdictExplanation why = VerdictExplanation.of(poll(OWNED.status(ShardStatus.DEGRADED), MOVING), "shards");

        assertThat(why.message()).startsWith("1 of 2 here recovering");
        assertThat(why.action()).contains(BuiltInProblem.SHARDS_RECOVERING.action());
    }

    @Test
    @Tag("newest") // With slf4j 1.7, the pairs take the place of these messages.
    void theLogCountsTheRecoveringShardsAndDoesNotWarn() {
        poll(OWNED, MOVING);
        log.clear();
        gate.open();
        poll(OWNED, MOVING);
        monitor.advanceAndRun(StartGrace.LIMIT.multipliedBy(2));

        assertThat(log.messages())
                .allMatch(line -> line.startsWith("INFO"))
                .anyMatch(line -> line.contains("not ready: shards: 1 of 2 here recovering"));
    }
}
