package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a restart, the last backup is reported as before, whatever has become of the table of schedules. */
@NeedsUnix("DirectoryTables")
class ScheduleTableRestartTest {

    private static final String FAILURE = "failed. 403 AccessDenied.";

    @TempDir
    Path directory;

    private ReplaceableNode host;
    private Path table;

    @BeforeEach
    void start() throws IOException {
        host = new ReplaceableNode(directory);
        table = host.state.resolve(".schedules.json");
        host.start();
        host.backUp("monday");
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    private void blockWrites() throws IOException {
        TestFiles.write(host.state.resolve("..schedules.json.tmp/file"), "");
    }

    private String latest() throws Exception {
        return StateSampleWriter.latest(host);
    }

    @Test
    void aFailureThatTheTableCouldNotStoreIsReported() throws Exception {
        blockWrites();
        JobRecordSampleWriter.failABackup(host);

        host.restart();

        assertThat(table).content().doesNotContain("AccessDenied");
        assertThat(latest()).endsWith(FAILURE);
    }

    @Test
    void theFailedRetryOfAnOlderJobThatTheTableCouldNotStoreIsReported() throws Exception {
        JobRecordSampleWriter.failABackup(host);
        String older = host.node.jobs("backup").getFirst().string("id");
        host.backUp("tuesday");
        assertThat(latest()).isEmpty();
        blockWrites();
        JobRecordSampleWriter.fail(host, () -> {
            assertThat(host.node.post("/jobs/" + older + "/retry", "")).startsWith("20");
            return older;
        });

        host.restart();

        assertThat(latest()).endsWith(FAILURE);
    }

    @Test
    void aSuccessThatTheTableCouldNotStoreClearsAFailure() throws Exception {
        JobRecordSampleWriter.failABackup(host);
        blockWrites();
        host.backUp("tuesday");

        host.restart();

        assertThat(latest()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "{", "[]", "{\"version\":1,\"rows\":{\"complete\":{\"runs\":[{}]}}}", "{\"version\":2}"})
    void anUnreadableTableIsFilledAgain(String content) throws Exception {
        JobRecordSampleWriter.failABackup(host);
        host.close();
        Files.writeString(table, content);

        host.start();

        assertThat(latest()).endsWith(FAILURE);
        assertThat(table).content().contains("AccessDenied");
    }

    @Test
    void aFailureIsReportedOnceAfterItsLocationHasGotASchedule() throws Exception {
        JobRecordSampleWriter.failABackup(host);
        host.policy = StateSampleWriter.DAILY;

        host.restart();

        assertThat(latest()).containsOnlyOnce(FAILURE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSuccessFromBeforeTheClockWasSetBackHidesNoFailure(boolean hasTable) throws Exception {
        host.node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                host.node.clock.advance(Duration.ofMillis(1)); // The job ends later than it was created.
            }
        });
        host.backUp("tuesday");
        host.node.clock.jump(Duration.ofHours(-2));
        JobRecordSampleWriter.failABackup(host);
        host.close();
        if (!hasTable) {
            Files.delete(table);
        }

        host.start();

        assertThat(latest()).endsWith(FAILURE);
    }
}
