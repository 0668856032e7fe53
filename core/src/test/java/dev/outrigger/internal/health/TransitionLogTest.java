package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.shard.ShardRule;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("newest") // With slf4j 1.7, the pairs take the place of these messages.
class TransitionLogTest {

    @RegisterExtension
    private final LogCapture events = LogCapture.of("outrigger.health", Level.INFO);

    private final SwitchableCheck check = new SwitchableCheck();
    private final FakeShardProvider shards = FakeShardProvider.of(FakeShardProvider.shard(0, ShardStatus.HEALTHY));
    private final ReadinessGate gate = ReadinessGate.opened("restoring");

    private ManualMonitor start(CheckOptions options) {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
                .member("node-1")
                .check("disk", options, check)
                .gate(gate)
                .shards(shards));
        monitor.runDueChecks();
        monitor.executor.runAll();
        events.clear();
        return monitor;
    }

    private List<String> lines(ManualMonitor monitor) {
        monitor.executor.runAll();
        return events.messages();
    }

    @Test
    void aGateThatOpensBeforeTheNextPollCausesNoWarning() {
        ReadinessGate recovery = ReadinessGate.closed("recovery", "reading");
        shards.setStates();
        ManualMonitor monitor = new ManualMonitor(
                HealthMonitor.builder().gate(recovery).shards(shards).shardRule(ShardRule.oneAvailable()));
        monitor.runDueChecks();

        shards.setStates(FakeShardProvider.shard(0, ShardStatus.HEALTHY));
        recovery.open();
        monitor.advanceAndRun(Duration.ofSeconds(1));

        assertThat(lines(monitor))
                .allMatch(line -> line.startsWith("INFO"))
                .endsWith("INFO this node: the node takes traffic");
    }

    @Test
    void aNodeThatStartsWithAClosedGateSaysThatItRefusesTraffic() {
        ManualMonitor monitor = new ManualMonitor(
                HealthMonitor.builder().member("node-1").gate(ReadinessGate.closed("recovery", "reading")));

        assertThat(lines(monitor))
                .containsExactly("INFO node-1: the node refuses traffic at /health/quick: starting, gate:recovery");
    }

    @Test
    void theLinesAboutTheNodeRepeatOnlyTheFirstSentenceOfACheck() {
        ManualMonitor monitor = start(CheckOptions.readiness());
        check.setResult(HealthResult.unhealthy("The disk is full. Free space."));
        gate.close("A table is restored.");
        monitor.advanceAndRun(Duration.ofSeconds(5));

        assertThat(lines(monitor))
                .contains(
                        "WARN node-1: check:disk is unhealthy: The disk is full. Free space.",
                        "WARN node-1: the node is degraded and not ready: check:disk: The disk is full.");
        assertThat(VerdictExplanation.notReady(monitor.report(), false))
                .isEqualTo("gate:restoring: A table is restored. check:disk: The disk is full. Free space.");
    }

    @Test
    void aReadinessCheckThatFailsIsAWarningWithItsReason() {
        ManualMonitor monitor = start(CheckOptions.readiness());
        check.setResult(HealthResult.unhealthy("read-only"));
        monitor.advanceAndRun(Duration.ofSeconds(5));

        assertThat(lines(monitor))
                .containsExactly(
                        "WARN node-1: check:disk is unhealthy: read-only",
                        "WARN node-1: the node is degraded and not ready: check:disk: read-only",
                        "WARN node-1: the node is not ready: check:disk: read-only",
                        "WARN node-1: the node refuses traffic at /health/quick: check:disk: read-only");
    }

    @Test
    void theMessageBesideThePairsSaysWhatHasHappened() {
        ManualMonitor monitor = start(CheckOptions.readiness());
        int before = monitor.healthMonitor.transitions().size();
        check.setResult(HealthResult.unhealthy("read-only"));
        monitor.advanceAndRun(Duration.ofSeconds(5));

        assertThat(monitor.healthMonitor.transitions().stream().skip(before))
                .map(change -> TransitionLog.brief(change, monitor.report()))
                .containsExactly(
                        "The check is unhealthy.",
                        "The node is degraded and not ready.",
                        "The node is not ready.",
                        "The node refuses traffic at /health/quick.");
    }

    @Test
    void aNodeThatWasNeverReadyIsNotJustCalledDegraded() {
        check.setResult(HealthResult.unhealthy("read-only"));
        ManualMonitor monitor = new ManualMonitor(
                HealthMonitor.builder().member("node-1").check("disk", CheckOptions.readiness(), check));
        monitor.runDueChecks();

        assertThat(lines(monitor))
                .endsWith(
                        "INFO node-1: the node is degraded and not ready: check:disk: read-only",
                        "INFO node-1: the node refuses traffic at /health/quick: check:disk: read-only");
    }

    @Test
    void aChangeOfHealthSaysWhetherTheNodeIsReady() {
        ManualMonitor monitor = start(CheckOptions.readiness().nonCritical());
        check.setResult(HealthResult.unhealthy("slow"));
        monitor.advanceAndRun(Duration.ofSeconds(5));
        ((MonitoredGate) gate).close("table orders", BuiltInProblem.RESTORING);
        check.setResult(HealthResult.healthy());
        monitor.advanceAndRun(Duration.ofSeconds(5));

        assertThat(lines(monitor))
                .contains("WARN node-1: the node is degraded but ready: check:disk: slow")
                .endsWith("INFO node-1: the node is healthy but not ready");
    }

    @Test
    void aLivenessCheckThatFailsIsAnError() {
        ManualMonitor monitor = start(CheckOptions.liveness());
        check.setResult(HealthResult.unhealthy("a worker died"));
        monitor.advanceAndRun(Duration.ofSeconds(5));

        assertThat(lines(monitor))
                .containsExactly(
                        "ERROR node-1: check:disk is unhealthy: a worker died",
                        "ERROR node-1: the node is unhealthy: check:disk: a worker died",
                        "WARN node-1: the node is not ready: check:disk: a worker died",
                        "WARN node-1: the node refuses traffic at /health/quick: check:disk: a worker died");
    }

    @Test
    void aChangeIsQueuedForTheLogBeforeListenersLearnOfIt() {
        ManualMonitor monitor = start(CheckOptions.liveness());
        List<List<String>> linesAtEachReport = new ArrayList<>();
        monitor.healthMonitor.addListener(report -> linesAtEachReport.add(events.messages()));
        gate.close("restoring");

        assertThat(linesAtEachReport.get(1)).isNotEmpty().isEqualTo(events.messages());
    }

    @Test
    void aFailureForLackOfThreadsIsLoggedWithoutOne() {
        ManualMonitor monitor = start(CheckOptions.liveness());
        monitor.executor.reject(true);
        monitor.advance(Duration.ofSeconds(6));

        assertThat(events.messages())
                .anyMatch(line -> line.startsWith(
                        "ERROR node-1: check:disk is unhealthy: No thread could be started for the call, because "));
    }

    @Test
    void theLogSaysWhatToDo() {
        ManualMonitor monitor = start(CheckOptions.readiness());
        check.setResult(HealthResult.unhealthy("full").withAction("Free space on /data"));
        monitor.advanceAndRun(Duration.ofSeconds(5));

        assertThat(lines(monitor)).contains("WARN node-1: check:disk is unhealthy: full. Free space on /data");
    }

    @Test
    void aNewCauseOfTheSameStatusIsLoggedOnceAndIsNoTransition() {
        ManualMonitor monitor = startFailing(CheckOptions.readiness(), () -> "not mounted");
        List<Transition> transitions = monitor.healthMonitor.transitions();
        check.setResult(HealthResult.unhealthy("read-only"));
        monitor.advanceAndRun(Duration.ofMinutes(1));

        assertThat(lines(monitor)).containsExactly("WARN node-1: check:disk is unhealthy: read-only");
        assertThat(monitor.healthMonitor.transitions()).isEqualTo(transitions);
    }

    @Test
    void newNumbersWaitForTenMinutesAndDoNotDelayNewWords() {
        ManualMonitor monitor = startFailing(CheckOptions.readiness(), () -> check.calls() * 0.75 + " GB missing");
        monitor.advanceAndRun(Duration.ofMinutes(9));
        assertThat(lines(monitor)).isEmpty();

        monitor.advanceAndRun(Duration.ofMinutes(2));
        assertThat(lines(monitor)).singleElement().asString().endsWith(" GB missing");

        check.setResult(HealthResult.unhealthy("read-only"));
        monitor.advanceAndRun(Duration.ofSeconds(5));
        assertThat(lines(monitor)).endsWith("WARN node-1: check:disk is unhealthy: read-only");
    }

    @Test
    void wordsThatAlwaysChangeDoNotFloodTheLogAndTheLastOnesAppear() {
        ManualMonitor monitor = startFailing(CheckOptions.readiness(), () -> "x".repeat(check.calls()));
        monitor.advanceAndRun(Duration.ofMinutes(20));
        assertThat(lines(monitor)).hasSizeBetween(5, 11);

        check.setResult(HealthResult.unhealthy("read-only"));
        monitor.advanceAndRun(Duration.ofMinutes(10));
        assertThat(lines(monitor)).endsWith("WARN node-1: check:disk is unhealthy: read-only");
    }

    @Test
    void aPassThatDoesNotEndTheFailureIsNoNewCause() {
        ManualMonitor monitor = startFailing(CheckOptions.readiness().rise(3), () -> "read-only");
        check.setCheck(() -> check.calls() % 2 == 0 ? HealthResult.healthy() : HealthResult.unhealthy("read-only"));
        monitor.advanceAndRun(Duration.ofMinutes(1));

        assertThat(lines(monitor)).isEmpty();
    }

    private ManualMonitor startFailing(CheckOptions options, Supplier<String> message) {
        ManualMonitor monitor = start(options);
        monitor.advanceAndRun(options.interval().multipliedBy(options.rise())); // The passes end the start.
        check.setCheck(() -> HealthResult.unhealthy(message.get()));
        monitor.advanceAndRun(options.interval());
        events.clear();
        return monitor;
    }

    @Test
    void recoveryAndDrainAreInformation() {
        ManualMonitor monitor = start(CheckOptions.readiness());
        check.setResult(HealthResult.unhealthy("read-only"));
        monitor.advanceAndRun(Duration.ofSeconds(5));
        lines(monitor);
        events.clear();
        check.setResult(HealthResult.healthy());
        monitor.advanceAndRun(Duration.ofSeconds(5));
        monitor.healthMonitor.drain();

        assertThat(lines(monitor))
                .containsExactly(
                        "INFO node-1: check:disk is healthy",
                        "INFO node-1: the node is healthy",
                        "INFO node-1: the node is ready",
                        "INFO node-1: the node takes traffic",
                        "INFO node-1: the node is draining",
                        "INFO node-1: the node is not ready: draining: the node is shutting down or leaving its cluster",
                        "INFO node-1: the node refuses traffic at /health/quick: draining: the node is shutting down or leaving its cluster");
    }

    @Test
    void gatesAndShardsHaveTheirReasonsToo() {
        ManualMonitor monitor = start(CheckOptions.readiness());
        ((MonitoredGate) gate).close("table orders", BuiltInProblem.RESTORING);
        shards.setStates(FakeShardProvider.shard(0, ShardStatus.UNAVAILABLE));
        monitor.advanceAndRun(Duration.ofSeconds(1));
        assertThat(lines(monitor))
                .containsExactly(
                        "WARN node-1: the node is not ready: gate:restoring: table orders. "
                                        + BuiltInProblem.RESTORING.action(),
                                "WARN node-1: the node refuses traffic at /health/quick: gate:restoring: table orders",
                        "WARN node-1: the node is degraded and not ready: shards: 1 of 1 here unavailable. Shard 0 is unavailable. "
                                        + BuiltInProblem.SHARDS_UNAVAILABLE.action(),
                                "INFO node-1: the node refuses traffic at /health/quick: gate:restoring: table orders; quick_shard: shard 0 is unavailable, and it decides /health/quick");
    }
}
