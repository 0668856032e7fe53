package dev.outrigger.backup.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.ManualTaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class JobAttemptTest {

    private final List<String> calls = new ArrayList<>();
    private final ManualTaskQueue tasks = ManualTaskQueue.of(builder -> builder);

    /** Runs one attempt that does something, and then fails. */
    private Job run(int maxAttempts, Consumer<Job> action, IOException failure) {
        tasks.queue()
                .addType(
                        "job",
                        TaskOptions.defaults().withCleanupOnCancel(),
                        context -> new JobAttempt(null, new TaskJobControl(context, TaskJobControl.Listener.NONE)) {
                            @Override
                            protected TaskResult attempt() throws IOException {
                                action.accept(control.task());
                                throw failure;
                            }

                            @Override
                            protected Optional<TaskResult> cleanUp(Throwable reason) {
                                calls.add("cleanUp");
                                return Optional.empty();
                            }

                            @Override
                            protected void ended() {
                                calls.add("ended");
                            }
                        }.run());
        Job job = tasks.queue().enqueue(TaskRequest.of("job", "").maxAttempts(maxAttempts));
        tasks.tick();
        return tasks.current(job);
    }

    @Test
    void anAttemptThatAnotherFollowsKeepsItsWork() {
        assertThat(run(2, job -> {}, new IOException("disk")).state()).isEqualTo(TaskState.PENDING);
        assertThat(calls).isEmpty();
    }

    @Test
    void theLastAttemptCleansUp() {
        assertThat(run(1, job -> {}, new IOException("disk")).state()).isEqualTo(TaskState.FAILED);
        assertThat(calls).containsExactly("cleanUp", "ended");
    }

    @Test
    void aStoreThatDoesNotAnswerUsesUpNoAttempt() {
        assertThat(run(1, job -> {}, new StoreException(StoreException.Kind.WAIT, "timeout"))
                        .state())
                .isEqualTo(TaskState.PENDING);
        assertThat(calls).isEmpty();
    }

    @Test
    void aRefusalMakesTheFirstAttemptTheLast() {
        assertThat(run(3, job -> {}, MemoryStore.refusal("denied")).state()).isEqualTo(TaskState.FAILED);
        assertThat(calls).containsExactly("cleanUp", "ended");
    }

    @Test
    void aCanceledJobCleansUpWhateverItsFailure() {
        assertThat(run(3, job -> tasks.queue().cancel(job.id()), new IOException("disk"))
                        .state())
                .isEqualTo(TaskState.CANCELED);
        assertThat(calls).containsExactly("cleanUp", "ended");
    }

    @Test
    void theLastAttemptKeepsItsWorkIfItFailsWhileTheNodeCloses() {
        assertThat(run(1, job -> tasks.queue().close(), new IOException("closed"))
                        .state()
                        .isFinal())
                .isFalse();
        assertThat(calls).isEmpty();
    }
}
