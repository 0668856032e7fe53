package dev.outrigger.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.runtime.LogBackend;
import dev.outrigger.internal.runtime.LogLevel;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The order of the calls of a backend, and what its failure costs. */
final class LevelChangesTest {

    private final List<String> calls = new ArrayList<>();
    private final List<String> audit = new ArrayList<>();
    private final ManualClock clock = new ManualClock();
    private final LevelChanges changes = new LevelChanges();

    @Test
    void theAuditLogIsPinnedFromBeforeTheFirstChangeUntilAfterTheLast() {
        begin("outrigger");
        begin("outrigger");
        changes.end("outrigger", "ann");

        assertThat(calls)
                .containsExactly(
                        "pin outrigger.audit",
                        "set outrigger",
                        "undo outrigger",
                        "set outrigger",
                        "undo outrigger",
                        "undo outrigger.audit");
    }

    @Test
    void anUndoThatThrowsKeepsNoOtherChangeFromEnding() {
        begin("broken");
        begin("shop");
        clock.advance(Duration.ofHours(1));

        try (LogCapture log = LogCapture.of("outrigger.sidecar", ch.qos.logback.classic.Level.ERROR)) {
            assertThat(changes.endDue()).isEmpty();
            assertThat(log.text()).contains("Cannot undo the level of broken");
        }
        assertThat(audit).endsWith("failed broken at off: its time is over", "done shop at off: its time is over");
    }

    private void begin(String logger) {
        LevelChanges.Owner owner = new LevelChanges.Owner(
                (operation, outcome, detail) -> audit.add(outcome + " " + detail), clock, () -> false);
        changes.begin(new FakeBackend(), logger, LogLevel.OFF, Duration.ofHours(1), owner, "ann");
    }

    private final class FakeBackend implements LogBackend {

        @Override
        public String name() {
            return "fake";
        }

        @Override
        public List<Levels> loggers() {
            return List.of();
        }

        @Override
        public TemporaryLevel set(String logger, LogLevel level) {
            return call("set", logger);
        }

        @Override
        public TemporaryLevel pin(String logger) {
            return call("pin", logger);
        }

        private TemporaryLevel call(String verb, String logger) {
            calls.add(verb + " " + logger);
            return new TemporaryLevel() {
                @Override
                public boolean isInForce() {
                    return true;
                }

                @Override
                public void undo() {
                    calls.add("undo " + logger);
                    if (logger.equals("broken")) {
                        throw new IllegalStateException("a listener of the host");
                    }
                }
            };
        }
    }
}
