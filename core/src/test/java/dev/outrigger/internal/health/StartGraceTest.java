package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A normal start logs no warning, and a start that is stuck gets all of them. */
@Tag("newest") // With slf4j 1.7, the pairs take the place of these messages.
class StartGraceTest {

    private static final Duration ALMOST_LIMIT = StartGrace.LIMIT.minusSeconds(2);
    private static final Duration MOMENT = Duration.ofSeconds(6);
    private static final CheckOptions HOURLY = CheckOptions.readiness().interval(Duration.ofHours(1));

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger.health", Level.INFO);

    private boolean engineStarted;
    private ShardStatus status = ShardStatus.HEALTHY;

    private HealthResult askEngine() {
        if (!engineStarted) {
            throw new IllegalStateException("The engine has not started.");
        }
        return HealthResult.healthy();
    }

    private HealthMonitorBuilder withShards() {
        return HealthMonitor.builder().member("n1").shards(ShardProvider.named(() -> {
            askEngine();
            return List.of(NamedShard.of("orders").status(status));
        }));
    }

    private List<String> warnings() {
        return log.messages().stream().filter(line -> !line.startsWith("INFO")).toList();
    }

    @Test
    void whatThrowsUntilTheEngineHasStartedFailsTheProbesWithoutAWarningOrAdvice() {
        ManualMonitor monitor =
                new ManualMonitor(withShards().check("engine", CheckOptions.readiness(), this::askEngine));
        monitor.healthMonitor.startBackgroundCheck("of the replicas", HOURLY, this::askEngine);
        monitor.advanceAndRun(Duration.ofSeconds(50));
        assertThat(monitor.report().reasons()).containsExactly("check:engine", "shards");
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);

        engineStarted = true;
        monitor.advanceAndRun(StartGrace.LIMIT);

