package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import dev.outrigger.testing.OtherProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LargeHistoryTest {

    @Test
    void aSmallHeapKeepsOnlyTheNewestOfManyJobsWithTheLargestPayloadAndResult() throws Exception {
        assertThat(OtherProcess.errorInHeap(64, Host.class, Path.of(""))).isEmpty();
    }

    static final class Host {

        private Host() {}

        public static void main(String[] arguments) {
            String text = "x".repeat(TaskResult.MAX_BYTES - 100);
            ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type(
                    "large", TaskOptions.defaults(), context -> TaskResult.of(json -> json.field("text", text))));
            for (int i = 0; i < 300; i++) {
                Job job = manual.enqueue("large", "x".repeat(TaskRequest.MAX_PAYLOAD_BYTES));
                manual.tick();
                assertThat(manual.current(job).state()).isEqualTo(TaskState.COMPLETED);
            }
            assertThat(manual.store().load()).hasSizeBetween(20, 30);
        }
    }
}
