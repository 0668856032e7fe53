package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CheckExecutionTest {

    private final SwitchableCheck disk = new SwitchableCheck();

    @Test
    void beforeItsFirstResultACheckIsUnknownAndTheNodeLiveButNotReady() {
        ManualMonitor monitor =
                new ManualMonitor(HealthMonitor.builder().check("engine", CheckOptions.liveness(), disk));

        assertThat(monitor.check("engine").status()).isEqualTo(CheckStatus.UNKNOWN);
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(monitor.report().reasons()).containsExactly("check:engine");
    }

    @Test
    void aGoodFirstResultMakesTheNodeReady() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());

        monitor.runDueChecks();

        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.HEALTHY);
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void aCheckRunsOnceAnInterval() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());

        monitor.runDueChecks();
        monitor.advanceAndRun(Duration.ofSeconds(20));

        assertThat(disk.calls()).isEqualTo(5);
    }

    @Test
    void aFailureShowsItsMessageAndDetails() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        disk.setResult(HealthResult.unhealthy("read-only").withDetail("path", "/data"));

        monitor.runDueChecks();

        CheckOutcome last = monitor.check("disk").last().orElseThrow();
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.UNHEALTHY);
        assertThat(last.code()).isEmpty();
        assertThat(last.result().message()).contains("read-only");
        assertThat(last.result().details()).containsEntry("path", "/data");
        assertThat(last.time()).isEqualTo(Instant.parse("2026-11-21T12:00:00Z"));
    }

    @Test
    void aDegradedResultPassesAndDegradesTheNode() {
        ManualMonitor monitor = newMonitor(CheckOptions.liveness());
        disk.setResult(HealthResult.degraded("slow"));

        monitor.runDueChecks();

        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void anExceptionIsAFailureWithCodeError() {
        assertError(
                () -> {
                    throw new IllegalStateException("no such device");
                },
                "no such device");
    }

    @Test
    void aMessageThatIsOnlyAPathFollowsTheNameOfTheException() {
        assertError(
                () -> {
                    throw new AccessDeniedException("/data");
                },
                "AccessDeniedException: /data");
    }

    @Test
    void anExceptionIsShownWithItsCallsAndCauses() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        disk.setCheck(() -> {
            throw new IllegalStateException("no such device", new AccessDeniedException("/dev/sda"));
        });

        monitor.runDueChecks();

        assertThat(monitor.check("disk").stack())
                .startsWith("java.lang.IllegalStateException: no such device")
                .contains("Caused by: java.nio.file.AccessDeniedException: /dev/sda")
                .anyMatch(line -> line.contains("CheckExecutionTest.java:"))
                .hasSizeLessThan(64);

        disk.setResult(HealthResult.healthy());
        monitor.advanceAndRun(Duration.ofSeconds(5));
        assertThat(monitor.check("disk").stack()).isEmpty();
    }

    @Test
    void anErrorFailsItsCheckAndTheMonitorContinues() {
        assertError(
                () -> {
                    throw new StackOverflowError();
                },
                "StackOverflowError");
    }

    @Test
    @SuppressWarnings("NullAway")
    void aNullResultIsAFailureWithCodeError() {
        assertError(() -> null, "The check returned null instead of a result.");
    }

    @Test
    void anExceptionWithoutAUsableMessageIsStillAFailure() {
        assertError(
                () -> {
                    throw new IllegalStateException() {
                        private static final long serialVersionUID = 1L;

                        @Override
                        public String getMessage() {
                            throw new UnsupportedOperationException();
                        }
                    };
                },
                "");
    }

    private void assertError(HealthCheck check, String message) {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        disk.setCheck(check);

        monitor.runDueChecks();

        CheckOutcome last = monitor.check("disk").last().orElseThrow();
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.UNHEALTHY);
        assertThat(last.code()).contains(FailureCode.ERROR);
        assertThat(last.result().message()).contains(message);

        disk.setResult(HealthResult.healthy());
        monitor.advanceAndRun(Duration.ofSeconds(5));
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.HEALTHY);
    }

    @Test
    void aCheckWithoutAThreadFailsWithCodeErrorAndIsRetried() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        monitor.executor.reject(true);

        monitor.runDueChecks();
        assertThat(monitor.check("disk").last().flatMap(CheckOutcome::code)).contains(FailureCode.ERROR);

        monitor.executor.reject(false);
        monitor.advanceAndRun(Duration.ofSeconds(5));
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.HEALTHY);
    }

    @Test
    void itTakesFallFailuresInARowToFail() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness().fall(3).interval(Duration.ofSeconds(1)));
        monitor.runDueChecks();

        disk.setResult(HealthResult.unhealthy("gone"));
        monitor.advanceAndRun(Duration.ofSeconds(2));
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.HEALTHY);
        disk.setResult(HealthResult.healthy());
        monitor.advanceAndRun(Duration.ofSeconds(1));
        disk.setResult(HealthResult.unhealthy("gone"));
        monitor.advanceAndRun(Duration.ofSeconds(2));
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.HEALTHY);

        monitor.advanceAndRun(Duration.ofSeconds(1));
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.UNHEALTHY);
    }

    @Test
    void itTakesRiseSuccessesInARowToPass() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness().rise(2).interval(Duration.ofSeconds(1)));

        monitor.runDueChecks();
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.UNKNOWN);

        monitor.advanceAndRun(Duration.ofSeconds(1));
        assertThat(monitor.check("disk").status()).isEqualTo(CheckStatus.HEALTHY);
    }

    /** A check that failed since the start had "no result yet", and one that passed again was "unhealthy" for no reason. */
    @Test
    void aResultThatDoesNotDecideYetIsExplained() {
        ManualMonitor monitor =
                newMonitor(CheckOptions.readiness().fall(3).rise(2).interval(Duration.ofSeconds(1)));
        disk.setResult(HealthResult.unhealthy("gone"));

        monitor.runDueChecks();
        assertThat(VerdictExplanation.of(monitor.check("disk")).message())
                .isEqualTo("The check fails now, but counts only after 3 failures in a row. gone.");
        monitor.advanceAndRun(Duration.ofSeconds(2));
        assertThat(VerdictExplanation.of(monitor.check("disk")).message()).isEqualTo("gone");

        disk.setResult(HealthResult.healthy());
        monitor.advanceAndRun(Duration.ofSeconds(1));
        assertThat(VerdictExplanation.of(monitor.check("disk")).message())
                .isEqualTo("The check passes now, but counts only after 2 passes in a row.");
    }

    @Test
    void anExplanationHasOneFullStopAfterEachSentence() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        disk.setResult(HealthResult.unhealthy("The disk is full.")
                .withAction("Free space")
                .withLink(URI.create("https://wiki/disk")));

        monitor.runDueChecks();

        assertThat(VerdictExplanation.of(monitor.check("disk")).text())
                .isEqualTo("The disk is full. Free space. See https://wiki/disk");
    }

    @Test
    void aNonCriticalFailureOnlyDegradesTheNode() {
        ManualMonitor monitor = newMonitor(CheckOptions.liveness().nonCritical());
        disk.setResult(HealthResult.unhealthy("gone"));

        monitor.runDueChecks();

        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(monitor.report().isReady()).isTrue();
    }

    @Test
    void aFailedReadinessCheckNeverFailsLiveness() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        disk.setResult(HealthResult.unhealthy("full"));

        monitor.runDueChecks();

        assertThat(monitor.report().status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(monitor.report().reasons()).containsExactly("check:disk");
    }

    @Test
    void aFailedLivenessCheckMakesTheNodeUnhealthyAndNotReady() {
        ManualMonitor monitor = newMonitor(CheckOptions.liveness());
        disk.setResult(HealthResult.unhealthy("worker died"));

        monitor.runDueChecks();

        assertThat(monitor.report().status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(monitor.report().reasons()).containsExactly("check:disk");
    }

    @Test
    void totalsNeverDecrease() {
        ManualMonitor monitor = newMonitor(CheckOptions.readiness());
        monitor.runDueChecks();
        disk.setResult(HealthResult.unhealthy("gone"));
        monitor.advanceAndRun(Duration.ofSeconds(5));

        assertThat(monitor.check("disk").totals()).isEqualTo(new CheckTotals(2, 2, Duration.ZERO));
    }

    @Test
    void aReportContainsOnlyRegisteredChecks() {
        assertThat(newMonitor(CheckOptions.readiness()).report().check("engine"))
                .isEqualTo(Optional.empty());
    }

    private ManualMonitor newMonitor(CheckOptions options) {
        return new ManualMonitor(HealthMonitor.builder().check("disk", options, disk));
    }
}