        assertThat(monitor.report().isReady()).isTrue();
        assertThat(warnings()).isEmpty();
        assertThat(log.text()).doesNotContain("jstack", "\tat ");
        assertThat(log.messages())
                .containsOnlyOnce("INFO The shard provider threw an exception while the node starts:"
                        + " java.lang.IllegalStateException: The engine has not started.");
    }

    @Test
    void aProviderThatIsSlowAtFirstGetsNoWarning() {
        engineStarted = true;
        ManualMonitor monitor = new ManualMonitor(withShards());
        monitor.advance(Duration.ofSeconds(20));

        monitor.advanceAndRun(StartGrace.LIMIT);

        assertThat(log.text()).contains("no answer within 1s").doesNotContain("jstack");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aCallThatBeganDuringTheStartMayFailAfterIt() {
        ReadinessGate gate = ReadinessGate.closed("recovery", "reading");
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().gate(gate));
        monitor.healthMonitor.startBackgroundCheck("of the replicas", HOURLY, () -> {
            gate.open();
            return askEngine();
        });

        monitor.advanceAndRun(MOMENT);

        assertThat(warnings()).isEmpty();
    }

    @Test
    void aProviderThatKeepsThrowingIsWarnedAboutOnceWithItsCauseAndStack() {
        ManualMonitor monitor = new ManualMonitor(withShards());
        monitor.advanceAndRun(ALMOST_LIMIT);
        assertThat(warnings()).isEmpty();

        monitor.advanceAndRun(StartGrace.LIMIT);

        assertThat(warnings())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("WARN The shard provider threw an exception"),
                        line -> assertThat(line)
                                .startsWith("WARN n1: the node is degraded and not ready: shards:")
                                .contains("The engine has not started.", BuiltInProblem.SHARD_PROVIDER.action()));
        assertThat(log.text()).contains("StartGraceTest.askEngine(");
    }

    @Test
    void aProviderThatNeverAnswersIsWarnedAbout() {
        ManualMonitor monitor = new ManualMonitor(withShards());

        monitor.advance(StartGrace.LIMIT);

        assertThat(warnings()).singleElement().asString().contains("no answer within 1s", "jstack");
    }

    @Test
    void theWarningsDoNotWaitForTheNextCallOfACheck() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().check("engine", HOURLY, this::askEngine));
        monitor.runDueChecks();

        monitor.countWakeUps(StartGrace.LIMIT.plusSeconds(1));

        assertThat(warnings()).hasSize(3).anyMatch(line -> line.contains("check:engine is unhealthy"));
        assertThat(log.text()).contains("StartGraceTest.askEngine(");
    }

    @Test
    void onlyTheProblemsThatRemainAreWarnedAbout() {
        ManualMonitor monitor =
                new ManualMonitor(withShards().check("disk", HOURLY, () -> HealthResult.unhealthy("read-only")));
        monitor.advanceAndRun(MOMENT);
        engineStarted = true;

        monitor.advanceAndRun(StartGrace.LIMIT);

        assertThat(warnings()).hasSize(2).allMatch(line -> line.endsWith("read-only"));
    }

    @Test
    void aGateThatAdvancesExtendsTheStartAndOneThatStartsOverDoesNot() {
        ReadinessGate gate = ReadinessGate.closed("recovery", "reading");
        ManualMonitor monitor = new ManualMonitor(withShards().gate(gate));
        for (int done = 1; done <= 5; done++) {
            gate.progress(done, 10, "reading");
            monitor.advanceAndRun(ALMOST_LIMIT);
        }
        assertThat(warnings()).isEmpty();

        gate.progress(1, 10, "reading");
        monitor.advanceAndRun(MOMENT);

        assertThat(warnings()).singleElement().asString().startsWith("WARN The shard provider threw");
    }

    @Test
    void aCheckThatHasBeenHealthyIsWarnedAboutAtOnceWhileTheStartGoesOn() {
        engineStarted = true;
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
                .gate(ReadinessGate.closed("replay", "reading the log"))
                .check(
                        "disk",
                        CheckOptions.readiness(),
                        () -> engineStarted ? HealthResult.healthy() : HealthResult.unhealthy("read-only")));
        monitor.advanceAndRun(MOMENT);

        engineStarted = false;
        monitor.advanceAndRun(MOMENT.multipliedBy(4));

        assertThat(warnings()).singleElement().asString().contains("check:disk is unhealthy: read-only");
    }

    @Test
    void theFirstShardsMayArriveAsRecoveringWhileACheckWarmsUp() {
        List<NamedShard> shards = new ArrayList<>();
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
                .shards(ShardProvider.named(() -> shards))
                .check("cache", CheckOptions.readiness(), () -> HealthResult.degraded("warming")));
        monitor.advanceAndRun(MOMENT);

        shards.add(NamedShard.of("orders").recovering(1, 2));
        monitor.advanceAndRun(MOMENT);

        assertThat(monitor.report().isReady()).isFalse();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aFailureAfterTheStartIsWarnedAboutAtOnce() {
        ManualMonitor monitor = new ManualMonitor(withShards());
        monitor.advanceAndRun(MOMENT);
        engineStarted = true;
        monitor.advanceAndRun(MOMENT);

        engineStarted = false;
        monitor.advanceAndRun(MOMENT);

        assertThat(warnings()).singleElement().asString().startsWith("WARN The shard provider threw");
    }

    @Test
    void aDegradedNodeThatLosesItsReadinessIsNoLongerStarting() {
        engineStarted = true;
        status = ShardStatus.DEGRADED;
        ManualMonitor monitor = new ManualMonitor(withShards());
        monitor.advanceAndRun(MOMENT);
        assertThat(warnings()).isEmpty();

        status = ShardStatus.UNAVAILABLE;
        monitor.advanceAndRun(MOMENT);

        assertThat(warnings()).anyMatch(line -> line.startsWith("WARN n1: the node is not ready: shards:"));
    }

    @Test
    void aNodeThatIsNotLiveLogsTheStackBeforeItIsRestarted() {
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().check("engine", CheckOptions.liveness(), this::askEngine));

        monitor.runDueChecks();

        assertThat(log.text()).contains("StartGraceTest.askEngine(");
        assertThat(warnings()).anyMatch(line -> line.startsWith("ERROR"));
    }

    @Test
    void aStartThatIsGivenUpLogsTheStack() {
        ManualMonitor monitor = new ManualMonitor(withShards());
        monitor.advanceAndRun(MOMENT);

        monitor.healthMonitor.drain();

        assertThat(log.text()).contains("StartGraceTest.askEngine(");
    }

    @Test
    void aCheckOfTheLibraryThatNeedsNoEngineIsWarnedAboutAtOnce() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
                .member("n1")
                .libraryCheck("tls-certificate", HOURLY.nonCritical(), () -> HealthResult.unhealthy("expired")));

        monitor.runDueChecks();

        assertThat(warnings()).containsExactly("WARN n1: check:tls-certificate is unhealthy: expired");
    }
}
