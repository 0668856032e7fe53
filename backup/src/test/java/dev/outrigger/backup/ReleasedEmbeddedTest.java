package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node reads version 3 of the manifest, whose piece lists and metadata are embedded. */
class ReleasedEmbeddedTest {

    @TempDir
    Path directory;

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void aBackupOutlivesItsBaseAndItsSeriesContinues(String origin) throws Exception {
        EmbeddedSampleWriter.SAMPLE.copy(origin, directory);

        restoreAndContinue(directory.resolve("clear"), false);
        restoreAndContinue(directory.resolve("encrypted"), true);
    }

    private static void restoreAndContinue(Path sample, boolean encrypts) throws Exception {
        try (ConfiguredNode host = new ConfiguredNode(sample)) {
            SampleMemory.of(host.node).load(sample);
            EmbeddedSampleWriter.start(host, encrypts);
            host.node.tables.put("users", Map.of("0/note", "later"));

            host.operator.delete("monday", "");
            host.operator.run("/restore", host.operator.restoreRequest("tuesday"));
            host.operator.backUp("wednesday");

            assertThat(host.node.tables.contents(new TableName("users")).orElseThrow())
                    .containsEntry("shards/0/note", "tuesday")
                    .containsEntry("shards/1/note", EmbeddedSampleWriter.UNCHANGED);
            assertThat(host.backups()).containsOnly("tuesday", "wednesday");
            assertThat(Set.copyOf(host.operator.listed("series").values())).hasSize(1);
        }
    }
}
