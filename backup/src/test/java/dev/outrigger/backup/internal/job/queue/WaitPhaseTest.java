package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.task.TaskProgress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitPhaseTest {

    @ParameterizedTest
    @CsvSource({
        "STORE, waits for the store; table orders",
        "JOB, waits for another job; table orders",
        "NONE, table orders"
    })
    void theWaitBeginsThePhase(WaitPhase wait, String shown) {
        assertThat(wait.addTo(TaskProgress.ofPhase("table orders")).phase()).isEqualTo(shown);
    }
}
