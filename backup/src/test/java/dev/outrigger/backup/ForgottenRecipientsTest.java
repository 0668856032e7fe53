package dev.outrigger.backup;

import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has made the encrypted backup {@code b1} starts again without recipients. */
class ForgottenRecipientsTest {

    private static final String MANIFEST =
            new BackupNames(new BackupId("b1")).manifest().value();
    private static final String NEWEST = "the newest backup of this node or cluster, b1, is encrypted";
    private static final String NOTED = "may replace the one that made the encrypted backup b1 at " + TEST_LOCATION;
    private static final String ELSEWHERE = "{\"backup_id\":\"b2\",\"location\":\"s3://bucket/other\"}";

    @TempDir
    Path directory;

    private TestNode node;

    /** Has all keys but the recipients. */
    static BackupsBuilder forgetful(BackupsBuilder builder) {
        return builder.signingKey("the signing key of tests".getBytes(UTF_8)).decryptWith(ONLINE::file);
    }

    private static BackupsBuilder successor(BackupsBuilder builder) {
        return forgetful(builder).writer("successor").root(TEST_LOCATION);
    }

    @BeforeEach
    void makeAnEncryptedBackup() throws IOException {
        node = new TestNode(directory, ONLINE.withPrivateKey()).start();
        assertThat(node.backUp("b1")).startsWith("200 ");
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @Test
    void aRequestIsRefusedWithCauseAndRemedy() throws Exception {
        restart(ForgottenRecipientsTest::forgetful);

        assertThat(node.backUp("b2"))
                .isEqualTo(TestNode.problem(
                        409,
                        "The backup is refused, because this node has no public keys (recipients) to encrypt it, although "
                                + NEWEST + ". Start this node with its backup-recipients-file"
                                + " (or the application's code: encryptTo). Only if everybody who can read the location may read the data, set"
                                + " backup-allow-clear (or the application's code: allowClear)."));
        assertThat(node.stored("b2").names()).noneMatch(name -> name.contains("-b2") || name.startsWith("b2"));
    }

    @Test
    void aScheduledBackupOfANodeWithoutAnyKeyFailsACheck() throws Exception {
        restart(builder ->
                builder.policy(BackupPolicy.at(TEST_LOCATION).backupEvery(Duration.ofHours(1), Duration.ZERO)));
        node.advance(Duration.ofHours(1));

        await().until(() -> node.jobs("backup").stream()
                        .filter(ForgottenRecipientsTest::hasEnded)
                        .count()
                > 1);

        assertThat(node.sidecar.checks.get("backup-latest").check().toString())
                .contains("UNHEALTHY", NEWEST, "backup-allow-clear");
    }

    @Test
    void theSettingIsNeededForOneBackupOnly() throws Exception {
        restart(builder -> builder.allowClear().settings(Settings.of(Map.of("backup-allow-clear", "false"))));
        assertRefused(node.backUp("b2"), NEWEST);

        restart(builder -> builder.settings(Settings.of(Map.of("backup-allow-clear", "true"))));
        assertThat(node.backUp("b2")).startsWith("200 ");

        restart(builder -> builder);
        assertThat(node.backUp("b3")).startsWith("200 ");
    }

    @Test
    void aDeletedBackupIsNotTheNewest() throws Exception {
        restart(builder -> forgetful(builder).allowClear());
        assertThat(node.backUp("b2")).startsWith("200 ");
        node.await(jobIdOf(node.delete("/backups/b2?location=" + TEST_LOCATION)), "completed");
        restart(ForgottenRecipientsTest::forgetful);

        assertRefused(node.backUp("b3"), NEWEST);
    }

    @Test
    void aFirstBackupThatWasBegunWithRecipientsDoesNotContinueInClear() throws Exception {
        MemoryStore store = node.store("s3://bucket/other");
        store.setHook(StoreHooks.failing(Operation.COMMIT, "users-b2.tar.zst.age"));
        String job = waitingBackup(ELSEWHERE);
        restart(ForgottenRecipientsTest::forgetful);

        assertThat(errorAtTheEnd(job)).contains("this backup was begun with encryption");
        assertThat(store.list("shard", "", 10)).isEmpty();
    }

    @Test
    void aCorruptManifestRefusesNothing() throws Exception {
        node.store().replace(new ObjectName(MANIFEST), "{".getBytes(UTF_8));
        restart(ForgottenRecipientsTest::forgetful);

        assertThat(node.backUp("b2")).startsWith("200 ");
    }

    @Test
    void aManifestThatTheStoreNeverReturnsRefusesNothing() throws Exception {
        node.store()
                .setHook(StoreHooks.unreadable(
                        MANIFEST, new StoreFaultException(new Diagnosis("bad sector", ""), "disk", null)));
        restart(ForgottenRecipientsTest::forgetful);
        assertThat(node.backUp("b2")).startsWith("200 ");

        loseTheStateDirectory();
        assertThat(errorAtTheEnd(jobIdOf(node.post("/backup?wait=0", backupRequest("b3")))))
                .isEmpty();
    }

    @Test
    void anOutageLetsNoBackupThrough() throws Exception {
        restart(ForgottenRecipientsTest::forgetful);
        node.store().setHook(StoreHooks.failing(Operation.READ, MANIFEST));
        String job = waitingBackup(backupRequest("b2"));
        node.store().setHook(StoreHooks.NONE);

        assertThat(errorAtTheEnd(job)).contains(NEWEST);
    }

    @Test
    void aNewWriterIsRefusedBeforeItsFirstSearchAndUntilItsNoteIsDismissed() throws Exception {
        loseTheStateDirectory();

        assertRefused(backUpElsewhere(), NOTED);
        assertRefused(node.backUp("b2"), NOTED);

        assertThat(node.delete("/replacement")).startsWith("20");
        assertThat(node.backUp("b2")).startsWith("200 ");
    }

    @Test
    void aNewWriterIsRefusedAfterTheRestoreHasEndedItsNote() throws Exception {
        loseTheStateDirectory();
        node.await(jobIdOf(node.post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\""))), "completed");
        restart(ForgottenRecipientsTest::successor);

        assertRefused(node.backUp("b2"), "data was restored from the encrypted backup b1");
        assertRefused(backUpElsewhere(), "data was restored from the encrypted backup b1");

        node.store().setHook(StoreHooks.failingAlways());
        assertThat(backUpElsewhere()).startsWith("200 ");
    }

    private void restart(UnaryOperator<BackupsBuilder> settings) throws Exception {
        node.close();
        node.install(new TestSidecar(), settings).sidecar.start();
    }

    private void loseTheStateDirectory() throws Exception {
        node.close();
        TestFiles.remove(directory.resolve("ops"));
        node.clock.advance(Duration.ofHours(1));
        restart(ForgottenRecipientsTest::successor);
    }

    private String backUpElsewhere() {
        return TestNode.awaitResponse(node.send(Method.POST, "/backup", ELSEWHERE));
    }

    private String waitingBackup(String request) {
        String job = jobIdOf(node.post("/backup?wait=0", request));
        await().until(() -> hasEnded(node.job(job))
                || node.job(job).optionalString("last_error").isPresent());
        return job;
    }

    private String errorAtTheEnd(String job) {
        await().until(() -> {
            node.advance(Duration.ofHours(1));
            return hasEnded(node.job(job));
        });
        return node.job(job).optionalString("last_error").orElse("");
    }

    private static boolean hasEnded(JsonObject job) {
        return job.string("state").matches("completed|failed");
    }

    private static void assertRefused(String response, String cause) {
        assertThat(response).startsWith("409 ").contains(cause, "backup-allow-clear");
    }
}
