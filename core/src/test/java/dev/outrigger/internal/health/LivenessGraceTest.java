package dev.outrigger.internal.health;

import static dev.outrigger.health.CheckOptions.liveness;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.internal.health.JobPauses.Job;
import dev.outrigger.internal.health.JobPauses.Pause;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Unless a test says otherwise, the check is called every 5 seconds, and the grace lasts a minute. */
class LivenessGraceTest {

    private static final Job BACKUP = new Job("backup job", "b1");
    private static final Job RESTORE = new Job("restore job", "r1");

    private final SwitchableCheck engine = new SwitchableCheck();
    private final JobPauses pauses = new JobPauses();
    private final List<HealthReport> published = new ArrayList<>();
    private ManualMonitor monitor;

    @Test
    void aCheckThatFailsInAPauseMakesTheNodeUnreadyButNotDead() {
        start(liveness());
        Pause pause = failInPause(BACKUP);

        assertThat(monitor.report().reasons()).containsExactly("check:engine", "pause:b1");
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
        pause.end();
        recover();

        assertThat(monitor.report().isReady()).isTrue();
        assertNeverDead();
    }

    @Test
    void aCheckThatThrowsIsExcused() {
        start(liveness());
        pauses.begin(BACKUP);
        engine.setCheck(() -> {
            throw new IOException("the table is closed");
        });
        run(30);

        assertThat(monitor.check("engine").excusedBy()).contains(BACKUP);
        assertNeverDead();
    }

    @Test
    void aHealthyCheckChangesNothing() {
        start(liveness());
        Pause pause = pauses.begin(BACKUP);
        run(10);
        pause.end();
        run(10);

        assertThat(published)
                .allMatch(report -> report.isReady() && report.warnings().isEmpty());
        assertThat(engine.calls()).isEqualTo(5);
    }

    @Test
    void aCallThatHangsInThePauseAndReturnsAfterItDoesNotEndTheGrace() {
        start(liveness());
        Pause pause = pauses.begin(BACKUP);
        monitor.advance(ofSeconds(20));
        pause.end();
        monitor.advance(ofSeconds(20));
        assertThat(monitor.check("engine").status()).isEqualTo(CheckStatus.HUNG);

        recover();
        assertThat(monitor.report().isReady()).isTrue();
        assertNeverDead();
    }

    @Test
    void aPauseThatTheMonitorHasNotSeenExcusesTheCallThatItFellInto() {
        start(liveness());
        monitor.advance(ofSeconds(5));
        engine.setCheck(() -> {
            pauses.begin(BACKUP).end();
            return HealthResult.unhealthy("closed");
        });
        monitor.runDueChecks();

        assertThat(monitor.check("engine").excusedBy()).contains(BACKUP);
    }

    @Test
    void aStaleResultIsExcused() {
        ManualClock clock = new ManualClock();
        LivenessGrace grace = new LivenessGrace(pauses, ofMinutes(1).toNanos(), liveness());
        ScheduledCheck check = new ScheduledCheck(
                "engine",
                liveness(),
                engine,
                new PauseAwareClock(clock, clock),
                HostCalls.NEVER_PAUSED,
                StartGrace.none(),
                grace);
        pauses.attach(clock, HostCalls.NEVER_PAUSED);
        check.startIfDue(clock.getAsLong(), () -> {}).orElseThrow().run();
        check.advance(clock.getAsLong());
        pauses.begin(BACKUP);
        clock.advance(ofSeconds(16));
        check.advance(clock.getAsLong());

        assertThat(check.report(clock.getAsLong()).status()).isEqualTo(CheckStatus.STALE);
        assertThat(check.report(clock.getAsLong()).failsLiveness()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "3, 1", "1, 3", "3, 3"})
    void aCheckThatStillFailsAfterItsRiseAndFallCallsIsDead(int rise, int fall) {
        start(liveness().rise(rise).fall(fall));
        Pause pause = failInPause(BACKUP);
        run(10);
        pause.end();

        run(5 * Math.max(rise, fall) - 1);
        assertNeverDead();
        run(1);
        assertThat(monitor.report().isLive()).isFalse();
        assertThat(monitor.report().reasons()).containsExactly("check:engine");
    }

