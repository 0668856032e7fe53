package dev.outrigger.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.Timeouts;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LogTest {

    private static final StackTraceElement HOST = new StackTraceElement("com.acme.Engine", "open", null, -1);
    private static final StackTraceElement JAVA =
            new StackTraceElement(null, "java.base", null, "java.io.File", "write", null, -1);

    @RegisterExtension
    private final LogCapture events = LogCapture.of("outrigger.test", Level.INFO);

    private final Log log = Log.of("outrigger.test");

    @Test
    void whatTheLogOfTheHostThrowsIsCountedOnly() {
        long before = LogQueue.failures();
        events.beforeAppend(() -> {
            throw new OutOfMemoryError("on purpose");
        });
        assertThatCode(() -> log.error("fail {}", 1)).doesNotThrowAnyException();
        assertThatCode(() -> LogEntry.error(log).with("a", 1).log("fail")).doesNotThrowAnyException();
        events.beforeAppend(() -> {});
        log.info("still logged");
        assertThat(events.lines()).containsExactly("INFO still logged");
        assertThat(LogQueue.failures()).isEqualTo(before + 2);
    }

    @Test
    void noMessageOfAnExceptionAndNoValueStartsALine() {
        Exception failure = new IllegalStateException("outer", new IOException("a\nERROR b"));
        failure.addSuppressed(new IOException("c\nERROR d"));

        log.warn("e\nERROR f", failure);
        LogEntry.warn(log).with("tables", List.of("g\nERROR h")).cause(failure).log("failed");

        assertThat(events.lines()).hasSize(2).noneMatch(line -> line.contains("\n"));
        assertThat(events.events())
                .allSatisfy(event -> assertThat(ThrowableProxyUtil.asString(event.getThrowableProxy()))
                        .contains("IllegalStateException: outer", "IOException: a_ERROR b", "c_ERROR d", "LogTest.java")
                        .doesNotContain("\nERROR"));
    }

    @Test
    void anOrdinaryExceptionReachesTheLogOfTheHostAsItIs() {
        Exception failure = new IllegalStateException("outer", new IOException("inner"));

        log.warn("failed", failure);

        assertThat(((ThrowableProxy) events.events().get(0).getThrowableProxy()).getThrowable())
                .isSameAs(failure);
    }

    @Test
    void aFailureOfADiskIsOneLineThatNamesTheFile() {
        log.warn("Cannot read {}.", "the tokens", new UncheckedIOException(new AccessDeniedException("/etc/a\nb")));

        assertThat(events.lines()).containsExactly("WARN Cannot read the tokens. [AccessDeniedException: /etc/a_b]");
        assertThat(events.events().get(0).getThrowableProxy()).isNull();
    }

    @Test
    void anExpectedFailureIsOneLineThatSaysNothingTwice() {
        Exception failure = new Refusal("The store refuses.", new IllegalStateException("403"));

        log.warn("Job 7 has failed", failure);
        LogEntry.warn(log).cause(failure).log("Job 7 has failed. The store refuses.");

        assertThat(events.lines())
                .hasSize(2)
                .containsOnly("WARN Job 7 has failed. The store refuses. [IllegalStateException: 403]");
        assertThat(events.events()).allMatch(event -> event.getThrowableProxy() == null);
    }

    @Test
    void anIoExceptionThatABugHasCausedKeepsItsStack() {
        log.warn("failed", new IOException("cannot open", new NullPointerException()));

        assertThat(events.events().get(0).getThrowableProxy()).isNotNull();
    }

    @Test
    void anIoExceptionOfTheHostKeepsItsStack() {
        log.warn("failed", thrownAt(new IOException("segment 7 timed out"), HOST));
        log.warn("failed", thrownAt(new IOException("segment 7", new AccessDeniedException("/a")), HOST));
        log.warn("failed", thrownAt(new EOFException(), JAVA, HOST));

        assertThat(events.events()).hasSize(3).allMatch(event -> event.getThrowableProxy() != null);
    }

    @Test
    void aFullDiskIsOneLineAlsoIfTheHostMeetsIt() {
        log.warn("Cannot write.", thrownAt(new IOException("No space left on device"), JAVA, HOST));

        assertThat(events.lines()).containsExactly("WARN Cannot write. [IOException: No space left on device]");
    }

    @Test
    void aLineThatHasThePathStillNamesTheCause() {
        log.warn("Cannot delete /a.", new AccessDeniedException("/a"));
        log.warn("Cannot delete /a: permission is denied.", new AccessDeniedException("/a"));

        assertThat(events.lines())
                .containsExactly(
                        "WARN Cannot delete /a. [AccessDeniedException]",
                        "WARN Cannot delete /a: permission is denied.");
    }

    @Test
    void theMessageOfOurOwnWrapperStays() {
        log.warn("Job 7 has failed", new IOException("The file a ends too early.", new EOFException()));

        assertThat(events.lines()).containsExactly("WARN Job 7 has failed. The file a ends too early. [EOFException]");
    }

    @Test
    void aBugInTheCleanupAfterAnExpectedFailureKeepsItsStack() {
        for (Exception later : List.of(new NullPointerException(), new IOException(), new InterruptedException())) {
            Exception failure = new Refusal("The store refuses.", new IOException());
            failure.addSuppressed(later);
            log.warn("failed", failure);
        }

        assertThat(events.events())
                .map(event -> event.getThrowableProxy() != null)
                .containsExactly(true, false, false);
    }

    @Test
    void aVeryLongTextOfACauseIsCut() {
        log.warn("failed", new IOException("x".repeat(100_000)));

        assertThat(events.lines().get(0)).hasSizeLessThan(2_100);
    }

    @Test
    void anExceptionWhoseMessageThrowsDoesNotCostTheEvent() {
        log.warn("first", new Faulty());
        log.warn("second", new Refusal("The store refuses.", new Faulty()));

        assertThat(events.lines()).containsExactly("WARN first", "WARN second. The store refuses. [Faulty]");
        assertThat(events.events().get(0).getThrowableProxy().getMessage()).endsWith("Faulty");
    }

    private static Exception thrownAt(Exception failure, StackTraceElement... frames) {
        failure.setStackTrace(frames);
        return failure;
    }

    private static final class Faulty extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new UnsupportedOperationException();
        }
    }

    @Nested
    class AtDebug {

        @RegisterExtension
        private final LogCapture verbose = LogCapture.of("outrigger.verbose", Level.DEBUG);

        @Test
        void theStackOfAnExpectedFailureFollowsItsLine() {
            Log.of("outrigger.verbose").warn("Cannot write.", new IOException("Broken pipe"));

            assertThat(verbose.lines())
                    .containsExactly(
                            "WARN Cannot write. [IOException: Broken pipe]",
                            "DEBUG This is the stack trace of the failure above.");
            assertThat(verbose.events().get(1).getThrowableProxy().getMessage()).isEqualTo("Broken pipe");
        }
    }

    private static final class Refusal extends Exception implements ExpectedFailure {
        private static final long serialVersionUID = 1L;

        Refusal(String message, Throwable cause) {
            super(message, cause);
        }
    }

    @Test
    void withoutALeaseEventsAreWrittenByAThreadThatThenEnds() {
        Queue<Thread> writers = new ConcurrentLinkedQueue<>();
        events.beforeAppend(() -> writers.add(Thread.currentThread()));
        log.info("alone");
        await().until(() -> !writers.isEmpty() && !writers.element().isAlive());
        assertThat(writers.element().getName()).isEqualTo("outrigger-log");
    }

    @Test
    void aLeaseKeepsTheThreadAsleepWithoutATimerAndEndsIt() {
        Queue<Thread> writers = new ConcurrentLinkedQueue<>();
        events.beforeAppend(() -> writers.add(Thread.currentThread()));
        LogQueue.Lease lease = LogQueue.lease();
        try (lease) {
            log.info("first");
            await().until(() -> !writers.isEmpty() && writers.element().getState() == Thread.State.WAITING);
            log.info("last");
        }
        assertThat(writers).hasSize(2).containsOnly(writers.element()).noneMatch(Thread::isAlive);
    }

    @Test
    void aLevelThatIsOffIsRememberedSoThatItsEventsCostNothing() {
        log.debug("asks");
        assertThat(events.lines()).isEmpty();
        assertThat(log.isEnabled(org.slf4j.event.Level.DEBUG)).isFalse();
    }

    @Test
    void anInterruptedThreadStillWaitsForItsEvents() {
        Thread.currentThread().interrupt();
        log.info("last");
        assertThat(LogQueue.flush(Timeouts.WAIT)).isTrue();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void anExceptionIsLoggedWithItsStack() {
        log.warn("{} of {}", 1, 2, new IllegalStateException("no"));
        assertThat(events.events()).singleElement().satisfies(event -> {
            assertThat(event.getFormattedMessage()).isEqualTo("1 of 2");
            assertThat(event.getThrowableProxy().getMessage()).isEqualTo("no");
        });
    }

    @Test
    void anArgumentCannotAddALine() {
        log.warn("path {}", "/a\n2026-12-17 ERROR forged");
        assertThat(events.lines()).containsExactly("WARN path /a_2026-12-17 ERROR forged");
    }
}
