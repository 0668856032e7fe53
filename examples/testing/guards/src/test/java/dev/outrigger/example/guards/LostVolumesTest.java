package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.tool.BackupTool;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.AgeKey;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pod loses its volume again and again. Its init container chooses among the backups, holds and records that real nodes have left. */
@Tag("slow")
@NeedsUnix("DirectoryTables")
class LostVolumesTest {

    private static final String WRITER = "shop-0";
    private static final String WITH_RULE = ",\"rule\":\"default\"";

    private Path home;
    private Path volume;
    private ReentrantLock writeLock;
    private Path location;
    private Map<String, String> variables;

    @FunctionalInterface
    private interface Life {

        void with(AdminClient node) throws Exception;
    }

    @BeforeEach
    void createPod(@TempDir Path temporary) throws IOException {
        home = temporary.toRealPath();
        location = Files.createDirectory(home.resolve("backups"));
        Files.writeString(home.resolve("signing.key"), "a signing key that is only for this test");
        Files.writeString(home.resolve("recipients.txt"), AgeKey.FIRST.recipient());
        AgeKey.FIRST.writeTo(home.resolve("identity.key"));
        variables = Map.of(
                "OUTRIGGER_BACKUP_SIGNING_KEY_FILE", home + "/signing.key",
                "OUTRIGGER_BACKUP_RECIPIENTS_FILE", home + "/recipients.txt",
                "OUTRIGGER_BACKUP_IDENTITY_FILE", home + "/identity.key",
                "OUTRIGGER_BACKUP_ROOTS", location.toUri().toString());
        loseVolume();
    }

    @Test
    void theNewestDataComesBackAfterEachLoss() throws Exception {
        assertThat(init(0)).contains("has no backups");
        write("users", "first");
        runScheduled(this::awaitScheduledBackup);

        loseVolume();
        init(0);
        run(node -> {});
        loseVolume();
        init(0);
        assertThat(file("users")).hasContent("first");
        write("users", "second");
        runScheduled(this::awaitScheduledBackup);

        loseVolume();
        init(0);
        assertThat(file("users")).hasContent("second");
        write("users", "third");
        run(node -> backUp(node, "a-request", ""));

        loseVolume();
        reverseFileTimes();
        init(0);
        assertThat(file("users")).hasContent("third");
    }

    @Test
    void backupsOfANodeThatStartedEmptyAreRefusedUntilTheRealDataIsBackedUpAgain() throws Exception {
        write("users", "real");
        run(node -> backUp(node, "real", ""));
        for (int loss = 0; loss < 2; loss++) {
            loseVolume();
            write("users", "");
            runScheduled(this::awaitScheduledBackup);
        }

        loseVolume();
        assertThat(init(10)).contains("before it was restored", "To restore real");
        init(0, "real");
        run(node -> {});

        loseVolume();
        assertThat(init(10)).contains("before it was restored", "To restore real");
        init(0, "real");
        write("users", "real and more");
        runScheduled(this::awaitScheduledBackup);

        loseVolume();
        init(0);
        assertThat(file("users")).hasContent("real and more");
    }

