package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestModes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore gave the group of a table all its files, and made none executable. */
@EnabledOnOs(OS.LINUX)
class RestoredModesTest {

    private static final String RULE = ",\"rule\":\"default\"";

    @TempDir
    Path home;

    private Path table;

    @BeforeEach
    void nameTheTable() throws IOException {
        assumeTrue(TestModes.umaskAllowsGroup(home));
        table = home.resolve("lib/data");
    }

    private DirectoryNode start(boolean isOneTable, UnaryOperator<BackupsBuilder> settings) throws IOException {
        return new DirectoryNode(
                home,
                isOneTable
                        ? DirectoryTables.oneTable(table, name -> {}, name -> {})
                        : DirectoryTables.builder(home.resolve("lib"), name -> {}, name -> {}),
                settings);
    }

    private BackupsBuilder incremental(BackupsBuilder builder) {
        return builder.policy(
                BackupPolicy.at("file://" + home.resolve("backups")).incremental(5));
    }

    @ParameterizedTest
    @CsvSource({"true, whole", "false, incremental", "true, encrypted"})
    void privateFilesStayPrivateAndScriptsExecutable(boolean isOneTable, String kind) throws Exception {
        TestModes.write(table, "755 /", "700 empty/", "600 jmx", "700 keys/", "400 keys/a", "644 rows", "6755 run");
        UnaryOperator<BackupsBuilder> settings = switch (kind) {
            case "incremental" -> this::incremental;
            case "encrypted" ->
                builder -> TestKey.ONLINE
                        .withPrivateKey()
                        .apply(TestKey.encryptingTo(TestKey.ONLINE).apply(builder));
            default -> builder -> builder;
        };
        try (DirectoryNode node = start(isOneTable, settings)) {
            node.backUp("b1", kind.equals("incremental") ? RULE : "");
            FileTree.clear(table); // Only the backup knows the modes.

            node.restore("b1");
            assertThat(TestModes.read(table))
                    .containsExactly(
                            "750 /", "700 empty/", "600 jmx", "700 keys/", "400 keys/a", "640 rows", "750 run");

            FileTree.delete(table);
            node.restore("b1");
            assertThat(TestModes.read(table))
                    .containsExactly(
                            "700 /", "700 empty/", "600 jmx", "700 keys/", "400 keys/a", "600 rows", "700 run");
        }
    }

    @Test
    void theGroupGetsOnlyWhatItHasInTheBackupAndInTheReplacedTable() throws Exception {
        TestModes.write(table, "700 /", "644 closed-since", "600 opened-since", "555 sealed/", "444 sealed/a");
        try (DirectoryNode node = start(true, builder -> builder)) {
            node.backUp("b1", "");
            TestModes.write(table, "2775 /", "600 closed-since", "664 opened-since");

            node.restore("b1");

            assertThat(TestModes.read(table))
                    .containsExactly("2700 /", "600 closed-since", "600 opened-since", "2750 sealed/", "440 sealed/a");
        }
    }

    @Test
    void nobodyElseCanReachTheFilesThatWaitForTheirModes() throws Exception {
        TestModes.write(home.resolve("lib"), "2775 /", "2775 data/", "600 data/jmx");
        try (DirectoryTables tables =
                DirectoryTables.oneTable(table, name -> {}, name -> {}).open()) {
            Path staged = tables.stage(new RestoreId("r1"), new TableName("data"), 0);

            assertThat(TestModes.of(staged.resolveSibling(""))).isEqualTo("2700");
        }
    }

    @Test
    void aChangeOfModeWritesNoDataAgain() throws Exception {
        TestModes.write(table, "755 /", "644 rows");
        byte[] rows = new byte[1_200_000];
        new Random(1).nextBytes(rows);
        Files.write(table.resolve("rows"), rows);
        try (DirectoryNode node = start(true, this::incremental)) {
            node.backUp("b1", RULE);
            Files.setAttribute(table.resolve("rows"), "unix:mode", 0600);

            JsonObject second = node.backUp("b2", RULE);

            assertThat(second.longValue("added_bytes")).isLessThan(10_000);
            FileTree.clear(table);
            node.restore("b2");
            assertThat(TestModes.of(table.resolve("rows"))).isEqualTo("600");
        }
    }
}
