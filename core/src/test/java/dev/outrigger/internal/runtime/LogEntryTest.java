package dev.outrigger.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.testing.LogCapture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.helpers.NOPLogger;

class LogEntryTest {

    @RegisterExtension
    private final LogCapture events = LogCapture.of("outrigger.test", Level.INFO);

    private final Log log = Log.of("outrigger.test");

    @Tag("newest")
    @Test
    void slf4j2GetsKeyValuePairs() {
        RuntimeException cause = new IllegalStateException("no");
        LogEntry.warn(log).with("a", 1).with("b", null).cause(cause).log("it {} failed");
        assertThat(events.events()).singleElement().satisfies(event -> {
            assertThat(event.getFormattedMessage()).isEqualTo("it {} failed");
            assertThat(event.getKeyValuePairs()).hasToString("[a=\"1\", b=\"null\"]");
            assertThat(event.getThrowableProxy().getMessage()).isEqualTo("no");
        });
    }

    @Test
    void slf4j1GetsThemBehindTheMessage() {
        assertThat(LogEntry.info(log).with("a", 1).with("b", "two").withPairs("done"))
                .isEqualTo("done a=\"1\" b=\"two\"");
    }

    @Test
    void aLevelThatIsOffLogsNothing() {
        LogEntry.at(log, org.slf4j.event.Level.DEBUG).with("a", 1).log("hidden");
        assertThat(events.events()).isEmpty();
    }

    @Tag("newest")
    @Test
    void onlyALogThatWritesThePairsIntoTheLineGetsTheBriefMessage() {
        LogEntry entry = LogEntry.warn(log).with("reason", "full").besidePairs("Changed.");
        entry.log("disk is unhealthy: full");

        assertThat(events.lines()).containsExactly("WARN disk is unhealthy: full reason=full");
        // Like slf4j-simple, this logger knows nothing of pairs.
        assertThat(KeyValueLogger.writesPairsIntoLine(NOPLogger.NOP_LOGGER, org.slf4j.event.Level.WARN))
                .isTrue();
        assertThat(entry.briefMessage()).isEqualTo("Changed.");
    }

    @Test
    void emptyPairsCanBeRemovedWhereverTheyStand() {
        LogEntry entry = LogEntry.info(log).with("from", "").with("to", "ready").with("reason", "");
        entry.removeEmptyPairs();

        assertThat(entry.withPairs("Changed.")).isEqualTo("Changed. to=\"ready\"");
    }
}