    @Test
    void aTableThatWasDroppedLongAgoDoesNotStopTheSecondRestore() throws Exception {
        write("users", "first");
        write("orders", "orders");
        runScheduled(this::awaitScheduledBackup);
        Files.move(file("orders").getParent(), home.resolve("dropped"));
        runScheduled(this::awaitScheduledBackup);

        loseVolume();
        init(0);
        write("users", "second");
        runScheduled(this::awaitScheduledBackup);

        loseVolume();
        init(0);
        assertThat(file("users")).hasContent("second");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreDoesNotVouchForTheBackupsAfterTheNextLoss(boolean hasDroppedTable) throws Exception {
        write("users", "real");
        if (hasDroppedTable) {
            write("orders", "orders");
            runScheduled(this::awaitScheduledBackup);
            Files.move(file("orders").getParent(), home.resolve("dropped"));
        }
        runScheduled(this::awaitScheduledBackup);
        loseVolume();
        init(0);
        run(node -> {});

        loseVolume();
        write("users", "");
        runScheduled(this::awaitScheduledBackup);

        loseVolume();
        assertThat(init(10)).contains("may be empty", "before it was restored");
    }

    @Test
    void dismissingTheNoticeMakesTheLaterBackupsCount() throws Exception {
        write("users", "old");
        run(node -> backUp(node, "old", ""));
        loseVolume();
        write("users", "a new beginning");
        run(node -> {
            backUp(node, "new", "");
            assertThat(node.send("DELETE", "/api/v1/replacement", "").statusCode())
                    .isBetween(200, 204);
        });

        loseVolume();
        init(0);

        assertThat(file("users")).hasContent("a new beginning");
    }

    @Test
    void aRequestedBackupMayLackOnlyATableThatWasDeclaredDropped() throws Exception {
        write("users", "users");
        write("orders", "orders");
        runScheduled(this::awaitScheduledBackup);
        run(node -> backUp(node, "users-only", ",\"rule\":\"default\",\"table_names\":[\"users\"]"));
        Path kept = volume;
        loseVolume();
        assertThat(init(10)).contains("was made on request, and lacks table orders", "To restore auto-");

        volume = kept;
        Files.move(file("orders").getParent(), home.resolve("dropped"));
        run(node -> assertThat(node.send("PUT", "/api/v1/dropped-tables/orders?location=" + location.toUri(), "")
                        .statusCode())
                .isBetween(200, 204));

        loseVolume();
        assertThat(init(0)).contains("users-only");
    }

    @Test
    void aRequestedBackupWithoutADroppedTableEndsTheHold() throws Exception {
        write("users", "first");
        write("orders", "orders");
        runScheduled(this::awaitScheduledBackup);
        Files.move(file("orders").getParent(), home.resolve("dropped"));
        run(node -> {
            node.send("PUT", "/api/v1/dropped-tables/orders?location=" + location.toUri(), "");
            backUp(node, "by-hand", "");
        });

        loseVolume();
        assertThat(init(0)).contains("by-hand");
        write("users", "second");
        runScheduled(this::awaitScheduledBackup);

        loseVolume();
        init(0);
        assertThat(file("users")).hasContent("second");
    }

    @Test
    void aDamagedBackupStopsEachAttemptUntilThereIsANewerOne() throws Exception {
        write("users", "first");
        run(node -> backUp(node, "good", ""));
        write("users", "second");
        run(node -> backUp(node, "bad", ""));
        Files.writeString(files("shard-0-users-bad.*").get(0), "rot");
        Path kept = volume;
        Path empty = loseVolume();
        assertThat(init(3)).contains("To restore good");

        volume = kept;
        run(node -> {
            node.send("POST", "/api/v1/backups/bad/verify", "{\"location\":\"" + location.toUri() + "\"}");
            await().until(() -> !files("bad-cluster-damaged-.*").isEmpty());
        });
        volume = empty;
        assertThat(init(3)).contains("as a node has found", "To restore good");

        volume = kept;
        run(node -> backUp(node, "again", ""));
        volume = empty;
        init(0);
        assertThat(file("users")).hasContent("second");
    }

    @Test
    void theAdviceSkipsAllBackupsThatShareACorruptPiece() throws Exception {
        run(policy().incremental(10), node -> {
            write("users", "first");
            backUp(node, "good", WITH_RULE);
            write("users", "a row\n".repeat(500_000));
            backUp(node, "b1", WITH_RULE);
            backUp(node, "b2", WITH_RULE);
        });
        Path shared = PieceLists.ofFirstShard(location, "b2").stream()
                .filter(piece -> piece.contains("~b1~"))
                .map(location::resolve)
                .findFirst()
                .orElseThrow();
        Files.write(shared, new byte[(int) Files.size(shared)]);
        loseVolume();

        assertThat(init(3)).containsPattern("b1 \\([^)]*damaged\\)").contains("To restore good");
        init(0, "good");
        assertThat(file("users")).hasContent("first");
    }

    /** To the restored pod, an original that stands still looks like one that has lost its volume. */
    @Test
    void aRestoredPodIsHealthyAndLeavesTheBackupOfAnUnknownJobAlone() throws Exception {
        BackupPolicy policy = policy().incremental(10);
        write("users", "first");
        run(policy, original -> {
            backUp(original, "b1", WITH_RULE);
            CompletableFuture<Void> unfinished;
            ReentrantLock stall = writeLock;
            stall.lock();
            try (LogCapture log = LogCapture.ofRoot()) {
                unfinished = CompletableFuture.runAsync(() -> backUp(original, "b2", WITH_RULE));
                await().until(stall::hasQueuedThreads);
                loseVolume();
                init(0);
                run(policy, restored -> {
                    await().until(() -> log.text().contains("DELETE /api/v1/backups/b2?unfinished=true"));
                    backUp(restored, "b3", WITH_RULE);
                    assertThat(restored.json("/api/v1/backups?location=" + location.toUri())
                                    .objects("backups"))
                            .extracting(backup -> backup.string("series"))
                            .hasSize(2)
                            .doesNotHaveDuplicates();
                    await().untilAsserted(
                                    () -> assertThat(restored.json("/health").string("status"))
                                            .isEqualTo("healthy"));
                });
            } finally {
                stall.unlock();
            }
            unfinished.get();
        });
        loseVolume();
        init(0, "b2");
        assertThat(file("users")).hasContent("first");
    }

    /** Each new file system has {@code lost+found}. */
    private Path loseVolume() throws IOException {
        volume = Files.createTempDirectory(home, "volume");
        writeLock = new ReentrantLock();
        Files.createDirectories(volume.resolve("data/lost+found"));
        return volume;
    }

    private Path file(String table) {
        return volume.resolve("data").resolve(table).resolve("rows");
    }

    private void write(String table, String content) throws IOException {
        Files.createDirectories(file(table).getParent());
        Files.writeString(file(table), content);
    }

    private List<Path> files(String pattern) throws IOException {
        try (Stream<Path> all = Files.list(location)) {
            return all.filter(file -> file.getFileName().toString().matches(pattern))
                    .toList();
        }
    }

    /** A copy of a location can have any times. */
    private void reverseFileTimes() throws IOException {
        for (Path file : files(".*")) {
            long millis = Files.getLastModifiedTime(file).toMillis();
            Files.setLastModifiedTime(file, FileTime.fromMillis(3_000_000_000_000L - millis));
        }
    }

    private void run(Life life) throws Exception {
        run(policy(), life);
    }

    private void runScheduled(Life life) throws Exception {
        run(policy().backupEvery(Duration.ofSeconds(1), Duration.ZERO), life);
    }

    private BackupPolicy policy() {
        return BackupPolicy.at(location.toUri().toString()).keepLast(20);
    }

    private void run(BackupPolicy policy, Life life) throws Exception {
        ReentrantLock lock = writeLock;
        try (DirectoryTables tables = DirectoryTables.builder(volume.resolve("data"), table -> {}, table -> {})
                        .writeLock(table -> lock)
                        .open();
                OpsSidecar sidecar = OpsSidecar.builder(WRITER)
                        .listen("127.0.0.1", 0)
                        .drainDelay(Duration.ZERO)
                        .auth(BearerAuth.of("test", AdminClient.TOKEN, Permission.WRITE))
                        .install(Backups.builder(WRITER, "shop", "1.0", tables, tables, volume.resolve("ops"))
                                .policy(policy)
                                .settings(Settings.fromEnvironment(variables))
                                .open())
                        .start()) {
            life.with(new AdminClient(sidecar.address().getPort()));
        }
    }

    private void awaitScheduledBackup(AdminClient node) {
        String at = location.toUri().toString();
        Set<String> before = node.backups(at).keySet();
        await().until(() -> !before.containsAll(node.backups(at).keySet()));
    }

    private void backUp(AdminClient node, String id, String moreFields) {
        String body = "{\"backup_id\":\"" + id + "\",\"location\":\"" + location.toUri() + "\"" + moreFields + "}";
        assertThat(node.send("POST", "/api/v1/backup", body).body()).contains("\"status\":\"completed\"");
    }

    /** Runs the init container with the variables of the node, and returns its output. */
    private String init(int expectedCode, String... id) throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains("logback-")) // The tool has no log.
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command =
                ChildJvm.of(BackupTool.class).classPath(classPath).command();
        command.addAll(List.of("restore", location.toString(), "--to", volume + "/data", "--writer", WRITER));
        command.addAll(List.of("--if-empty", "--if-any-backup"));
        command.addAll(List.of(id));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(variables);
        Process tool = builder.start();
        String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
        assertThat(tool.waitFor()).as(output).isEqualTo(expectedCode);
        return output;
    }
}
