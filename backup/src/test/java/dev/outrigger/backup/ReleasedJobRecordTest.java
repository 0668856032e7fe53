package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node reads version 2 of the records of jobs. The state directories of 0.7.0 and before have version 1. */
@NeedsUnix("DirectoryTables")
class ReleasedJobRecordTest {

    @TempDir
    Path directory;

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void theFaultsOfTheStoreAreKnownAndTheWaitingBackupContinues(String origin) throws Exception {
        JobRecordSampleWriter.SAMPLE.copy(origin, directory);
        try (ReplaceableNode host = new ReplaceableNode(directory)) {
            SampleMemory.of(host.node).load(directory);
            StateSampleWriter.failTheSecondTable(host);
            host.start();

            List<JsonObject> newestFirst = host.node.jobs("backup");
            assertThat(newestFirst)
                    .extracting(job -> job.optionalString("store_fault").orElse(""))
                    .containsExactly("unavailable", "refused", "");

            host.node.store().setHook(StoreHooks.NONE);
            String waiting = newestFirst.getFirst().string("id");
            host.eventually(() -> {
                host.node.advance(Duration.ofMinutes(1));
                assertThat(host.node.job(waiting).string("state")).isEqualTo("completed");
            });
        }
    }
}
