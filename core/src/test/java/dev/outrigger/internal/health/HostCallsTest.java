package dev.outrigger.internal.health;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.CheckOptions.readiness;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.internal.health.HostCalls.Scope;
import dev.outrigger.internal.health.JobPauses.Job;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the monitor does while the calls of the host are paused. The grace lasts a minute. */
class HostCallsTest {

    private static final Job BACKUP = new Job("backup job", "b1");

    private final SwitchableCheck engine = new SwitchableCheck();
    private final SwitchableCheck own = new SwitchableCheck();
    private final FakeShardProvider shards = FakeShardProvider.of(FakeShardProvider.shard(0, ShardStatus.HEALTHY));
    private final JobPauses pauses = new JobPauses();
    private final List<HealthReport> published = new ArrayList<>();
    private ManualMonitor monitor;

    @Test
    void afterAStopTheHostIsNotCalledAndNoResultGetsOld() {
        start(builder(liveness()));
        monitor.healthMonitor.hostCalls().stop();
        engine.setResult(HealthResult.unhealthy("closed"));
        run(120);

        assertThat(List.of(engine.calls(), shards.visits())).containsOnly(1);
        assertThat(own.calls()).isGreaterThan(20);
        assertThat(published).allMatch(report -> report.status() == HealthStatus.HEALTHY);
        assertThat(monitor.report().warnings())
                .containsExactly(
                        "pause: the host's checks, shards and metrics show their last values, since the node stops");
    }

    @Test
    void aCallThatWaitsForItsThreadIsNotMadeInAPauseButRightAfterIt() {
        start(builder(liveness()));
        monitor.clock.advance(ofSeconds(5));
        monitor.healthMonitor.tick();
        HostCalls.Pause pause = pauses.pauseCalls(BACKUP, Scope.TABLE);
        monitor.executor.runAll();
        monitor.runDueChecks();
        assertThat(List.of(engine.calls(), shards.visits())).containsOnly(1);

        pause.end();
        monitor.runDueChecks();
        assertThat(List.of(engine.calls(), shards.visits())).containsOnly(2);
        assertThat(published).allMatch(HealthReport::isReady);
    }

    @Test
    void thePauseForOneOfSeveralTablesEndsAfterFiveSecondsAndChangesNoVerdict() {
        start(builder(liveness().interval(ofSeconds(1))));
        pauses.pauseCalls(BACKUP, Scope.TABLE);
        run(4);
        assertThat(engine.calls()).isOne();

        run(1);
        assertThat(engine.calls()).isEqualTo(2);
        assertThat(published).allMatch(report -> report.status() == HealthStatus.HEALTHY && report.takesTraffic());
    }

    @Test
    void aClosedEngineMakesTheNodeUnreadyAfterFiveSecondsUntilItIsOpen() {
        start(builder(liveness()));
        HostCalls.Pause pause = closeEngine(BACKUP);
        run(4);
        assertThat(published).allMatch(HealthReport::isReady);

        run(1);
        assertThat(monitor.report().reasons()).containsExactly("check:engine", "pause:b1");
        assertThat(monitor.report().takesTraffic()).isFalse();
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(monitor.check("engine").excusedBy()).contains(BACKUP);
        assertThat(monitor.check("engine").status()).isEqualTo(CheckStatus.HEALTHY);
        run(50);
        assertThat(engine.calls()).isOne();

        pause.end();
        monitor.runDueChecks();
        assertThat(engine.calls()).isEqualTo(2);
        assertThat(monitor.report().isReady()).isTrue();
        assertThat(monitor.report().warnings()).isEmpty();
        assertThat(published)
                .allMatch(report -> report.isLive() && !report.shards().expired());
    }

