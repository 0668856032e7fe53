package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.json.JsonObject;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.Registrar.ShutdownHook;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A whole node whose job has the only table closed, for long or while the node stops. */
@NeedsUnix("DirectoryTables")
final class JobAtAStopTest {

    private static final String RESTORE = "{\"backup_id\":\"b1\",\"restore_mode\":\"overwrite\"}";

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger", Level.WARN);

    private final List<String> events = new CopyOnWriteArrayList<>();
    private volatile CountDownLatch mayClose = new CountDownLatch(0);

    @TempDir
    private Path directory;

    private DirectoryTables tables;
    private Backups backups;
    private OpsSidecar sidecar;
    private AdminClient admin;

    @AfterEach
    void stop() throws IOException {
        mayClose.countDown();
        sidecar.close();
        tables.close();
    }

    @Test
    void aRunningBackupOpensItsTableBeforeAHookThatWasRegisteredAfterTheBackups() throws Exception {
        start(() -> {
            events.add("hook");
            sidecar.runChecks();
            events.add(admin.json("/health").string("status"));
        });
        beginJob("/api/v1/backup?wait=0", "{}");

        CompletableFuture<Void> closing = CompletableFuture.runAsync(sidecar::close);
        await().until(() -> admin.get("/ready").body().contains("draining"));
        mayClose.countDown();
        closing.get();

        assertThat(events).containsExactly("close", "open", "hook", "healthy");
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void theHooksAlsoWaitIfAnotherThreadIsClosingTheBackups() throws Exception {
        start(() -> events.add("hook"));
        beginJob("/api/v1/backup?wait=0", "{}");
        Thread first = new Thread(backups::close);
        first.start();
        await().until(() -> first.getState() == Thread.State.TIMED_WAITING);

        Thread second = new Thread(sidecar::close);
        second.start();
        await().until(() -> second.getState() == Thread.State.BLOCKED || events.contains("hook"));
        mayClose.countDown();
        first.join();
        second.join();

        assertThat(events).containsExactly("close", "open", "hook");
    }

    @Test
    @Tag("integration")
    void aRestoreThatOutlastsTheStopOpensNothingAndContinuesAtTheNextStart() throws Exception {
        start(() -> events.add("hook"));
        admin.send("POST", "/api/v1/backup", "{\"backup_id\":\"b1\"}");
        Files.writeString(directory.resolve("data/file"), "two");
        events.clear();
        String job = beginJob("/api/v1/restore", RESTORE);

        sidecar.close();
        mayClose.countDown();
        await().until(() -> log.text().contains("Table data stays closed"));
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("outrigger-task")));
        assertThat(events).containsExactly("close", "hook");
        tables.close();

        start(() -> {});
        assertThat(admin.awaitEnd(job).string("state")).isEqualTo("completed");
        assertThat(directory.resolve("data/file")).hasContent("one");
    }

    @Test
    @Tag("integration")
    void aBackupThatKeepsTheOnlyTableClosedTakesTheNodeOutOfTraffic() throws Exception {
        start(() -> {});
        String job = beginJob("/api/v1/backup?wait=0", "{}");

        await().until(() -> admin.get("/health/quick").statusCode() == 503);
        assertThat(admin.get("/ready").body()).contains("\"reasons\":[\"check:engine\",\"pause:" + job + "\"]");
        JsonObject engine = admin.json("/livez").object("checks").object("engine");
        assertThat(engine.string("paused_by")).isEqualTo("backup job " + job);
        assertThat(admin.json("/api/v1/status").string("message"))
                .isEqualTo("The engine is closed; the host's checks, shards and metrics show their last values,"
                        + " since backup job " + job + " has closed the engine");

        mayClose.countDown();
        await().until(() -> admin.get("/health/quick").statusCode() == 200);
    }

    /** Returns the id of a job that is within the close action. */
    private String beginJob(String path, String body) {
        mayClose = new CountDownLatch(1);
        String job = AdminClient.successful(admin.send("POST", path, body)).string("job_id");
        await().until(() -> events.contains("close"));
        return job;
    }

    private void start(ShutdownHook hook) throws IOException {
        Path data = directory.resolve("data");
        if (Files.notExists(data)) {
            TestFiles.write(data.resolve("file"), "one");
        }
        DirectoryTables.TableAction close = table -> {
            events.add("close");
            mayClose.await();
        };
        tables = DirectoryTables.oneTable(data, close, table -> events.add("open"))
                .open();
        backups = Backups.builder("n1", "store", "1.0", tables, tables, directory.resolve("ops"))
                .root("file://" + Files.createDirectories(directory.resolve("backups")))
                .open();
        OpsSidecarBuilder builder = OpsSidecar.builder("n1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .check("engine", CheckOptions.liveness(), HealthResult::healthy);
        sidecar = builder.install(backups).whenDrained(hook).start();
        admin = new AdminClient(sidecar.address().getPort());
        await().until(() -> admin.json("/api/v1/status").string("health").equals("healthy"));
    }
}
