package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.testing.LogCapture;
import java.net.ConnectException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ExceptionLogTest {

    private static final CheckOptions EACH_SECOND = CheckOptions.readiness().interval(Duration.ofSeconds(1));

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger.health", Level.INFO);

    private final SwitchableCheck check = new SwitchableCheck();

    @Test
    void aFailureIsLoggedOnceWithItsCauseAndStackAlthoughItsMessageChanges() {
        ManualMonitor monitor = start(EACH_SECOND);
        check.setCheck(this::query);

        monitor.advanceAndRun(Duration.ofMinutes(11));

        assertThat(withStack())
                .containsExactly("The check database threw an exception, which is logged once for each failure.");
        assertThat(log.text())
                .contains("Caused by: java.net.ConnectException: Connection refused", "ExceptionLogTest.query(");
    }

    @Test
    void theNextFailureIsLoggedAgain() {
        ManualMonitor monitor = start(EACH_SECOND);

        for (int failure = 0; failure < 2; failure++) {
            check.setCheck(this::query);
            monitor.advanceAndRun(Duration.ofSeconds(3));
            check.setResult(HealthResult.healthy());
            monitor.advanceAndRun(Duration.ofSeconds(3));
        }

        assertThat(withStack()).hasSize(2);
    }

    @Test
    void twoExceptionsThatAlternateAreLoggedOnceEach() {
        ManualMonitor monitor = start(EACH_SECOND);
        check.setCheck(() -> {
            if (check.calls() % 2 == 0) {
                throw new IllegalStateException("The pool is closed.");
            }
            return query();
        });

        monitor.advanceAndRun(Duration.ofSeconds(10));

        assertThat(withStack()).hasSize(2);
    }

    @Test
    void aCheckThatFailsAtEveryOtherCallDoesNotFillTheLogAndALastingFailureIsStillLogged() {
        ManualMonitor monitor = start(EACH_SECOND.fall(3));
        check.setCheck(() -> check.calls() % 2 == 0 ? query() : HealthResult.healthy());
        monitor.advanceAndRun(Duration.ofMinutes(1));
        assertThat(withStack()).hasSize(ExceptionLog.MAX_IN_PERIOD);

        check.setCheck(this::query);
        monitor.advanceAndRun(ExceptionLog.PERIOD);

        assertThat(withStack()).hasSize(ExceptionLog.MAX_IN_PERIOD + 1);
    }

    @Test
    void anErrorOfAConnectionHasItsStackToo() {
        ManualMonitor monitor = start(EACH_SECOND);
        check.setCheck(() -> {
            throw new ConnectException("Connection refused");
        });

        monitor.runDueChecks();

        assertThat(withStack()).hasSize(1);
    }

    @Test
    void anExceptionAfterTheTimeoutIsLogged() {
        ManualMonitor monitor = start(EACH_SECOND);
        check.setCheck(this::query);
        monitor.advance(Duration.ofSeconds(2));
        assertThat(monitor.check("database").status()).isEqualTo(CheckStatus.HUNG);

        monitor.executor.runAll();

        assertThat(withStack()).hasSize(1);
    }

    @Test
    void aCallThatFailsAfterTheStopIsNotLogged() {
        ManualMonitor monitor = start(EACH_SECOND.interruptAtTimeout());
        check.setCheck(this::query);
        monitor.healthMonitor.tick();

        monitor.healthMonitor.close();
        monitor.executor.runAll();

        assertThat(check.calls()).isEqualTo(2);
        assertThat(withStack()).isEmpty();
    }

    @Test
    void aConnectivityProbeThatIsNotRequiredIsLoggedOnce() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder());
        ConnectivityProbe probe = ConnectivityProbe.of("billing", this::query);
        monitor.healthMonitor.startBackgroundCheck(probe.name(), probe.options(), probe.check());

        monitor.advanceAndRun(Duration.ofSeconds(10));

        assertThat(withStack()).singleElement().asString().startsWith("The check billing threw");
    }

    @Test
    void theShardProviderIsLoggedOnce() {
        FakeShardProvider shards = FakeShardProvider.of();
        shards.failWith(new IllegalStateException("no states", new ConnectException("Connection refused")));
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(shards));

        monitor.advanceAndRun(StartGrace.LIMIT.plusSeconds(20));

        assertThat(withStack()).singleElement().asString().startsWith("The shard provider threw");
        assertThat(log.text()).contains("Caused by: java.net.ConnectException");
    }

    private ManualMonitor start(CheckOptions options) {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().check("database", options, check));
        monitor.runDueChecks(); // The check passes, which ends the start.
        monitor.clock.advance(options.interval());
        return monitor;
    }

    private HealthResult query() throws SQLException {
        throw new SQLException("Query " + check.calls() + " failed.", new ConnectException("Connection refused"));
    }

    private List<String> withStack() {
        return log.events().stream()
                .filter(event -> event.getThrowableProxy() != null)
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }
}
