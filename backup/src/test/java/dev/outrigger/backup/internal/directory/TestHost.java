package dev.outrigger.backup.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.BuilderSettings;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.StagedTable.StagedShard;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.TestFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A host that knows which tables are open, and the steps of the library around its tables. */
final class TestHost {

    static final TableName ORDERS = new TableName("orders");

    final Path root;
    final Set<TableName> open = new HashSet<>();
    int closings;
    private final List<Closeable> files = new ArrayList<>();

    TestHost(Path root) {
        this.root = root;
    }

    static DirectoryTablesBuilder withListener(
            DirectoryTablesBuilder builder, TableDirectorySwap.StepListener listener) {
        BuilderSettings.of(builder).listener = listener;
        return builder;
    }

    DirectoryTablesBuilder builder() {
        return DirectoryTables.builder(root, this::closeTable, this::openTable);
    }

    private void closeTable(TableName table) throws IOException {
        open.remove(table);
        closings++;
        for (Closeable file : files) {
            file.close();
        }
    }

    /** Opens a file until a table is closed. */
    FileChannel openFile(String file, OpenOption... options) throws IOException {
        FileChannel channel = FileChannel.open(root.resolve(file), options);
        files.add(channel);
        return channel;
    }

    /** Starts like a host does: first the library, then the tables. */
    DirectoryTables start(TableDirectorySwap.StepListener listener) throws IOException {
        open.clear();
        DirectoryTables tables = withListener(builder(), listener).open();
        tables.tables().forEach(this::openTable);
        return tables;
    }

    private void openTable(TableName table) {
        assertThat(root.resolve(table.value())).isDirectory();
        assertThat(open.add(table)).as(table + " was closed").isTrue();
    }

    /** Writes a file that was last changed long ago. */
    void write(String file, String content) throws IOException {
        TestFiles.write(root.resolve(file), content);
        Files.setLastModifiedTime(root.resolve(file), FileTime.fromMillis(1_000_000_000_000L));
    }

    /** Returns the files of a table by path, without that of the library; none if it does not exist. */
    Map<String, String> contents(TableName table) throws IOException {
        Map<String, String> files = new TreeMap<>(TestFiles.contents(root.resolve(table.value())));
        files.remove(TableDirectorySwap.ORIGIN);
        return files;
    }

    /** Returns everything that the library has left beside the tables, except for those that it has set aside. */
    List<Path> leftovers() throws IOException {
        try (var found = Files.walk(root.resolve(".outrigger"), 2)) {
            return found.filter(path -> path.getNameCount() == root.getNameCount() + 3)
                    .filter(path -> !path.toString().endsWith(".replaced"))
                    .toList();
        }
    }

    /** Reads a snapshot like a backup does. */
    static Map<String, String> read(TableSnapshot snapshot) throws Exception {
        Map<String, String> contents = new TreeMap<>();
        for (ShardFile file : snapshot.shards().get(0).files()) {
            try (InputStream in = file.opener().open()) {
                contents.put(file.path(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
            assertThat(contents.get(file.path())).hasSize((int) file.bytes());
        }
        return contents;
    }

    /** Stages a table like a restore does. */
    static StagedTable stage(
            DirectoryTables tables, String restore, TableName table, boolean replaces, Map<String, String> files)
            throws IOException {
        Path directory = tables.stage(new RestoreId(restore), table, 0);
        for (Map.Entry<String, String> file : files.entrySet()) {
            TestFiles.write(directory.resolve(file.getKey()), file.getValue());
        }
        return staged(tables, restore, table, replaces);
    }

    /** Asks again where the table is staged, as the library does before each commit. */
    static StagedTable staged(DirectoryTables tables, String restore, TableName table, boolean replaces)
            throws IOException {
        RestoreId id = new RestoreId(restore);
        return new StagedTable(
                id,
                table,
                replaces,
                TableDescription.NONE,
                List.of(new StagedShard(ShardDescription.of(0), tables.stage(id, table, 0))));
    }
}