    @Test
    void aCheckGetsAllItsRiseCallsToRecover() {
        start(liveness().rise(3));
        failInPause(BACKUP).end();
        recover();
        run(5);
        assertThat(monitor.report().isReady()).isFalse();
        run(5);

        assertThat(monitor.report().isReady()).isTrue();
        assertNeverDead();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void failuresInAPauseDoNotCountTowardsTheFallAfterIt(int failuresInPause) {
        start(liveness().fall(3));
        Pause pause = failInPause(BACKUP);
        run(5 * (failuresInPause - 1));
        pause.end();
        fail();
        fail();
        recover();

        assertThat(monitor.report().isReady()).isTrue();
        assertNeverDead();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aCheckThatPassesAgainMayFinishItsRise(int fall) {
        start(liveness().rise(3).fall(fall));
        Pause pause = failInPause(BACKUP);
        run(10);
        pause.end();
        fail();
        recover();
        run(10);

        assertThat(monitor.report().isReady()).isTrue();
        assertNeverDead();
    }

    @Test
    void aCheckThatNeverFinishesItsRiseIsDeadAtTheLimit() {
        start(liveness().rise(2).fall(2));
        Pause pause = failInPause(BACKUP);
        fail();
        pause.end();
        engine.setCheck(() -> engine.calls() % 2 == 0 ? HealthResult.healthy() : HealthResult.unhealthy("closed"));
        run(49);
        assertNeverDead();

        run(2);
        assertThat(monitor.report().isLive()).isFalse();
    }

    @Test
    void theEndOfAnOldPauseDoesNotTakeTheCallsAfterANewOne() {
        start(liveness().rise(2));
        Pause old = pauses.begin(BACKUP);
        run(60);
        failInPause(RESTORE).end();
        old.end();
        recover();
        run(5);

        assertThat(monitor.report().isReady()).isTrue();
        assertNeverDead();
    }

    @Test
    void aCallThatBeginsAfterThePauseAndHangsIsNotExcused() {
        start(liveness());
        failInPause(BACKUP).end();
        monitor.advance(ofSeconds(6));

        assertThat(monitor.report().isLive()).isFalse();
    }

    @Test
    void aFailureAfterTheGraceIsNotExcused() {
        start(liveness());
        failInPause(BACKUP).end();
        recover();
        fail();

        assertThat(monitor.report().isLive()).isFalse();
    }

    @Test
    void aPauseRevivesNoDeadCheck() {
        start(liveness());
        fail();
        published.clear();
        failInPause(BACKUP).end();
        failInPause(RESTORE);

        assertThat(published).isNotEmpty().noneMatch(HealthReport::isLive);
    }

    @Test
    void theGraceEndsThirtyMinutesAfterThePauseBegan() {
        start(HealthMonitor.builder().check("engine", liveness(), engine));
        failInPause(BACKUP);
        monitor.countWakeUps(ofMinutes(30).minusSeconds(6));
        assertNeverDead();

        run(2);
        assertThat(monitor.report().isLive()).isFalse();
    }

    @Test
    void neitherARetryNorAnotherJobRenewsTheGrace() {
        start(liveness().rise(2));
        for (int attempt = 0; attempt < 11; attempt++) {
            failInPause(attempt % 2 == 0 ? BACKUP : RESTORE).end();
        }
        assertNeverDead();

        failInPause(BACKUP).end();
        assertThat(monitor.report().isLive()).isFalse();
        failInPause(RESTORE);
        assertThat(monitor.report().isLive()).isFalse();
    }

    @Test
    void aCheckThatHasRecoveredGetsANewGrace() {
        start(liveness());
        for (int table = 0; table < 3; table++) {
            Pause pause = failInPause(BACKUP);
            run(45);
            pause.end();
            recover();
        }

        assertNeverDead();
    }

    @Test
    void overlappingPausesExcuseUntilTheLastHasEnded() {
        start(liveness());
        Pause first = failInPause(BACKUP);
        Pause second = failInPause(RESTORE);
        assertThat(monitor.check("engine").excusedBy()).contains(RESTORE);
        second.end();
        run(20);
        assertThat(monitor.check("engine").excusedBy()).contains(BACKUP);

        first.end();
        run(5);
        assertThat(monitor.report().isLive()).isFalse();
    }

    @Test
    void aPauseThatHasOutlastedTheLimitExcusesNothingAndDoesNotHinderANewOne() {
        start(liveness());
        pauses.begin(BACKUP);
        run(60);
        Pause pause = failInPause(RESTORE);
        assertNeverDead();

        pause.end();
        run(5);
        assertThat(monitor.report().isLive()).isFalse();
    }

    @Test
    void aRareCheckGetsItsCallsBeforeTheLimit() {
        start(liveness().interval(ofMinutes(2)).rise(2));
        run(115);
        failInPause(BACKUP).end();
        engine.setResult(HealthResult.healthy());
        monitor.countWakeUps(ofSeconds(60));

        assertThat(monitor.report().isReady()).isTrue();
        assertNeverDead();
    }

    @Test
    void aPauseThatBeganBeforeTheMonitorExcusesTheFirstResult() {
        pauses.begin(RESTORE);
        engine.setResult(HealthResult.unhealthy("closed"));
        start(liveness());

        assertThat(monitor.check("engine").excusedBy()).contains(RESTORE);
    }

    @Test
    void aLimitOfZeroExcusesNothing() {
        start(HealthMonitor.builder().check("engine", liveness(), engine).livenessGrace(Duration.ZERO));
        failInPause(BACKUP);

        assertThat(monitor.report().isLive()).isFalse();
    }

    @Test
    void onlyLivenessChecksOfTheHostAreExcused() {
        start(HealthMonitor.builder()
                .libraryCheck("own", liveness(), engine)
                .check("disk", CheckOptions.readiness(), engine));
        failInPause(BACKUP);

        assertThat(monitor.report().checks()).allMatch(CheckReport::failsUnexcused);
    }

    private void start(CheckOptions options) {
        start(HealthMonitor.builder().check("engine", options, engine).livenessGrace(ofMinutes(1)));
        monitor.advanceAndRun(options.interval().multipliedBy(options.rise() - 1));
    }

    private void start(HealthMonitorBuilder builder) {
        monitor = new ManualMonitor(builder.pauses(pauses));
        monitor.runDueChecks();
        monitor.healthMonitor.addListener(published::add);
    }

    private Pause failInPause(Job job) {
        Pause pause = pauses.begin(job);
        fail();
        return pause;
    }

    private void fail() {
        engine.setResult(HealthResult.unhealthy("closed"));
        run(5);
    }

    private void recover() {
        engine.setResult(HealthResult.healthy());
        run(5);
    }

    private void run(int seconds) {
        monitor.advanceAndRun(ofSeconds(seconds));
    }

    private void assertNeverDead() {
        assertThat(published).allMatch(HealthReport::isLive);
    }
}
