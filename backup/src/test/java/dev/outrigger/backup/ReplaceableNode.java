package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** A node with the directories {@code orders} and {@code users} as tables and backups in memory, whose disk can be lost. */
final class ReplaceableNode implements AutoCloseable {

    final TestNode node;
    final Path data;
    final Path state;
    UnaryOperator<BackupsBuilder> settings = builder -> builder;
    BackupPolicy policy = BackupPolicy.at(TEST_LOCATION).keepLast(1);
    boolean wrapsTables;
    String tableThatCannotClose = "";

    private DirectoryTables tables;

    ReplaceableNode(Path directory) throws IOException {
        data = directory.resolve("tables");
        state = directory.resolve("ops");
        node = new TestNode(directory, unused -> builder());
        write("real");
    }

    BackupsBuilder builder() {
        BackupSource source = wrapsTables ? wrap(BackupSource.class) : tables;
        RestoreTarget target = wrapsTables ? wrap(RestoreTarget.class) : tables;
        return settings.apply(Backups.builder("node-1", "store", "1.0", source, target, state)
                .root("s3://bucket")
                .policy(policy)
                .clock(node.clock)
                .nanoTime(node.clock)
                .opener(location -> node.store(location.toString())));
    }

    private <T> T wrap(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            try {
                return method.invoke(tables, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    void openTables() throws IOException {
        node.clock.advance(Duration.ofSeconds(1));
        tables = DirectoryTables.builder(data, this::closeTable, table -> {}).open();
    }

    private void closeTable(TableName table) throws IOException {
        if (table.value().equals(tableThatCannotClose)) {
            throw new IOException("busy");
        }
    }

    void start() throws IOException {
        openTables();
        node.start();
    }

    void restart() throws Exception {
        close();
        start();
    }

    /** Stops the node, and leaves it with empty tables and no state directory. */
    void loseTheDisk() throws Exception {
        close();
        TestFiles.remove(state);
        TestFiles.remove(data);
        write("");
        node.clock.advance(Duration.ofHours(1));
    }

    void write(String content) throws IOException {
        TestFiles.write(data.resolve("orders/rows"), content);
        TestFiles.write(data.resolve("users/rows"), content);
    }

    /** Leaves the markers of a restore by the tool, which has its own name for the location, in some of the backup's tables. */
    ToolRestore restoreWithTool(String id, String... moved) throws Exception {
        Manifest backup = node.stored(id).manifest().orElseThrow();
        node.clock.advance(Duration.ofSeconds(1));
        ToolRestore restore = new ToolRestore(
                new RestoreId(UUID.randomUUID().toString()),
                node.clock.instant(),
                "file:///mnt/bucket",
                id,
                backup.timestamp(),
                backup.recipients().encrypt(),
                backup.completedTables().stream().map(table -> table.name()).toList());
        for (TableName table : moved.length == 0
                ? restore.tables()
                : Stream.of(moved).map(TableName::new).toList()) {
            TestFiles.write(data.resolve(table.value()).resolve("rows"), "from the tool");
            Files.writeString(marker(table.value()), restore.marker(table));
        }
        return restore;
    }

    Path marker(String table) {
        return data.resolve(table).resolve(ToolRestore.FILE);
    }

    void backUp(String id) {
        assertThat(requestBackup(id, "\"rule\":\"default\"")).startsWith("200 ");
    }

    String requestBackup(String id, String more) {
        node.clock.advance(Duration.ofSeconds(1));
        return awaitResponse(node.send(Method.POST, "/backup", backupRequest(id, more)));
    }

    String requestRestore(String id, String more) {
        return jobIdOf(node.post("/restore", backupRequest(id, "\"restore_mode\":\"overwrite\"" + more)));
    }

    void restore(String id, String more) {
        node.await(requestRestore(id, more), "completed");
    }

    /** Returns the backups that retention leaves, the newest first. */
    List<String> kept() {
        node.await(jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        return TestNode.json(node.get("/backups?location=" + TEST_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    /** Returns the backups that the node neither remembers making nor has adopted. */
    List<String> foreign(String location) {
        return TestNode.json(node.get("/backups?location=" + location)).objects("backups").stream()
                .filter(backup -> backup.optionalString("retention").orElse("").contains("does not remember making"))
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    /** Returns the numbers of the holds: {@code 1}, or {@code 1~2} after a restore. */
    List<String> holds(String location) throws IOException {
        return node.store(location).list("node-1~hold~", "", 10).stream()
                .map(hold -> hold.name().value().replace("node-1~hold~", "").replaceAll("\\b0+", ""))
                .toList();
    }

    String note() {
        return node.sidecar.statusLines.get("note").get();
    }

    /** Does what the health monitor and time do, until a condition holds. */
    void eventually(ThrowingRunnable condition) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .untilAsserted(() -> {
                    node.clock.advance(Duration.ofSeconds(2));
                    node.sidecar.checks.get("backup-state").check();
                    condition.run();
                });
    }

    @Override
    public void close() throws Exception {
        node.close();
        tables.close();
    }
}
