package dev.outrigger.backup.internal.job.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskCodecTest {

    private static final Instant TIME = Instant.parse("2026-11-21T12:00:00.500Z");
    private static final String RECORD = """
            {"format_version":2,"id":"a-1","version":2,"type":"backup","payload":"{\\"a\\":\\"ä\\"}","priority":-3,"max_attempts":5,\
            "not_before":null,"state":"running","attempts":1,"waits":0,"due":"2026-11-21T12:00:00.500Z","fence":1,\
            "cancel_requested":false,\
            "progress":{"phase":null,"done_bytes":0,"total_bytes":null,"done_shards":0,"total_shards":null,"remaining_seconds":null},\
            "saved":null,"last_error":null,"store_fault":"none","created_at":"2026-11-21T12:00:00.500Z","updated_at":"2026-11-21T12:00:00.500Z",\
            "finished_at":null,"result":null}""";

    private static Job running() {
        Job created = TaskTransitions.created(
                new TaskId("a-1"), TaskRequest.of("backup", "{\"a\":\"ä\"}").priority(-3), TIME);
        return TaskTransitions.claimed(created, TIME);
    }

    @Test
    void aRecordIsOneJsonObject() {
        assertThat(new String(TaskCodec.encode(running()), UTF_8)).isEqualTo(RECORD);
    }

    @Test
    void anEncodedTaskIsDecodedToTheSameTask() {
        Job saved = TaskTransitions.saved(
                running(),
                "half \u0000",
                TaskProgress.ofPhase("copy").bytes(1, 2).shards(0, 7),
                TIME);
        Job done = TaskTransitions.completed(
                TaskTransitions.rescheduled(saved, "why", StoreFault.LOCAL, TIME, TIME),
                new TaskResult(Optional.of("{\"b\": [1.50]}")),
                TIME);
        for (Job task : new Job[] {running(), saved, done}) {
            Job read = TaskCodec.decode(TaskCodec.encode(task));
            assertThat(read).usingRecursiveComparison().isEqualTo(task);
        }
    }

    @Test
    void version1WithALeaseAndWithoutAStoreFaultIsRead() {
        String released = RECORD.replace("\"format_version\":2", "\"format_version\":1")
                .replace(
                        "\"store_fault\":\"none\"",
                        "\"lease\":{\"owner\":\"me\",\"until\":\"2026-11-21T12:00:30.500Z\"}");

        assertThat(TaskCodec.decode(released.getBytes(UTF_8)))
                .usingRecursiveComparison()
                .isEqualTo(running());
        assertThat(TaskCodec.decode(
                                released.replace("\"waits\":0", "\"waits\":3").getBytes(UTF_8))
                        .storeFault())
                .isEqualTo(StoreFault.UNAVAILABLE);
    }

    @Test
    void aTruncatedRecordIsRejected() {
        byte[] whole = RECORD.getBytes(UTF_8);
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = java.util.Arrays.copyOf(whole, length);
            assertThatIllegalArgumentException().isThrownBy(() -> TaskCodec.decode(cut));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"format_version\":2|\"format_version\":3",
                "\"format_version\":2|\"format_version\":0",
                "\"store_fault\":|\"fault\":",
                "\"id\":\"a-1\"|\"id\":\"../a\"",
                "\"state\":\"running\"|\"state\":\"failed\"",
                "\"state\":\"running\"|\"state\":\"odd\"",
                "\"attempts\":1|\"attempts\":-1",
                "\"attempts\":1|\"attempts\":4294967297",
                "\"waits\":0|\"waits\":-1",
                "\"version\":2|\"version\":0",
                "\"done_bytes\":0|\"done_bytes\":-7",
                "\"due\":\"2026-11-21|\"due\":\"2026-13-21",
                "\"type\":\"backup\"|\"type\":\"\"",
                "\"result\":null|\"result\":[]",
                "\"max_attempts\":5|\"max_attempts\":0"
            })
    void anInconsistentRecordIsRejected(String sound, String broken) {
        assertThat(RECORD).contains(sound);
        byte[] record = RECORD.replace(sound, broken).getBytes(UTF_8);
        assertThatIllegalArgumentException().isThrownBy(() -> TaskCodec.decode(record));
    }
}
