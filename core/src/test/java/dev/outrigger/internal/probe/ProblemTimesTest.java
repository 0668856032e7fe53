package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.MemberDetails;
import dev.outrigger.internal.cluster.MemberHealth;
import dev.outrigger.internal.cluster.MemberProblem;
import dev.outrigger.internal.cluster.MemberProblem.Since;
import dev.outrigger.internal.cluster.MemberRow;
import dev.outrigger.internal.cluster.MemberSummary;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.cluster.ShardIdSet;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.health.MonitorState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProblemTimesTest {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final MemberProblem FULL = new MemberProblem("check:disk", "full", "", "");

    private HealthResult disk = HealthResult.healthy();
    private final ManualMonitor monitor = new ManualMonitor(
            HealthMonitor.builder().check("disk", CheckOptions.readiness().interval(INTERVAL), () -> disk));
    private final ProblemTimes times = ProblemTimes.of(monitor.healthMonitor, monitor.clock);
    private Optional<ClusterHealth> cluster = Optional.empty();

    private List<Since> beginnings(HealthReport report) {
        return StatusProblems.of(times.own(report), report, "n1", cluster, false).stream()
                .map(entry -> times.dated(entry).since().orElseThrow())
                .toList();
    }

    private List<Since> beginnings() {
        return beginnings(monitor.report());
    }

    /** Lets the check find a result, and returns when it has. */
    private Instant finds(HealthResult result) {
        disk = result;
        monitor.clock.advance(INTERVAL.multipliedBy(2));
        monitor.runDueChecks();
        return monitor.clock.instant();
    }

    @Test
    void aProblemKeepsItsBeginningUntilItEndsOrGetsWorse() {
        finds(HealthResult.healthy());
        Instant degraded = finds(HealthResult.degraded("90 % full"));
        finds(HealthResult.degraded("91 % full"));
        assertThat(beginnings()).containsExactly(new Since(degraded, true));

        Instant failed = finds(HealthResult.unhealthy("full"));
        assertThat(beginnings()).containsExactly(new Since(failed, true));

        finds(HealthResult.healthy());
        assertThat(beginnings()).isEmpty();
        Instant again = finds(HealthResult.unhealthy("full"));
        assertThat(beginnings()).containsExactly(new Since(again, true));
    }

    @Test
    void aProblemThatTheFirstCheckFindsMayBeOlderThanTheProcess() {
        Instant first = finds(HealthResult.unhealthy("full"));
        assertThat(beginnings()).containsExactly(new Since(first, false));
    }

    @Test
    void aMonitorHasStalledSinceItsLastHeartbeat() {
        Instant last = finds(HealthResult.healthy());
        monitor.clock.advance(Duration.ofSeconds(20));
        assertThat(beginnings(monitor.report().withMonitor(MonitorState.STALLED)))
                .containsExactly(new Since(last, true));
    }

    /** Observes a cluster a second later in which n2 tells these problems, and returns that time. */
    private Instant tells(MemberProblem... problems) {
        OverallStatus health = problems.length == 0 ? OverallStatus.HEALTHY : OverallStatus.DEGRADED;
        MemberDetails details = new MemberDetails(
                true, true, 0, Optional.empty(), List.of(problems), ShardIdSet.NONE, Optional.empty(), false);
        return observe(
                health, Optional.of(new MemberSummary(health, "", false, Optional.empty(), Optional.of(details))));
    }

    private Instant isSilent() {
        return observe(OverallStatus.UNKNOWN, Optional.empty());
    }

    private Instant observe(OverallStatus health, Optional<MemberSummary> summary) {
        return observe(MemberStatus.UP, health, summary);
    }

    private Instant observe(MemberStatus status, OverallStatus health, Optional<MemberSummary> summary) {
        monitor.advanceAndRun(INTERVAL);
        boolean answers = summary.isPresent();
        List<MemberHealth> notWell = health == OverallStatus.HEALTHY
                ? List.of()
                : List.of(new MemberHealth("n2", status, answers, health, "", Optional.empty(), Optional.empty()));
        List<MemberRow> rows = List.of(new MemberRow("n2", status, answers, summary));
        cluster = Optional.of(new ClusterHealth(2, "n1", notWell, ShardIdSet.NONE, ShardIdSet.NONE, Map.of(), rows));
        times.observe(cluster.get(), false);
        return monitor.clock.instant();
    }

    @Test
    void aMemberHasNotAnsweredSinceItWasFirstMissed() {
        tells();
        Instant gone = isSilent();
        isSilent();
        assertThat(beginnings()).containsExactly(new Since(gone, true));

        tells();
        Instant again = isSilent();
        assertThat(beginnings()).containsExactly(new Since(again, true));
    }

    @Test
    void anAbsenceKeepsItsBeginningWhenItsReasonChanges() {
        tells();
        Instant gone = isSilent();
        observe(MemberStatus.DOWN, OverallStatus.UNKNOWN, Optional.empty());
        assertThat(beginnings()).containsExactly(new Since(gone, true));
    }

    @Test
    void aMemberThatHasNeverAnsweredMayBeGoneForLonger() {
        Instant first = isSilent();
        isSilent();
        assertThat(beginnings()).containsExactly(new Since(first, false));
    }

    @Test
    void aMemberThatWentWhileThisProcessPausedMayBeGoneForLonger() {
        tells();
        monitor.clock.advance(Duration.ofHours(1));
        Instant noticed = isSilent();
        assertThat(beginnings()).containsExactly(new Since(noticed, false));
    }

    @Test
    void aMemberKnowsBestWhenItsProblemBegan() {
        Since told = new Since(Instant.parse("2020-01-02T03:04:05Z"), true);
        tells(FULL.withSince(Optional.of(told)));
        assertThat(beginnings()).containsExactly(told);
    }

    @Test
    void theProblemOfAMemberOfTheReleaseBeforeExistsAtLeastSinceItWasSeen() {
        tells();
        Instant seen = tells(FULL);
        tells(FULL);
        assertThat(beginnings()).containsExactly(new Since(seen, false));
    }
}
