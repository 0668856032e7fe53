package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.http.Method;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jobs of a node whose engine writes checkpoints. */
@NeedsUnix("DirectoryTables")
class CheckpointJobTest {

    private final TestSidecar sidecar = new TestSidecar();
    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicInteger closings = new AtomicInteger();

    @TempDir
    Path directory;

    private DirectoryTables tables;
    private Backups backups;

    @AfterEach
    void stop() throws IOException {
        released.countDown();
        backups.close();
        tables.close();
    }

    @Test
    void anActionThatThrowsCostsOnlyItsTable() throws Exception {
        start(table -> {
            throw new OutOfMemoryError("secret");
        });

        assertThat(post("/backup", ""))
                .contains("partial", "The application's checkpoint action has failed")
                .doesNotContain("secret");
        assertThat(closings).hasValue(0);
        awaitState(post("/restore", ",\"restore_mode\":\"overwrite\",\"table_names\":[\"users\"]"), "completed");
        assertThat(directory.resolve("data/users/rows")).hasContent("copied");
    }

    @Test
    void aCanceledBackupDoesNotWaitForTheAction() throws Exception {
        String accepted = startHangingBackup();

        send(Method.POST, "/jobs/" + TestNode.jobIdOf(accepted) + "/cancel", "");
        awaitState(accepted, "canceled");
    }

    @Test
    void aNodeThatClosesTakesTheCopyAwayAndGivesTheActionTimeToReturn() throws Exception {
        startHangingBackup();
        Thread closing = new Thread(backups::close);
        closing.start();

        await().ignoreExceptions()
                .until(() -> TestFiles.contents(directory.resolve("data/.outrigger/temporary")).values().stream()
                        .noneMatch("copied"::equals));
        assertThat(closing.isAlive()).isTrue();
        released.countDown();
        closing.join();
        assertThat(directory.resolve("data/.outrigger/temporary")).isEmptyDirectory();
    }

    private String startHangingBackup() throws Exception {
        start(table -> {
            entered.countDown();
            released.await();
        });
        String accepted = post("/backup?wait=0", "");
        await().until(() -> entered.getCount() == 0);
        return accepted;
    }

    private void start(DirectoryTables.TableAction inOrders) throws IOException {
        TestFiles.write(directory.resolve("data/orders/rows"), "live");
        TestFiles.write(directory.resolve("data/users/rows"), "live");
        tables = DirectoryTables.builder(directory.resolve("data"), table -> closings.incrementAndGet(), table -> {})
                .checkpoint((table, copy) -> {
                    TestFiles.write(copy.resolve("rows"), "copied");
                    if (table.value().equals("orders")) {
                        inOrders.run(table);
                    }
                })
                .open();
        backups = Backups.builder("node-1", "store", "1.0", tables, tables, directory.resolve("ops"))
                .root("file://" + Files.createDirectory(directory.resolve("backups")))
                .open();
        backups.install(sidecar);
        sidecar.start();
    }

    private String post(String path, String more) {
        return send(
                Method.POST,
                path,
                "{\"backup_id\":\"b1\",\"location\":\"file://" + directory + "/backups\"" + more + "}");
    }

    private String send(Method method, String path, String body) {
        return TestNode.awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1" + path, body)));
    }

    private void awaitState(String accepted, String state) {
        await().untilAsserted(() -> assertThat(send(Method.GET, "/jobs/" + TestNode.jobIdOf(accepted), ""))
                .contains("\"state\":\"" + state + "\""));
    }
}
