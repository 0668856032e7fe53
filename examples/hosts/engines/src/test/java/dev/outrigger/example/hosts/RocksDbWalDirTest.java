package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Checkpoint;
import org.rocksdb.DbPath;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/** A checkpoint of RocksDB has all files in one directory, wherever the database keeps them. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class RocksDbWalDirTest {

    /** RocksDB escapes these characters in its file of options. */
    private static final String DATA = "da ta#1:";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {DATA + "/live/wal", "elsewhere"})
    void theRecipeRefusesALogInAnotherDirectory(String walDir) throws Exception {
        try (Options options = withWalDir(walDir);
                RocksDB database = open(options);
                DirectoryTables tables =
                        Recipes.rocksDb(tables(), table -> database).open()) {
            assertThatThrownBy(() -> tables.snapshot(new TableName("live")))
                    .rootCause()
                    .hasMessageContaining("wal_dir " + directory.resolve(walDir) + " cannot be restored");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA + "/live", DATA + "/live/."})
    void theRecipeAcceptsTheDirectoryOfTheDatabase(String walDir) throws Exception {
        try (Options options = withWalDir(walDir);
                RocksDB database = open(options);
                EngineNode node = EngineNode.start(Recipes.rocksDb(tables(), table -> database), directory)) {
            assertThat(node.tryBackUp(0)).contains("\"status\":\"completed\"").doesNotContain("another directory");
        }
    }

    @Test
    void dataFilesInAnotherDirectoryFailTheBackupToo() throws Exception {
        List<DbPath> paths = List.of(new DbPath(directory.resolve("elsewhere"), Long.MAX_VALUE));
        try (Options options = new Options().setCreateIfMissing(true).setDbPaths(paths);
                RocksDB database = open(options);
                EngineNode node = EngineNode.start(Recipes.rocksDb(tables(), table -> database), directory)) {
            assertThat(node.tryBackUp(0)).contains("The application's checkpoint action has failed");
        }
    }

    @Test
    void theRemedyKeepsTheData() throws Exception {
        try (Options options = withWalDir("elsewhere");
                RocksDB database = open(options);
                FlushOptions flush = new FlushOptions()) {
            database.flush(flush);
        }
        try (Options options = new Options();
                RocksDB database =
                        RocksDB.open(options, directory.resolve(DATA + "/live").toString());
                EngineNode node = EngineNode.start(Recipes.rocksDb(tables(), table -> database), directory)) {
            assertThat(database.get(new byte[1])).isNotNull();
            node.backUp(0);
        }
    }

    @Test
    void anActionWithoutThatCheckGetsAWarning() throws Exception {
        try (Options options = withWalDir(DATA + "/live/wal");
                RocksDB database = open(options);
                Checkpoint checkpoint = Checkpoint.create(database);
                EngineNode node = EngineNode.start(
                        tables().checkpoint((table, copy) -> checkpoint.createCheckpoint(copy.toString())),
                        directory)) {
            assertThat(node.tryBackUp(0)).containsPattern("has 'wal/\\d+.log' in another directory");
        }
    }

    private DirectoryTablesBuilder tables() {
        return DirectoryTables.builder(directory.resolve(DATA), table -> {}, table -> {});
    }

    private Options withWalDir(String path) {
        return new Options()
                .setCreateIfMissing(true)
                .setWalDir(directory.resolve(path).toString());
    }

    private RocksDB open(Options options) throws Exception {
        Path live = Files.createDirectories(directory.resolve(DATA + "/live"));
        RocksDB database = RocksDB.open(options, live.toString());
        database.put(new byte[1], new byte[1]);
        return database;
    }
}
