package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.internal.node.JobStateStores;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Method;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node starts with tables that the backup tool has restored. */
@NeedsUnix("DirectoryTables")
@Tag("integration")
class RestoredByToolTest {

    @TempDir
    Path directory;

    private ReplaceableNode host;
    private TestNode node;

    @BeforeEach
    void makeABackupWithData() throws IOException {
        host = new ReplaceableNode(directory);
        node = host.node;
        host.start();
        host.backUp("real");
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    /** Fails if there is a notice or a closed gate at any moment until then. */
    private void awaitSettled() {
        host.eventually(() -> {
            if (!host.note().isEmpty() || !node.sidecar.gates.stream().allMatch(ReadinessGate::isOpen)) {
                throw new IllegalStateException("The node doubts its data: " + host.note());
            }
            assertThat(host.state.resolve(".lineage.json"))
                    .content()
                    .contains("\"notice_causes\":[],\"adoptions\":[],\"restores\":[]");
        });
    }

    private void awaitNotice() {
        host.eventually(() -> {
            assertThat(host.note()).contains("restore its backup real (");
        });
    }

    /** Requests a restore that cannot read its files, and stops the node. */
    private String leaveARestoreUnfinished() throws Exception {
        node.store().setHook(StoreHooks.failing(MemoryStore.Operation.READ, ".tar.zst"));
        String job = host.requestRestore("real", "");
        Awaitility.await()
                .until(() -> node.job(job).optionalString("last_error").isPresent());
        host.close();
        node.store().setHook(StoreHooks.NONE);
        return job;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thereIsNoNoticeAndTheOldBackupExpiresWithTheNextBackupAtEachLoss(boolean wrapsTables) throws Exception {
        host.wrapsTables = wrapsTables;
        host.loseTheDisk();
        ToolRestore restore = host.restoreWithTool("real");
        host.start();
        assertThat(host.marker("orders")).hasContent(restore.restore().value());
        awaitSettled();
        assertThat(host.foreign(TEST_LOCATION)).isEmpty();
        assertThat(json(node.get("/backups")).optionalString("restored_at")).isPresent();

        host.loseTheDisk();
        host.restoreWithTool("real");
        host.start();
        host.backUp("next"); // Before any search has run.
        node.clock.advance(AFTER_RESTORE);
        assertThat(host.kept()).containsExactly("next");
        awaitSettled();
    }

    @Test
    void theNodeDropsWhatItKnewOfTheRestoredTables() throws Exception {
        host.close();
        Path cache = JobStateStores.knownFiles(host.state).resolve("place");
        TestFiles.write(cache.resolve("table-orders/0"), "known");
        TestFiles.write(cache.resolve("table-other/0"), "known");
        host.restoreWithTool("real");
        host.start();
        assertThat(FileTree.list(cache)).containsExactly(cache.resolve("table-other"));
    }

    @Test
    void theStatusDoesNotDenyTheRestoredBackup() throws Exception {
        host.loseTheDisk();
        host.restoreWithTool("real");
        node.store().setHook(StoreHooks.failingAlways());
        host.start();
        assertThat(node.sidecar.statusLines.get("backup").get()).startsWith("the backup tool has restored a backup");

        node.store().setHook(StoreHooks.NONE);
        new Operator(node, TEST_LOCATION).run("/gc");
        assertThat(node.sidecar.statusLines.get("backup").get())
                .startsWith("the last cleanup found 1 backup of this node's writer");
    }

    @Test
    void aStoreThatIsDownLearnsOfTheRestoreAfterARestart() throws Exception {
        host.loseTheDisk();
        host.restoreWithTool("real");
        node.store().setHook(StoreHooks.failingAlways());
        host.start();
        host.eventually(() -> assertThat(node.get("/replacement")).contains("\"held\":[\"s3://bucket\"]"));
        host.close();
        node.store().setHook(StoreHooks.NONE);
        host.start();
        awaitSettled();
        assertThat(host.foreign(TEST_LOCATION)).isEmpty();
    }

    @Test
    void aLocationThatStaysDownDoesNotKeepTheBackupsAtAnother() throws Exception {
        node.store("s3://bucket").setHook(StoreHooks.failingAlways());
        host.loseTheDisk();
        host.restoreWithTool("real");
        host.start();
        host.backUp("next");
        host.restart();
        node.clock.advance(AFTER_RESTORE);
        assertThat(host.kept()).containsExactly("next");
        assertThat(host.note()).isEmpty();
    }

    @Test
    void theBackupsAtOtherLocationsAreAdoptedToo() throws Exception {
        String other = "s3://bucket/other";
        host.settings = builder -> builder.policy(BackupPolicy.at(other).keepLast(1));
        host.restart();
        node.clock.advance(Duration.ofSeconds(1));
        awaitResponse(node.send(Method.POST, "/backup", "{\"backup_id\":\"real\",\"location\":\"" + other + "\"}"));
        host.loseTheDisk();
        host.restoreWithTool("real");
        host.start();
        awaitSettled();
        assertThat(host.foreign(other)).isEmpty();
    }

    @Test
    void aBackupWithTheSameIdAndAnotherTimeIsNotAdopted() throws Exception {
        host.loseTheDisk();
        host.restoreWithTool("real");
        for (String table : new String[] {"orders", "users"}) {
            Path marker = host.marker(table);
            Files.writeString(marker, Files.readString(marker).replaceAll("(?<=\"backup_time\":\")\\d{4}", "1999"));
            assertThat(marker).content().contains("1999");
        }
        host.start();
        awaitNotice();
        assertThat(host.foreign(TEST_LOCATION)).contains("real");
    }

    @Test
    void theNoticeOfAStateDirectoryThatHasSurvivedEnds() throws Exception {
        host.loseTheDisk();
        host.start();
        host.backUp("empty");
        host.eventually(() -> assertThat(host.note()).contains("real"));
        host.close();
        host.restoreWithTool("real");
        host.start();
        awaitSettled();
        assertThat(host.foreign(TEST_LOCATION)).isEmpty();
    }

    @Test
    void anEmptyInterimBackupAdoptsNothing() throws Exception {
        host.loseTheDisk();
        host.start();
        host.backUp("empty");
        host.loseTheDisk();
        host.restoreWithTool("empty");
        host.start();
        awaitNotice();
        host.backUp("next");
        assertThat(host.kept()).containsExactly("next", "empty", "real");
    }

    @Test
    void theBackupOfAnotherWriterAdoptsNothing() throws Exception {
        host.settings = builder -> builder.writer("node-2");
        host.restart();
        host.backUp("other");
        host.settings = builder -> builder;
        host.loseTheDisk();
        host.restoreWithTool("other");
        host.start();
        awaitNotice();
        assertThat(host.foreign(TEST_LOCATION)).contains("real");
    }

    @Test
    void aBackupThatLacksATableAdoptsNothing() throws Exception {
        host.requestBackup("users", "\"table_names\":[\"users\"]");
        host.loseTheDisk();
        host.restoreWithTool("users");
        host.start();
        awaitNotice();
        assertThat(host.foreign(TEST_LOCATION)).contains("real");
    }

    @Test
    void someTablesOfARestoreLeaveTheNoticeUntilTheOthersAreBack() throws Exception {
        host.loseTheDisk();
        host.restoreWithTool("real", "users");
        host.start();
        awaitNotice();
        assertThat(host.foreign(TEST_LOCATION)).contains("real");
        host.restore("real", ",\"table_names\":[\"orders\"]");
        assertThat(host.note()).isEmpty();
        assertThat(host.foreign(TEST_LOCATION)).isEmpty();
    }

    @Test
    void aNewerBackupOfOneTableOnTopOfAWholeOneCountsAsBoth() throws Exception {
        host.requestBackup("users", "\"table_names\":[\"users\"]");
        host.loseTheDisk();
        host.restoreWithTool("real");
        host.restoreWithTool("users");
        host.start();
        awaitSettled();
        assertThat(host.foreign(TEST_LOCATION)).isEmpty();
    }

    @Test
    void aNodeWithAnotherSigningKeyRecordsTheRestoreOnceTheKeyIsBack() throws Exception {
        host.loseTheDisk();
        host.restoreWithTool("real");
        host.settings = builder -> builder.signingKey(new byte[16]);
        host.start();
        host.backUp("signed");
        host.settings = builder -> builder.signingKey(new byte[16]).acceptUnsigned();
        host.restart();
        awaitSettled();
        assertThat(host.foreign(TEST_LOCATION)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "damaged", "without a job"})
    void anOlderRestoreIsCanceled(String variant) throws Exception {
        String job = leaveARestoreUnfinished();
        host.restoreWithTool("real", "orders");
        if (variant.equals("damaged")) {
            Files.writeString(host.marker("orders"), "1234\n{\"format_version\":2}");
        } else if (!variant.isEmpty()) {
            for (Path file : TestFiles.list(host.state.resolve("tasks"))) {
                if (file.toString().contains(job)) {
                    Files.delete(file);
                }
            }
        }
        host.start();
        node.await(node.jobs("restore").get(0).string("id"), "canceled");
        assertThat(host.data.resolve("orders/rows")).hasContent("from the tool");
        host.restore("real", "");
        assertThat(host.data.resolve("orders/rows")).hasContent("real");
    }

    @Test
    void aMarkerThatHasKeptItsRecordCancelsNoLaterRestore() throws Exception {
        host.close();
        ToolRestore restore = host.restoreWithTool("real");
        host.start();
        awaitSettled();
        String job = leaveARestoreUnfinished();

        // As after a crash before the marker was cut, or if it cannot be written.
        Files.writeString(host.marker("orders"), restore.marker());
        Path record = host.state.resolve(".lineage.json");
        Files.writeString(
                record,
                Files.readString(record)
                        .replace(
                                "\"known\":[]",
                                "\"known\":[\"" + restore.restore().value() + "\"]"));
        host.start();
        host.eventually(() -> {
            node.wakeQueue();
            assertThat(node.job(job).string("state")).isEqualTo("completed");
        });
    }

    @Test
    void theMarkerKeepsItsRecordUntilTheStateDirectoryHasIt() throws Exception {
        String job = leaveARestoreUnfinished();
        ToolRestore restore = host.restoreWithTool("real");
        Path obstacle = host.state.resolve("..lineage.json.tmp");
        TestFiles.write(obstacle.resolve("file"), ""); // Each write fails, as on a full disk.
        host.start();
        node.await(job, "canceled");
        assertThat(host.marker("orders")).hasContent(restore.marker());

        TestFiles.remove(obstacle);
        host.eventually(() ->
                assertThat(host.marker("orders")).hasContent(restore.restore().value()));
    }

    @Test
    void dataFromAnEncryptedBackupIsNotBackedUpInClear() throws Exception {
        host.settings = builder -> builder.encryptTo(TestKey.ONLINE.recipient()).signingKey(new byte[16]);
        host.restart();
        host.backUp("secret");
        host.loseTheDisk();
        host.restoreWithTool("secret");
        host.settings = builder -> builder.signingKey(new byte[16]).writer("node-2");
        host.start();
        awaitSettled();
        host.restart();
        assertThat(host.requestBackup("clear", "\"rule\":\"default\""))
                .contains("data was restored from the encrypted backup secret at file:///mnt/bucket");

        host.settings =
                builder -> builder.signingKey(new byte[16]).writer("node-2").allowClear();
        host.restart();
        host.backUp("allowed");
        assertThat(host.state.resolve(".lineage.json")).content().contains("\"encrypted\":null");
    }

    /** The sample of format version 1. */
    @Test
    void aStoredRecordOpens() throws Exception {
        String time = node.stored("real").manifest().orElseThrow().timestamp().toString();
        host.loseTheDisk();
        TestFiles.write(host.state.resolve("tasks/.lock"), "");
        TestFiles.write(
                host.state.resolve("replacement.json"),
                "{\"format_version\":1,\"since\":\"" + node.clock.instant() + "\"}");
        TestFiles.write(host.state.resolve("tool-restores.json"), """
                {"format_version":1,"learned_at":"2026-12-27T08:00:00Z","known":["r1"],"superseded":["r0"],"encrypted":null,\
                "unsettled":[{"restore_id":"r1","backup_id":"real","backup_time":"%s","tables":["orders","users"],\
                "whole":true,"recorded":[]}]}""".formatted(time));
        host.start();
        awaitSettled();
        assertThat(host.foreign(TEST_LOCATION)).isEmpty();
    }
}
