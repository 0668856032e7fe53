package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster restores the sample of {@link EngineSampleWriter}, with version 3 of the archive and the register of an earlier restore. */
@Tag("integration")
class ReleasedEngineTest {

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void theEngineGetsItsSnapshotBack(String origin, @TempDir Path directory) throws Exception {
        EngineSampleWriter.SAMPLE.copy(origin, directory);
        try (SnapshotCluster cluster = new SnapshotCluster(directory, EngineSampleWriter::settings)) {
            cluster.memory.load(directory);
            cluster.data = "tuesday";
            cluster.start().restore("monday");
            assertThat(cluster.data).isEqualTo("monday");
        }
    }
}
