package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that implements the SPI itself shares its process with {@link DirectoryTables} that it does not use. */
@NeedsUnix("DirectoryTables")
class TablesOfOtherNodesTest {

    private static final TableName TABLE = new TableName("data");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    Path directory;

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTableThatCannotBeReplacedDegradesNoOtherNode(boolean hadNode) throws Exception {
        DirectoryTables tables =
                open(DirectoryTables.oneTable(directory.resolve("lib/engine"), table -> {}, table -> {}));
        if (hadNode) {
            start(tables, "owner").backups().close();
        }
        TestFiles.remove(directory.resolve("lib"));

        assertThat(startOther().check()).isEqualTo(HealthResult.healthy());
    }

    @Test
    void aClosedTableLeavesAnotherNodeReady() throws Exception {
        DirectoryTables tables = tablesThatDoNotOpen();
        Node other = startOther();
        Node owner = start(tables, "owner");

        assertThatThrownBy(() -> tables.snapshot(TABLE)).hasMessageContaining("has closed table data");

        assertThat(other.check()).isEqualTo(HealthResult.healthy());
        assertThat(other.isReady()).isTrue();
        assertThat(owner.isReady()).isFalse();
    }

    @Test
    void aTableStaysClosedWhenAnotherNodeDropsOneOfItsName() throws Exception {
        DirectoryTables tables = tablesThatDoNotOpen();
        Node other = startOther();
        Node owner = start(tables, "owner");
        assertThatThrownBy(() -> tables.snapshot(TABLE)).hasMessageContaining("has closed table data");

        other.backups().tableDropped(TABLE);

        assertThat(owner.isReady()).isFalse();
    }

    @Test
    void aStateDirectoryWithinATableFailsEachStartWithItAndNoOther() throws Exception {
        DirectoryTables tables = open(DirectoryTables.builder(directory.resolve("lib"), table -> {}, table -> {})
                .tables(name -> true));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> start(tables, "lib/ops"))
                    .withMessageContaining("tables: accepts 'ops'");
        }

        assertThat(startOther().isReady()).isTrue();
    }

    private DirectoryTables tablesThatDoNotOpen() throws IOException {
        TestFiles.write(directory.resolve("engine/rows"), "one");
        return open(DirectoryTables.oneTable(directory.resolve("engine"), table -> {}, table -> {
            throw new IOException("port in use");
        }));
    }

    private DirectoryTables open(DirectoryTablesBuilder settings) throws IOException {
        DirectoryTables tables = settings.open();
        opened.push(tables);
        return tables;
    }

    private Node startOther() throws IOException {
        return start(new TestTables(directory.resolve("other")), "other-state");
    }

    private <T extends BackupSource & RestoreTarget> Node start(T tables, String state) throws IOException {
        Backups backups = Backups.builder("node-1", "store", "1.0", tables, tables, directory.resolve(state))
                .root("file://" + Files.createDirectories(directory.resolve("backups")))
                .open();
        opened.push(backups);
        TestSidecar sidecar = new TestSidecar();
        backups.install(sidecar);
        sidecar.start();
        return new Node(backups, sidecar);
    }

    private record Node(Backups backups, TestSidecar sidecar) {

        HealthResult check() throws Exception {
            return sidecar.checks.get("backup-tables").check();
        }

        boolean isReady() {
            return sidecar.gates.stream().allMatch(ReadinessGate::isOpen);
        }
    }
}
