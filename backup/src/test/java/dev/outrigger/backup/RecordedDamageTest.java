package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whichever job meets damage, each backup that it concerns gets one result. */
@Tag("integration")
class RecordedDamageTest {

    private TestNode node;
    private Operator operator;
    private MemoryStore pieces;

    @BeforeEach
    void makeTwoBackups(@TempDir Path directory) throws IOException {
        node = new TestNode(
                        directory,
                        builder -> builder.withoutEmbedding()
                                .policy(BackupPolicy.at(TEST_LOCATION)
                                        .incremental(5)
                                        .backupEvery(Duration.ofDays(1), Duration.ZERO)))
                .start();
        node.tables.allowTestRestores();
        node.tables.put("users", Map.of("0/large", Operator.LARGE));
        operator = new Operator(node, TEST_LOCATION);
        operator.backUp("b1", "b2");
        pieces = node.store().pieces();
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private List<String> damagedResults() throws IOException {
        return node.store().list("", "", 1_000).stream()
                .flatMap(object -> VerificationRecordName.of(object.name()).stream())
                .filter(name -> name.outcome() == VerificationRecordName.Outcome.DAMAGED)
                .map(name -> name.id().value())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupRecordsAPieceThatIsGoneOrReplaced(boolean replaced) throws Exception {
        operator.verify("b1");
        ObjectName piece = operator.sharedPiece();
        if (replaced) {
            pieces.replace(
                    piece, new byte[(int) pieces.stat(piece).orElseThrow().bytes()]);
        } else {
            pieces.delete(piece);
        }

        operator.backUp("b3");

        assertThat(damagedResults()).containsExactly("b1", "b2");
        assertThat(operator.listed("series").get("b3"))
                .isNotEqualTo(operator.listed("series").get("b1"));
        assertThat(operator.verify("b3").object("result").string("status")).isEqualTo("fine");
    }

    @Test
    void aCopyOfAPieceIsNoDamage() throws Exception {
        ObjectName piece = operator.sharedPiece();
        pieces.replace(piece, pieces.read(piece, Integer.MAX_VALUE).orElseThrow());

        operator.backUp("b3");

        assertThat(damagedResults()).isEmpty();
    }

    @Test
    void aBackupRecordsThatTheListOfItsBaseIsGone() throws Exception {
        node.store().delete(PlainNames.find(node.store(), "shard-0-users-b2.pieces"));

        operator.backUp("b3");

        assertThat(damagedResults()).containsExactly("b2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "backup"})
    void allBackupsAreFoundWhenTheMemberFilesAreGoneToo(String finder) throws Exception {
        pieces.forEach(object -> pieces.delete(object.name()));

        if (finder.equals("backup")) {
            operator.backUp("b3");
        } else {
            assertThat(node.post("/restore", operator.restoreRequest("b2"))).startsWith("422");
        }

        assertThat(damagedResults()).containsExactly("b1", "b2");
    }

    @Test
    void aMissingListHidesNoMissingPieceAndASecondRequestAddsNoResult() throws Exception {
        node.store().delete(PlainNames.find(node.store(), "shard-0-users-b2.pieces"));
        pieces.delete(operator.sharedPiece());

        node.post("/restore", operator.restoreRequest("b2"));
        node.post("/restore", operator.restoreRequest("b2"));

        assertThat(damagedResults()).containsExactly("b1", "b2");
    }

    @Test
    void aManifestOutsideTheSeriesThatTimesOutKeepsNoDamageFromBeingRecorded() throws Exception {
        node.backUp("whole");
        pieces.delete(operator.sharedPiece());
        node.store().setHook(StoreHooks.failing(MemoryStore.Operation.READ, "whole-cluster-metadata.json"));

        node.post("/restore", operator.restoreRequest("b2"));

        assertThat(damagedResults()).containsExactly("b1", "b2");
    }

    @Test
    void aTestRestoreRecordsDamagedMetadata() throws Exception {
        node.store().replace(PlainNames.find(node.store(), "users-b2-metadata.json"), new byte[1]);

        operator.run("/backups/b2/prove");

        assertThat(damagedResults()).containsExactly("b2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"verify", "prove"})
    void newDamageOfOneBackupIsFollowedByOneNewBackup(String finder) throws Exception {
        pieces.delete(operator.sharedPiece());

        operator.run("/backups/b2/" + finder);
        operator.verify("b1");

        assertThat(operator.listed("status").values()).containsExactlyInAnyOrder("damaged", "damaged", "completed");
    }
}
