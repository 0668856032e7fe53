package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.groups.Tuple.tuple;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.health.ReadinessGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class HealthMonitorLifecycleTest {

    private final ReadinessGate recovery = ReadinessGate.closed("recovery", "replaying");
    private final ManualMonitor monitor =
            new ManualMonitor(HealthMonitor.builder().gate(recovery));

    @Test
    void beforeStartTheNodeIsStarting() {
        HealthMonitor monitor = HealthMonitor.builder().build();

        assertThat(monitor.report().lifecycle()).isEqualTo(Lifecycle.STARTING);
        assertThat(monitor.report().reasons()).containsExactly("starting");
        assertThat(monitor.report().takesTraffic()).isFalse();
    }

    @Test
    void aNodeIsStartingUntilItsGateWasOpenOnce() {
        assertThat(monitor.report().lifecycle()).isEqualTo(Lifecycle.STARTING);
        assertThat(monitor.report().reasons()).containsExactly("starting", "gate:recovery");

        recovery.open();

        assertThat(monitor.report().lifecycle()).isEqualTo(Lifecycle.RUNNING);
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void startedStaysTrue() {
        recovery.open();
        recovery.close("once more");

        assertThat(monitor.report().started()).isTrue();
        assertThat(monitor.report().lifecycle()).isEqualTo(Lifecycle.RUNNING);
        assertThat(monitor.report().reasons()).containsExactly("gate:recovery");
    }

    @Test
    void progressIsReportedWithinASecondWhileTheGateIsClosed() {
        recovery.progress(3, 10, "replaying the log");
        monitor.advance(Duration.ofSeconds(1));
        assertThat(monitor.report().progress())
                .contains(new StartupProgress(3, OptionalLong.of(10), "replaying the log"));

        recovery.open();
        assertThat(monitor.report().progress()).isEmpty();
    }

    @Test
    void anUnknownTotalIsEmpty() {
        recovery.progress(-3, -1, "counting");
        monitor.advance(Duration.ofSeconds(1));

        assertThat(monitor.report().progress()).contains(new StartupProgress(0, OptionalLong.empty(), "counting"));
    }

    @Test
    void drainingIsVisibleAtOnceAndPermanent() {
        recovery.open();

        monitor.healthMonitor.drain();
        assertThat(monitor.report().lifecycle()).isEqualTo(Lifecycle.DRAINING);
        assertThat(monitor.report().takesTraffic()).isFalse();
        assertThat(monitor.report().status())
                .as("a draining node is not to be killed")
                .isEqualTo(HealthStatus.HEALTHY);

        recovery.close("x");
        recovery.open();
        monitor.advance(Duration.ofMinutes(1));
        assertThat(monitor.report().reasons()).containsExactly("draining");
        assertThat(monitor.report().started()).isTrue();
    }

    @Test
    void aClosedMonitorPublishesNoReport() {
        monitor.healthMonitor.close();
        HealthReport last = monitor.report();

        recovery.open();
        monitor.healthMonitor.drain();
        monitor.healthMonitor.close();

        assertThat(last.lifecycle()).isEqualTo(Lifecycle.CLOSED);
        assertThat(monitor.report()).isSameAs(last);
    }

    @Test
    void aMonitorStartsOnce() {
        HealthMonitor monitor = HealthMonitor.builder().build();
        monitor.close();

        assertThatThrownBy(monitor::start).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void withoutAChangeThereIsAHeartbeatButNoReport() {
        recovery.open();
        HealthReport before = monitor.report();

        monitor.advance(Duration.ofSeconds(10));

        assertThat(monitor.report()).isSameAs(before);
        assertThat(Duration.ofNanos(monitor.healthMonitor.nanosSinceHeartbeat()))
                .isZero();
    }

    @Test
    void theMonitorWakesUpEachSecondOnlyWhileAGateIsClosed() {
        assertThat(Duration.ofNanos(monitor.healthMonitor.tick())).isLessThan(Duration.ofSeconds(1));

        recovery.open();

        assertThat(Duration.ofNanos(monitor.healthMonitor.tick())).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void aListenerSeesEachReportBeforeReadersDo() {
        List<HealthReport> seen = new ArrayList<>();
        List<HealthReport> readable = new ArrayList<>();
        monitor.healthMonitor.addListener(report -> {
            seen.add(report);
            readable.add(monitor.report());
        });

        recovery.open();

        assertThat(seen).hasSize(2);
        assertThat(readable.get(1)).isSameAs(seen.get(0));
        assertThat(monitor.report()).isSameAs(seen.get(1));
    }

    @Test
    void anExceptionOfAListenerIsIgnored() {
        monitor.healthMonitor.addListener(report -> {
            throw new IllegalStateException();
        });

        recovery.open();

        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void statusChangesAreRecorded() {
        recovery.open();
        monitor.healthMonitor.drain();

        assertThat(monitor.healthMonitor.transitions())
                .extracting(Transition::subject, Transition::from, Transition::to, Transition::reason)
                .containsExactly(
                        tuple("lifecycle", "starting", "running", ""),
                        tuple("ready", "not_ready", "ready", ""),
                        tuple("traffic", "refused", "accepted", ""),
                        tuple("lifecycle", "running", "draining", ""),
                        tuple(
                                "ready",
                                "ready",
                                "not_ready",
                                "draining: the node is shutting down or leaving its cluster"),
                        tuple(
                                "traffic",
                                "accepted",
                                "refused",
                                "draining: the node is shutting down or leaving its cluster"));
    }

    /** Later the advice may not apply any more, so only the log has it. */
    @Test
    void aRecordedChangeSaysWhatWasWithoutAdvice() {
        recovery.open();
        recovery.close("replaying again");

        assertThat(monitor.healthMonitor.transitions())
                .filteredOn(Transition::subject, "ready")
                .last()
                .returns("gate:recovery: replaying again", Transition::reason)
                .returns("gate:recovery: replaying again. " + BuiltInProblem.GATE.action(), Transition::explanation);
    }

    @Test
    void onlyTheLastSixtyFourChangesAreKept() {
        for (int i = 0; i < 100; i++) {
            recovery.open();
            recovery.close("again");
        }

        assertThat(monitor.healthMonitor.transitions()).hasSize(64);
    }
}
