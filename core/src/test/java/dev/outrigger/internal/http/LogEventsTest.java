package dev.outrigger.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.ops.AuditLog;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.Timeouts;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class LogEventsTest {

    private static final int CAPACITY = 4_096;

    @RegisterExtension
    private final LogCapture access = LogCapture.of("outrigger.access", Level.DEBUG);

    @RegisterExtension
    private final LogCapture audit = LogCapture.of("outrigger.audit", Level.INFO);

    private final CountDownLatch writing = new CountDownLatch(1);
    private final CountDownLatch hold = new CountDownLatch(1);
    private final LogQueue.Lease lease = LogQueue.lease();
    private final long droppedBefore = LogQueue.dropped();

    @AfterEach
    void close() {
        hold.countDown();
        lease.close();
    }

    @Test
    void aRequestIsOneLineOfKeysAndValues() {
        new AccessEvent(
                        false,
                        SampleLogEvents.caller(1),
                        "GET",
                        "/tables/{name}",
                        SampleLogEvents.SCAN,
                        OptionalInt.of(200),
                        Outcome.OK,
                        1_234_567,
                        4096,
                        Optional.empty())
                .log();
        await().untilAsserted(() -> assertThat(access.lines())
                .containsExactly(
                        "INFO GET /tables/{name} 200 1 ms request_id=r-1 trace_id=4bf92f3577b34da6a3ce929d0e0e4736"
                                + " span_id=00f067aa0ba902b7 client=192.0.2.1 principal=operator method=GET"
                                + " route=/tables/{name} table=orders operation=scan backend=lsm cache=hit rows=17 status=200"
                                + " outcome=ok duration_ms=1.234 bytes=4096"));
    }

    @Test
    void unknownValuesAreLeftOut() {
        new AccessEvent(
                        false,
                        SampleLogEvents.anonymousCaller(1),
                        "OTHER",
                        "unmatched",
                        LogSubject.UNKNOWN,
                        OptionalInt.empty(),
                        Outcome.CLIENT_LEFT,
                        0,
                        0,
                        Optional.empty())
                .log();
        await().untilAsserted(() -> assertThat(access.lines())
                .containsExactly(
                        "WARN OTHER unmatched client_left 0 ms request_id=r-1 client=192.0.2.1 method=OTHER route=unmatched"
                                + " outcome=client_left duration_ms=0.0 bytes=0"));
    }

    @Test
    void theLevelDependsOnTheStatusExceptForProbes() {
        event(true, 503).log();
        event(true, 200).log();
        event(false, 204).log();
        event(false, 401).log();
        event(false, 503).log();
        event(false, 500).log();
        await().untilAsserted(() -> assertThat(access.lines())
                .extracting(line -> line.substring(0, line.indexOf(' ')))
                .containsExactly("DEBUG", "DEBUG", "INFO", "WARN", "WARN", "ERROR"));
    }

    private static AccessEvent event(boolean probe, int status) {
        return new AccessEvent(
                probe,
                SampleLogEvents.anonymousCaller(1),
                "GET",
                "/a",
                LogSubject.UNKNOWN,
                OptionalInt.of(status),
                Outcome.of(status),
                0,
                0,
                Optional.empty());
    }

    @Test
    void aHandlerCannotAddALineToTheLog() {
        new AccessEvent(
                        false,
                        SampleLogEvents.anonymousCaller(1),
                        "GET",
                        "/a",
                        new LogSubject(
                                Optional.of("t\nERROR request"),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                OptionalLong.empty()),
                        OptionalInt.of(200),
                        Outcome.OK,
                        0,
                        0,
                        Optional.empty())
                .log();
        await().untilAsserted(() ->
                assertThat(access.lines()).singleElement().asString().contains(" table=t_ERROR request "));
    }

    @Test
    void aWriteHasAnAuditLineBeforeAndOneAfter() {
        SampleLogEvents.audit(AuditEvent.Phase.BEFORE, 1, OptionalInt.empty()).log();
        SampleLogEvents.audit(AuditEvent.Phase.AFTER, 1, OptionalInt.of(204)).log();
        SampleLogEvents.audit(AuditEvent.Phase.AFTER, 2, OptionalInt.empty()).log();
        SampleLogEvents.audit(AuditEvent.Phase.REFUSED, 3, OptionalInt.of(403)).log();
        await().untilAsserted(() -> assertThat(audit.lines())
                .containsExactly(
                        line("before", "", 1, ""),
                        line("after", ": 204", 1, " status=204 outcome=ok"),
                        line("after", "", 2, " outcome=client_left"),
                        line("refused", ": 403", 3, " status=403 outcome=client_error")));
    }

    private static String line(String phase, String result, int number, String rest) {
        return "INFO " + phase + " PUT /secrets/s3.key by operator" + result + " phase=" + phase
                + " time=2026-11-21T03:00:00.120Z request_id=r-" + number
                + " trace_id=4bf92f3577b34da6a3ce929d0e0e4736 span_id=00f067aa0ba902b7 client=192.0.2.1"
                + " principal=operator method=PUT route=/secrets/{key} path=/secrets/s3.key" + rest;
    }

    @Test
    void aFullQueueDropsAndCountsAccessEvents() {
        fill();
        SampleLogEvents.access(CAPACITY + 1).log();
        SampleLogEvents.access(CAPACITY + 2).log();
        assertThat(LogQueue.dropped() - droppedBefore).isEqualTo(2);
        hold.countDown();
        await().untilAsserted(() -> assertThat(access.lines()).hasSize(CAPACITY + 1));
    }

    @Test
    void auditEventsWaitWhileTheQueueIsFullAndThenGoFirst() {
        fill();
        CompletionStage<Void> first = SampleLogEvents.audit(AuditEvent.Phase.BEFORE, 1, OptionalInt.empty())
                .log();
        CompletionStage<Void> second = SampleLogEvents.audit(AuditEvent.Phase.BEFORE, 2, OptionalInt.empty())
                .log();
        assertThat(first.toCompletableFuture()).isNotDone();
        assertThat(second.toCompletableFuture()).isNotDone();
        hold.countDown();
        assertThat(first).succeedsWithin(Timeouts.WAIT);
        assertThat(second).succeedsWithin(Timeouts.WAIT);
        await().untilAsserted(() ->
                assertThat(audit.lines()).containsExactly(line("before", "", 1, ""), line("before", "", 2, "")));
        assertThat(LogQueue.dropped() - droppedBefore).isZero();
    }

    @Test
    void anAppenderThatThrowsOnlyLosesOneEvent() {
        access.beforeAppend(() -> {
            access.beforeAppend(() -> {});
            throw new IllegalStateException("the disk is full");
        });
        SampleLogEvents.access(1).log();
        SampleLogEvents.access(2).log();
        await().untilAsserted(() ->
                assertThat(access.lines()).singleElement().asString().contains("request_id=r-2"));
    }

    @Test
    void closeWritesTheQueuedEvents() {
        fill();
        hold.countDown();
        lease.close();
        assertThat(access.lines()).hasSize(CAPACITY + 1);
    }

    @Test
    void aWriteThatEndsAfterCloseIsStillAudited() {
        lease.close();
        assertThat(SampleLogEvents.audit(AuditEvent.Phase.AFTER, 1, OptionalInt.of(200))
                        .log())
                .isCompleted();
        assertThat(audit.lines()).hasSize(1);
    }

    @Test
    void anAuditEventOfBackgroundWorkIsWrittenAlthoughTheQueueIsFull() {
        fill();
        AuditLog.toLogger().log("cluster.leave", "begun", "asked by an operator");
        hold.countDown();
        await().untilAsserted(() -> assertThat(audit.lines()).hasSize(1));
    }

    @Test
    void requestsDisplaceNoWarningButWarningsAreBoundedToo() {
        fill();
        for (int i = 0; i < 1_030; i++) {
            Log.of("outrigger.audit").warn("number {}", i);
        }
        assertThat(LogQueue.dropped() - droppedBefore).isEqualTo(6);
        hold.countDown();
        await().untilAsserted(() -> assertThat(audit.lines()).hasSize(1_024));
    }

    @Test
    void aWriteThatEndsWhileTheLogClosesIsAudited() {
        lease.close();
        int rounds = 300;
        for (int i = 0; i < rounds; i++) {
            LogQueue.Lease closing = LogQueue.lease();
            SampleLogEvents.audit(AuditEvent.Phase.BEFORE, i, OptionalInt.empty())
                    .log();
            CompletableFuture<Void> closed = CompletableFuture.runAsync(closing::close);
            SampleLogEvents.audit(AuditEvent.Phase.AFTER, i, OptionalInt.of(200))
                    .log();
            closed.join();
        }
        assertThat(audit.lines()).hasSize(2 * rounds);
    }

    /** Blocks the writer with one event, and then fills the queue. */
    private void fill() {
        access.beforeAppend(() -> {
            writing.countDown();
            awaitRelease();
        });
        SampleLogEvents.access(0).log();
        await().until(() -> writing.getCount() == 0);
        for (int i = 1; i <= CAPACITY; i++) {
            SampleLogEvents.access(i).log();
        }
        assertThat(LogQueue.dropped() - droppedBefore).isZero();
    }

    private void awaitRelease() {
        try {
            hold.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
