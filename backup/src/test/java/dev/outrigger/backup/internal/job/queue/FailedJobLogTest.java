package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.testing.LogCapture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class FailedJobLogTest {

    private static final String REASON = "The store refuses the key. Check the key.";

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.task", Level.WARN);

    private ILoggingEvent onlyEventOf(TaskFailure failure) {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("job", TaskOptions.defaults(), context -> {
            throw failure;
        }));
        manual.enqueue("job", "");
        manual.tick();
        assertThat(log.events()).hasSize(1);
        return log.events().get(0);
    }

    @Test
    void aFailureWithoutACauseIsOneLine() {
        ILoggingEvent event = onlyEventOf(TaskFailure.terminal(REASON));

        assertThat(event.getFormattedMessage()).contains(" failed. " + REASON);
        assertThat(event.getThrowableProxy()).isNull();
    }

    @Test
    void theLineHasWhatTheCauseAddsAndNothingTwice() {
        StoreException cause =
                new StoreException(StoreException.Kind.REFUSED, new Diagnosis(REASON, ""), "s3://bucket", null);
        ILoggingEvent event = onlyEventOf(TaskFailure.retryable("No table was restored. " + REASON, cause));

        assertThat(event.getFormattedMessage())
                .contains("failed, and the node tries again. No table was restored. s3://bucket: " + REASON)
                .containsOnlyOnce("Check the key.");
        assertThat(event.getThrowableProxy()).isNull();
    }

    @Test
    void aWaitSaysNothingTwice() {
        onlyEventOf(TaskFailure.waiting(REASON, new StoreException(StoreException.Kind.WAIT, REASON)));

        assertThat(log.lines().get(0)).containsOnlyOnce(REASON).contains(" reason=");
    }

    @Test
    void aCauseThatMayBeABugKeepsItsStack() {
        ILoggingEvent event = onlyEventOf(TaskFailure.terminal(REASON, new IllegalStateException("bug")));

        assertThat(event.getThrowableProxy().getMessage()).isEqualTo("bug");
    }
}
