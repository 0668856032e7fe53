package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobTypeTest {

    private final List<String> decoded = new ArrayList<>();
    private final List<Integer> handled = new ArrayList<>();

    private final JobType<Integer> type = new JobType<>(
            "count",
            "counting",
            JobType.Start.AT_ONCE,
            Integer.class,
            String::valueOf,
            this::decode,
            _ -> JobSubject.of(JobSubject.Role.MAIN));

    private Integer decode(String payload) {
        decoded.add(payload);
        return Integer.valueOf(payload);
    }

    private TaskQueueBuilder withType(TaskQueueBuilder builder) {
        return builder.declare(List.of(type)).type(type.name(), TaskOptions.defaults(), context -> {
            handled.add(type.inputOf(context.task()));
            return TaskResult.none();
        });
    }

    @Test
    void eachProcessDecodesAPayloadOnce() {
        ManualTaskQueue first = ManualTaskQueue.of(this::withType);
        Job job = first.queue().enqueue(type.request(7));
        assertThat(first.queue().tasks(type).map(type::inputOf)).containsExactly(7);
        assertThat(decoded).containsExactly("7");

        ManualTaskQueue second = first.reopen(this::withType);
        second.tick();

        assertThat(handled).containsExactly(7);
        assertThat(type.inputOf(second.current(job))).isEqualTo(7);
        assertThat(decoded).containsExactly("7", "7");
    }

    @Test
    void anUnreadablePayloadCostsOnlyItsOwnJob() {
        ManualTaskQueue otherVersion = ManualTaskQueue.of(builder -> builder);
        Job damaged = otherVersion.enqueue("count", "seven");
        Job sound = otherVersion.enqueue("count", "8");

        ManualTaskQueue manual = otherVersion.reopen(this::withType);
        manual.tick();

        assertThat(handled).containsExactly(8);
        assertThat(manual.queue().tasks(type).map(Job::id)).containsExactly(sound.id());
        assertThat(manual.current(damaged).state()).isEqualTo(TaskState.FAILED);
        assertThat(manual.current(damaged).lastError().orElseThrow()).contains("is damaged", "Request the job again");
        assertThat(manual.current(damaged).payload()).isEqualTo("seven");
    }

    @Test
    void anAmendedInputSurvivesARestart() {
        ManualTaskQueue first = ManualTaskQueue.of(this::withType);
        Job job = first.queue().enqueue(type.request(7));

        assertThat(first.queue().amend(job.id(), type, number -> number + 1)).isEqualTo(8);
        first.reopen(this::withType).tick();

        assertThat(handled).containsExactly(8);
    }

    @Test
    void onlyTheLibrarysJobsBlameTheStoreOrTheDiskForAnIoError() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.declare(List.of(type)));
        for (String name : List.of("count", "host")) {
            manual.queue().addType(name, TaskOptions.defaults(), _ -> {
                throw new IOException("secret");
            });
        }
        Job own = manual.enqueue("count", "1");
        Job hosts = manual.enqueue("host", "1");

        manual.tick();

        assertThat(manual.current(own).lastError().orElseThrow()).startsWith("Cannot use the store of backups");
        assertThat(manual.current(hosts).lastError().orElseThrow()).contains("unexpected error");
    }
}
