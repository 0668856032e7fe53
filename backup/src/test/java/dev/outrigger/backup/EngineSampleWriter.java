package dev.outrigger.backup;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.ReleasedSample;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Writes the sample {@code engine} for {@link ReleasedEngineTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class EngineSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("engine", EngineSampleWriter::write);

    static BackupsBuilder settings(BackupsBuilder builder) {
        return builder.policy(BackupPolicy.at(TestNode.TEST_LOCATION).keepLast(5));
    }

    @Test
    void aRestoredSnapshotOfAnEngineWithEmptyDirectories() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path directory) throws Exception {
        SnapshotCluster cluster = new SnapshotCluster(directory, EngineSampleWriter::settings);
        try (cluster) {
            cluster.start().backUp("monday");
            cluster.restore("monday");
        }
        cluster.memory.save(directory);
    }
}
