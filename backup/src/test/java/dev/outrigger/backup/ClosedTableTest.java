package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The host cannot open a table that a backup or a restore has closed. */
@Tag("integration")
@NeedsUnix("DirectoryTables")
class ClosedTableTest {

    private final Set<String> unopenable = ConcurrentHashMap.newKeySet();
    private final Map<String, String> open = new ConcurrentHashMap<>();
    private final List<String> retried = new CopyOnWriteArrayList<>();
    private final AtomicInteger closings = new AtomicInteger();
    private final CountDownLatch hang = new CountDownLatch(1);
    private final TestSidecar sidecar = new TestSidecar();

    @TempDir
    Path directory;

    private DirectoryTables tables;
    private Backups backups;
    private volatile DirectoryTables.TableAction inRetry = table -> {};

    @BeforeEach
    void writeOneTable() throws IOException {
        write("orders", "one");
    }

    @AfterEach
    void stop() throws IOException {
        hang.countDown();
        backups.close();
        tables.close();
        assertThat(threads("outrigger-reopen")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNodeIsNotReadyUntilItsOnlyTableOpens(boolean isWrapped) throws Exception {
        tables = settings().open();
        start(isWrapped ? wrapped(BackupSource.class) : tables, isWrapped ? wrapped(RestoreTarget.class) : tables);
        unopenable.add("one");
        String cause = "A backup has closed table orders";

        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            assertThat(backUp("b1")).contains(cause).doesNotContain("port in use");
            assertThat(log.events())
                    .anyMatch(event -> event.getFormattedMessage().contains(cause));
        }
        assertThat(isReady()).isFalse();
        assertThat(check().message().orElseThrow()).contains(cause);
        await().until(() -> !retried.isEmpty());
        unopenable.clear();

        await().until(this::isReady);
        assertThat(open).containsEntry("orders", "one");
        assertThat(check()).isEqualTo(HealthResult.healthy());
    }

    @Test
    void jobsSayThatTheTableIsClosedIfTheHostThrowsAnError() throws Exception {
        start(DirectoryTables.builder(directory.resolve("data"), this::closeTable, table -> {
            if (!unopenable.isEmpty()) {
                throw new UnsatisfiedLinkError("no engine");
            }
        }));
        backUp("b1");
        unopenable.add("one");

        assertThat(backUp("b2") + awaitEnd(restore()).string("last_error"))
                .contains("A backup has closed table orders", "A restore has closed table orders");
    }

    @Test
    void aNodeWithAnotherTableStaysReady() throws Exception {
        write("users", "other");
        closeByBackup();

        assertThat(isReady()).isTrue();
        assertThat(check().status()).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    void onlyTheOldTableOfAFailedRestoreIsTriedAgainAndUnderItsLock() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        inRetry = table -> assertThat(lock.isHeldByCurrentThread()).isTrue();
        start(settings().writeLock(table -> lock));
        backUp("b1");
        write("orders", "two");
        unopenable.addAll(List.of("one", "two"));

        assertThat(awaitEnd(restore()).string("last_error")).contains("A restore has closed table orders");
        assertThat(isReady()).isFalse();
        assertThat(backUp("b2")).contains("A restore has closed table orders");
        unopenable.clear();

        await().until(this::isReady);
        assertThat(retried).containsOnly("two");
    }

    @Test
    void aNewTableThatDoesNotOpenIsNotTriedAgain() throws Exception {
        start(settings());
        backUp("b1");
        TestFiles.remove(directory.resolve("data/orders"));
        unopenable.add("one");

        assertThat(awaitEnd(restore()).string("state")).isEqualTo("failed");
        assertThat(check()).isEqualTo(HealthResult.healthy());
    }

    @Test
    void noJobCallsTheHostBesideATryAndARestoreEndsTheTries() throws Exception {
        inRetry = table -> hang.await();
        closeByBackup();
        await().until(() -> !retried.isEmpty());
        closings.set(0);

        assertThat(backUp("b3")).contains("A backup has closed table orders");
        String accepted = restore();
        await().until(() -> threads("outrigger-task").anyMatch(thread -> waitsIn(thread, "commit")));
        assertThat(closings).hasValue(0);
        assertThat(tables.tables()).hasSize(1);
        hang.countDown();

        assertThat(awaitEnd(accepted).string("state")).isEqualTo("completed");
        assertThat(isReady()).isTrue();
        awaitNoTries();
        assertThat(retried).containsExactly("two");
        assertThat(open).containsEntry("orders", "one");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupBehindATryThatHangsWithTheLockKeepsNoRestoreFromBeingAccepted(boolean isShared) throws Exception {
        Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();
        inRetry = table -> hang.await();
        start(settings()
                .writeLock(table -> locks.computeIfAbsent(isShared ? "" : table.value(), any -> new ReentrantLock())));
        backUp("b1");
        write("users", "other");
        unopenable.add("one");
        awaitEnd(restore());
        await().until(() -> !retried.isEmpty());

        CompletableFuture<String> backup = CompletableFuture.supplyAsync(() -> backUp("b2"));
        await().until(() -> backup.isDone() || threads("outrigger-").anyMatch(thread -> waitsIn(thread, "snapshots?")));

        assertThat(locks.values()).noneMatch(ReentrantLock::hasQueuedThreads);
        if (!isShared) {
            assertThat(backup.get()).contains("partial", "A restore has closed table orders");
        }
        String accepted = restore();
        unopenable.clear();
        hang.countDown();
        assertThat(awaitEnd(accepted).string("state")).isEqualTo("completed");
    }

    @Test
    void aTryThatHangsDelaysNoOtherTable() throws Exception {
        write("users", "two");
        inRetry = table -> {
            if (table.value().equals("orders")) {
                hang.await();
            }
        };
        closeByBackup();
        assertThat(isReady()).isFalse();
        unopenable.clear();

        await().until(this::isReady);
        assertThat(open).containsOnlyKeys("users");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backups", "tables", "dropped", "deleted"})
    void theTriesEnd(String end) throws Exception {
        closeByBackup();
        switch (end) {
            case "backups" -> backups.close();
            case "tables" -> tables.close();
            case "dropped" -> backups.tableDropped(new TableName("orders"));
            default -> TestFiles.remove(directory.resolve("data/orders"));
        }

        awaitNoTries();
        assertThat(isReady()).isEqualTo(end.matches("dropped|deleted"));
    }

    /** Leaves the good backup b1. */
    private void closeByBackup() throws IOException {
        start(settings());
        backUp("b1");
        write("orders", "two");
        unopenable.add("two");
        assertThat(backUp("b2")).contains("A backup has closed table orders");
    }

    private DirectoryTablesBuilder settings() {
        return DirectoryTables.builder(directory.resolve("data"), this::closeTable, this::openTable);
    }

    private void closeTable(TableName table) {
        closings.incrementAndGet();
        open.remove(table.value());
    }

    private void openTable(TableName table) throws Exception {
        String content = Files.readString(directory.resolve("data/" + table + "/rows"));
        if (Thread.currentThread().getName().startsWith("outrigger-reopen")) {
            retried.add(content);
            inRetry.run(table);
        }
        if (unopenable.contains(content)) {
            throw new IOException("port in use");
        }
        open.put(table.value(), content);
    }

    private void write(String table, String content) throws IOException {
        TestFiles.write(directory.resolve("data/" + table + "/rows"), content);
    }

    private void start(DirectoryTablesBuilder settings) throws IOException {
        tables = settings.open();
        start(tables, tables);
    }

    private void start(BackupSource source, RestoreTarget target) throws IOException {
        backups = Backups.builder("node-1", "store", "1.0", source, target, directory.resolve("ops"))
                .root("file://" + Files.createDirectory(directory.resolve("backups")))
                .open();
        backups.install(sidecar);
        sidecar.start();
    }

    private <T> T wrapped(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> {
                    try {
                        return method.invoke(tables, values);
                    } catch (ReflectiveOperationException e) {
                        throw e.getCause();
                    }
                }));
    }

    private boolean isReady() {
        return sidecar.gates.stream().allMatch(ReadinessGate::isOpen);
    }

    private HealthResult check() throws Exception {
        return sidecar.checks.get("backup-tables").check();
    }

    private String backUp(String id) {
        return post("/backup", id, "");
    }

    private String restore() {
        return post("/restore", "b1", ",\"restore_mode\":\"overwrite\"");
    }

    private String post(String path, String id, String more) {
        return send(
                Method.POST,
                path,
                "{\"backup_id\":\"" + id + "\",\"location\":\"file://" + directory + "/backups\"" + more + "}");
    }

    private String send(Method method, String path, String body) {
        return TestNode.awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1" + path, body)));
    }

    private JsonObject awaitEnd(String accepted) {
        return await().until(
                        () -> TestNode.json(send(Method.GET, "/jobs/" + TestNode.jobIdOf(accepted), "")),
                        job -> job.string("state").matches("completed|failed"));
    }

    private static void awaitNoTries() {
        await().until(() -> threads("outrigger-reopen").findAny().isEmpty());
    }

    private static Stream<Thread> threads(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(prefix));
    }

    private static boolean waitsIn(Thread thread, String method) {
        return Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().matches(method))
                && thread.getState() == Thread.State.WAITING;
    }
}
