package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.testing.TestFiles;
import dev.outrigger.testing.UndeletableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A part of an engine's snapshot that a failure has left ends in no backup, and blocks none. */
@Tag("integration")
class LeftSnapshotPartsTest {

    private static final String OLD = "outrigger_" + "0".repeat(32);

    @TempDir
    Path directory;

    private SnapshotCluster cluster;

    @BeforeEach
    void start() throws IOException {
        BackupPolicy policy = BackupPolicy.at(TestNode.TEST_LOCATION).keepLast(5);
        cluster = new SnapshotCluster(directory, builder -> builder.policy(policy)).start();
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private List<Path> parts(String member) throws IOException {
        return FileTree.list(cluster.snapshots(member)).stream()
                .filter(path -> path.getFileName().toString().startsWith("outrigger_"))
                .toList();
    }

    private void restart(String member) throws Exception {
        cluster.stop(member);
        cluster.start();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPartFromBeforeARestartIsNotUploaded(boolean engineWritesOn) {
        cluster.afterSnapshot = name -> {
            cluster.afterSnapshot = _ -> {};
            Path part = cluster.snapshots("n3").resolve(name);
            TestFiles.remove(part.resolve("db/n3"));
            restart("n3");
            if (engineWritesOn) {
                TestFiles.write(part.resolve("db/last"), "of the files");
            }
        };

        cluster.backUp("monday");

        assertThat(cluster.taken).hasSize(2);
        cluster.restore("monday");
        assertThat(cluster.restored).containsExactly(cluster.taken.get(1) + " by n1");
    }

    @Test
    void aStartRemovesOldParts() throws Exception {
        TestFiles.write(cluster.snapshots("n3").resolve(OLD + "/db/n3"), "half");
        restart("n3");
        assertThat(cluster.snapshots("n3")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2", "n3"})
    void anOldPartOnAnyMemberMakesRoomForTheSnapshot(String full) throws Exception {
        TestFiles.write(cluster.snapshots(full).resolve(OLD + "/db/file"), "fills the disk");
        cluster.beforeSnapshot = _ -> {
            if (!parts(full).isEmpty()) {
                throw new IOException("No space left on device");
            }
        };
        cluster.backUp("monday");
        assertThat(cluster.taken).hasSize(1);
    }

    @Test
    void theCoordinatorKeepsNoPartOfItsLastFailedSnapshot() throws Exception {
        cluster.afterSnapshot = _ -> {
            throw new IOException("a member has left");
        };
        assertThat(cluster.send("n2", Method.POST, "/backup", TestNode.backupRequest("monday")))
                .contains("None of 3 snapshots");
        assertThat(parts("n2")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2", "n3"})
    void theResultNamesOnceWhatAnyMemberCannotDelete(String member) throws Exception {
        try (UndeletableFiles files = new UndeletableFiles(directory)) {
            files.write(cluster.snapshots(member).resolve(OLD + "/db/file"));
            assertThat(cluster.send("n2", Method.POST, "/backup", TestNode.backupRequest("monday")))
                    .contains("\"status\":\"completed\"")
                    .contains("Member " + member + ": Cannot remove "
                            + cluster.snapshots(member).resolve("leftover-"))
                    .containsOnlyOnce("Cannot remove");
        }
    }
}