    @Test
    void aNodeWithoutALivenessCheckIsUnreadyToo() {
        start(builder(readiness()));
        closeEngine(BACKUP);
        run(5);

        assertThat(monitor.report().reasons()).containsExactly("pause:b1");
        assertThat(monitor.report().trafficReasons()).containsExactly("pause:b1");
        assertThat(VerdictExplanation.notHealthy(monitor.report(), false))
                .isEqualTo("pause:b1: backup job b1 has blocked the engine");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 9, 60})
    void aClosedEngineIsNeitherCalledNorReadyNorDeadHoweverShortTheGraceIs(int graceSeconds) {
        start(builder(liveness()).livenessGrace(ofSeconds(graceSeconds)));
        HostCalls.Pause pause = closeEngine(BACKUP);
        run(5);
        published.clear();
        for (int tries = 0; tries < 3; tries++) {
            Runnable end = pause.beginAction();
            run(299);
            end.run();
        }

        assertThat(List.of(engine.calls(), shards.visits())).containsOnly(1);
        assertThat(published).isNotEmpty().allMatch(report -> report.isLive() && !report.takesTraffic());
    }

    @ParameterizedTest
    @CsvSource({"0, 300, 5m", "60, 300, 5m", "600, 600, 10m"})
    void anActionThatHangsFailsLivenessWithoutACall(int graceSeconds, int limitSeconds, String limit) {
        start(builder(liveness().fall(3)).livenessGrace(ofSeconds(graceSeconds)));
        HostCalls.Pause pause = closeEngine(BACKUP);
        run(20);
        Runnable end = pause.beginAction();
        run(limitSeconds - 1);
        assertThat(published).allMatch(HealthReport::isLive);

        run(1);
        assertThat(monitor.report().isLive()).isFalse();
        assertThat(VerdictExplanation.notHealthy(monitor.report(), false))
                .isEqualTo(
                        "check:engine: The engine is closed, and the application's close or open action has not returned within "
                                + limit + ".");
        assertThat(VerdictExplanation.of(monitor.report(), "pause:b1").action())
                .contains(VerdictExplanation.HUNG_ACTION_REMEDY);
        assertThat(engine.calls()).isOne();

        end.run();
        pause.end();
        monitor.runDueChecks();
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void withoutALivenessCheckOfTheHostAnActionMayHangForEver() {
        start(builder(readiness()).libraryCheck("own-liveness", liveness(), own));
        closeEngine(BACKUP).beginAction();
        run(400);

        assertThat(published).allMatch(HealthReport::isLive);
        assertThat(monitor.report().reasons()).containsExactly("pause:b1");
    }

    @Test
    void aSleepingMonitorWakesUpWhenAnActionHasRunForTooLong() {
        start(HealthMonitor.builder().check("engine", liveness(), engine).livenessGrace(Duration.ZERO));
        closeEngine(BACKUP).beginAction();

        assertThat(monitor.countWakeUps(ofMinutes(5))).isLessThan(15);
        assertThat(monitor.report().isLive()).isFalse();
        assertThat(monitor.countWakeUps(ofMinutes(10))).isLessThan(15);
    }

    @Test
    void aCheckThatWasDeadBeforeThePauseStaysDead() {
        start(builder(liveness()));
        engine.setResult(HealthResult.unhealthy("broken"));
        run(5);
        published.clear();
        closeEngine(BACKUP);
        run(10);

        assertThat(published).isNotEmpty().noneMatch(HealthReport::isLive);
    }

    @Test
    void theGraceOfAnExcusedCheckStandsStillWhileTheEngineIsClosed() {
        start(builder(liveness()));
        pauses.begin(BACKUP);
        engine.setResult(HealthResult.unhealthy("waits for the write lock"));
        run(20);
        HostCalls.Pause pause = pauses.pauseCalls(BACKUP, Scope.ENGINE);
        run(200);
        pause.end();
        run(39);
        assertThat(published).allMatch(HealthReport::isLive);

        run(1);
        assertThat(monitor.report().isLive()).isFalse();
    }

    @Test
    void aCallThatRunsWhenTheEngineClosesNeitherTimesOutNorCounts() throws InterruptedException {
        Semaphore mayReturn = new Semaphore(1);
        start(HealthMonitor.builder().livenessGrace(Duration.ZERO).check("engine", liveness(), () -> {
            mayReturn.acquire();
            return engine.check();
        }));
        monitor.advance(ofSeconds(5));
        Thread caller = new Thread(monitor.executor::runAll);
        caller.start();
        await().until(mayReturn::hasQueuedThreads);
        HostCalls.Pause pause = closeEngine(BACKUP);
        monitor.advance(ofSeconds(60));

        engine.setResult(HealthResult.unhealthy("closed"));
        mayReturn.release(2);
        caller.join();
        pause.end();
        engine.setResult(HealthResult.healthy());
        monitor.runDueChecks();

        assertThat(published).allMatch(HealthReport::isLive);
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void manyBriefPausesDoNotHideAProviderThatFails() {
        start(builder(liveness()));
        shards.failWith(new IllegalStateException("broken"));
        for (int i = 0; i < 17; i++) {
            HostCalls.Pause pause = pauses.pauseCalls(BACKUP, Scope.TABLE);
            monitor.runDueChecks();
            pause.end();
            run(1);
        }

        assertThat(monitor.report().reasons()).containsExactly("shards");
    }

    @Test
    void anEngineThatWasClosedBeforeTheSidecarStartedIsNotCalled() {
        HostCalls.Pause pause = closeEngine(BACKUP);
        start(builder(liveness()));
        assertThat(List.of(engine.calls(), shards.visits())).containsOnly(0);

        pause.end();
        monitor.runDueChecks();
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void aRoundOfChecksEndsInAPause() throws InterruptedException {
        start(builder(liveness()));
        closeEngine(BACKUP);
        OnDemandCheckRound round = monitor.healthMonitor.beginRound();
        monitor.runDueChecks();

        assertThat(round.await(Duration.ZERO)).isTrue();
        assertThat(List.of(engine.calls(), own.calls())).containsExactly(1, 2);
    }

    @Test
    void aPausedMonitorSleeps() {
        start(HealthMonitor.builder().check("engine", liveness(), engine).shards(shards));
        monitor.healthMonitor.hostCalls().stop();

        assertThat(monitor.countWakeUps(ofMinutes(10))).isLessThan(15);
    }

    @Test
    void aHostCanTurnThePausesOff() {
        start(builder(liveness()).pauseHostCalls(false));
        closeEngine(BACKUP);
        monitor.healthMonitor.hostCalls().stop();
        run(10);

        assertThat(engine.calls()).isEqualTo(3);
        assertThat(published)
                .allMatch(report -> report.isReady() && report.warnings().isEmpty());
    }

    private HealthMonitorBuilder builder(CheckOptions options) {
        return HealthMonitor.builder()
                .check("engine", options, engine)
                .libraryCheck("own", readiness(), own)
                .shards(shards)
                .livenessGrace(ofMinutes(1));
    }

    private void start(HealthMonitorBuilder builder) {
        monitor = new ManualMonitor(builder.pauses(pauses));
        monitor.runDueChecks();
        monitor.healthMonitor.addListener(published::add);
    }

    private HostCalls.Pause closeEngine(Job job) {
        pauses.begin(job);
        return pauses.pauseCalls(job, Scope.ENGINE);
    }

    private void run(int seconds) {
        monitor.advanceAndRun(ofSeconds(seconds));
    }
}
