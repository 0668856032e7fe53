package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file of a backup exists, and the store does not return it. */
@Tag("integration")
class UnreadableFileTest {

    private static final BackupPolicy INCREMENTAL =
            BackupPolicy.at(TEST_LOCATION).incremental(5);
    private static final String BAD_SECTOR = "reading: Input/output error";

    @TempDir
    Path directory;

    private TestNode node;
    private Operator operator;

    private void start(BackupPolicy policy) throws IOException {
        node = new TestNode(directory, builder -> builder.withoutEmbedding().policy(policy)).start();
        node.tables.allowTestRestores();
        node.tables.put("users", Map.of("0/large", Operator.LARGE));
        operator = new Operator(node, TEST_LOCATION);
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private static StoreException badSector() {
        return new StoreFaultException(new Diagnosis(BAD_SECTOR, ""), "disk", null);
    }

    private String breakPiece() throws IOException {
        String piece = "pieces/" + operator.sharedPiece();
        node.store().setHook(StoreHooks.unreadable(piece, badSector()));
        return piece;
    }

    @ParameterizedTest
    @CsvSource({"verify, completed", "prove, failed", "restore, pending"})
    void eachReaderMarksAllBackupsWithThePieceAndEndsTheSeries(String reader, String state) throws Exception {
        start(INCREMENTAL);
        operator.backUp("b1", "b2");
        String piece = breakPiece();

        JsonObject job = reader.equals("restore")
                ? operator.run("/restore", operator.restoreRequest("b2"))
                : operator.run("/backups/b2/" + reader);
        String shown = node.get("/jobs/" + job.string("id"));
        if (reader.equals("restore")) { // The backup would wait for it.
            node.post("/jobs/" + job.string("id") + "/cancel", "{}");
            operator.awaitIdle();
        }
        operator.backUp("b3");

        String reason = piece + " cannot be read: " + BAD_SECTOR;
        assertThat(operator.listed("status")).isEqualTo(Map.of("b1", "damaged", "b2", "damaged", "b3", "completed"));
        assertThat(job.string("state")).isEqualTo(state);
        assertThat(shown).contains(reason);
        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION)).contains(reason);
        assertThat(operator.verify("b3").object("result").string("status")).isEqualTo("fine");
    }

    @ParameterizedTest
    @CsvSource({
        "shard-0-users-b1.pieces, prove",
        "shard-0-users-b1.pieces, restore",
        "users-b1-metadata.json, verify",
        "users-b1-metadata.json, prove",
        "users-b1-metadata.json, restore"
    })
    void listsAndMetadataAreInDoubtToo(String plain, String reader) throws Exception {
        start(INCREMENTAL);
        operator.backUp("b1");
        String file = PlainNames.find(node.store(), plain).value();
        node.store().setHook(StoreHooks.unreadable(file, badSector()));

        if (reader.equals("restore")) {
            assertThat(node.post("/restore", operator.restoreRequest("b1")))
                    .startsWith("422")
                    .contains(file);
        } else {
            operator.run("/backups/b1/" + reader);
        }

        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION)).contains(file + " cannot be read");
    }

    @Test
    void aRestoreWaitsForTheFileAndRecordsItOnce() throws Exception {
        start(INCREMENTAL);
        operator.backUp("b1", "b2");
        breakPiece();
        String job = operator.run("/restore", operator.restoreRequest("b2")).string("id");
        operator.advance(Duration.ofMinutes(5));

        node.store().setHook(StoreHooks.NONE);
        operator.advance(Duration.ofMinutes(5));

        assertThat(node.job(job).object("result").string("status")).isEqualTo("completed");
        assertThat(node.store().list("", "", 1_000))
                .filteredOn(file -> file.name().value().contains("-damaged-"))
                .hasSize(2);
    }

    @Test
    void aRefusedArchiveCostsARestoreOnlyItsTable() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION));
        operator.backUp("b1");
        node.store().setHook(StoreHooks.unreadable("shard-0-orders-b1.tar.zst", MemoryStore.refusal("403")));

        JsonObject job = operator.run("/restore", operator.restoreRequest("b1"));

        assertThat(job.object("result").string("status")).isEqualTo("partial");
        assertThat(operator.listed("status")).containsEntry("b1", "damaged");
    }

    @Test
    void aLaterVerificationEndsTheDoubtAndTheSeriesStaysEnded() throws Exception {
        start(INCREMENTAL);
        operator.backUp("b1");
        breakPiece();
        operator.verify("b1");

        node.store().setHook(StoreHooks.NONE);
        operator.verify("b1");
        operator.backUp("b2");

        assertThat(operator.listed("status").values()).containsOnly("completed");
        assertThat(operator.listed("series").values()).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neitherTwoFailuresNorAStoreThatFailsFromThenOnAreDoubt(boolean outage) throws Exception {
        start(INCREMENTAL);
        operator.backUp("b1");
        String piece = "pieces/" + operator.sharedPiece();
        AtomicInteger reads = new AtomicInteger();
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.READ
                        && ((name.equals(piece) && reads.incrementAndGet() <= 2) || (outage && reads.get() > 0))) {
                    throw badSector();
                }
            }
        });

        assertThat(operator.verify("b1").string("state")).isEqualTo("pending");
        node.store().setHook(StoreHooks.NONE);
        operator.backUp("b2");

        assertThat(operator.listed("status").values()).containsOnly("completed");
        assertThat(Set.copyOf(operator.listed("series").values())).hasSize(1);
    }

    @Test
    void theSeriesEndsAlthoughTheDiskWasReadOnlyWhenThePieceFailed() throws Exception {
        start(INCREMENTAL);
        operator.backUp("b1");
        MemoryStore.Hook piece = StoreHooks.unreadable("pieces/" + operator.sharedPiece(), badSector());
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                piece.before(operation, name);
                if (operation == Operation.PUT_IF_ABSENT || operation == Operation.REPLACE) {
                    throw MemoryStore.refusal("Read-only file system");
                }
            }
        });
        assertThat(operator.verify("b1").object("result").optionalBoolean("stored"))
                .hasValue(false);
        node.store().setHook(piece);

        operator.backUp("b2");

        assertThat(operator.verify("b2").object("result").string("status")).isEqualTo("fine");
    }

    @Test
    void aDryRunWarnsOfKnownDamage() throws Exception {
        start(INCREMENTAL);
        operator.backUp("b1");
        breakPiece();
        operator.verify("b1");

        assertThat(node.post("/restore?dry_run=true", operator.restoreRequest("b1")))
                .contains("b1 is listed as damaged");
    }

    @Test
    void aScheduledVerificationThatWaitsForOneBackupReadsTheOthersOnce() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION).verifyEvery(Duration.ofDays(1)));
        operator.backUp("b1", "b2");
        node.store().setHook(StoreHooks.failing(Operation.READ, "-b1.tar.zst"));
        operator.advance(Duration.ofDays(1));
        FaultInjector steps = FaultInjector.none();
        node.store().setHook(steps);

        operator.advance(Duration.ofMinutes(5));

        assertThat(steps.startedSteps())
                .contains("READ shard-0-users-b1.tar.zst")
                .doesNotContain("READ shard-0-users-b2.tar.zst");
        assertThat(node.jobs("scrub").get(0).object("result").longValue("backups"))
                .isEqualTo(2);
    }

    @Test
    void theLastVerifiedCopyStaysWhileItIsInDoubt() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION).keepLast(1));
        operator.backUp("b1");
        operator.verify("b1");
        node.store().setHook(StoreHooks.unreadable("shard-0-users-b1.tar.zst", badSector()));
        operator.verify("b1");

        operator.backUp("b2", "b3");
        assertThat(operator.listed("status")).isEqualTo(Map.of("b1", "damaged", "b3", "completed"));

        operator.verify("b3");
        operator.run("/gc");
        assertThat(operator.listed("status")).containsOnlyKeys("b3");
    }

    @Test
    void aScheduledVerificationReadsTheNextSeriesToo() throws Exception {
        start(INCREMENTAL.incremental(3).verifyEvery(Duration.ofDays(1)));
        operator.backUp("a1", "a2", "a3");
        breakPiece();
        operator.backUp("b1");

        operator.advance(Duration.ofDays(1));

        JsonObject result = node.jobs("scrub").get(0).object("result");
        assertThat(result.longValue("backups")).isEqualTo(4);
        assertThat(result.objects("damaged")).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shard-0-users-b1.pieces", "b1-cluster-metadata.json"})
    void anUnreadableBaseCostsTheNextBackupOnlyAnUpload(String plain) throws Exception {
        start(INCREMENTAL);
        operator.backUp("b1");
        String file = PlainNames.find(node.store(), plain).value();
        node.store().setHook(StoreHooks.unreadable(file, badSector()));

        operator.backUp("b2");

        assertThat(operator.verify("b2").object("result").string("status")).isEqualTo("fine");
    }
}
