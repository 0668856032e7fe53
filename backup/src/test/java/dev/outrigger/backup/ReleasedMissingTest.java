package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node knows from the state of a release what it has had. */
@NeedsUnix("DirectoryTables")
@Tag("integration")
class ReleasedMissingTest {

    @TempDir
    Path directory;

    static Stream<String> withLosses() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    static Stream<String> withABackup() throws IOException {
        return Releases.after(Releases.BEFORE_0_6).stream();
    }

    private static String upkeep(Path sample, boolean isEmptied) throws Exception {
        try (ReplaceableNode host = new ReplaceableNode(sample)) {
            SampleMemory.of(host.node).load(sample);
            if (isEmptied) {
                MissingBackupTest.empty(host.node.store().newClient());
            }
            host.start();
            return new Operator(host.node, TEST_LOCATION).upkeep();
        }
    }

    @ParameterizedTest
    @MethodSource("withLosses")
    void lossesOutlastAnUpgrade(String origin) throws Exception {
        MissingSampleWriter.SAMPLE.copy(origin, directory);

        assertThat(upkeep(directory, false))
                .contains("Backup monday is missing", "had a schedule", "had a signing key")
                .doesNotContain("tuesday");
    }

    @ParameterizedTest
    @MethodSource("withABackup")
    void anUpgradedNodeMissesItsLastBackup(String origin) throws Exception {
        StateSampleWriter.SAMPLE.copy(origin, directory);

        assertThat(upkeep(directory.resolve("own"), true)).startsWith("Backup monday is missing");
    }
}
