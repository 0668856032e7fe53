package dev.outrigger.example.kv.store;

import dev.outrigger.backup.directory.StagingDirectory;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.StagedTable.StagedShard;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.example.kv.store.StoreException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ExportImportFilesMetaData;
import org.rocksdb.RocksDBException;

/**
 * Imports the staged shards of a table into the database, as column families of a new generation that is not in use yet. Verifies the
 * checksum of every block. Links the files instead of copying them.
 */
final class TableImporter {

    private final Database database;
    private final Path databaseDirectory;
    private final StagingDirectory staging;

    TableImporter(Database database, Path databaseDirectory, StagingDirectory staging) {
        this.database = database;
        this.databaseDirectory = databaseDirectory;
        this.staging = staging;
    }

    /**
     * Imports the shards. Leaves nothing behind if this fails.
     *
     * @throws StoreException if the shards do not match those of a table, or a file is damaged
     */
    Table run(StagedTable staged, long generation) throws RocksDBException, IOException {
        SlotRange slots = slots(staged);
        CatalogEntry entry = CatalogEntry.of(staged.table(), slots, generation, Optional.of(staged.restore()));
        try {
            Table table = new Table(entry, List.of());
            for (int place = 0; place < staged.shards().size(); place++) {
                StagedShard shard = staged.shards().get(place);
                table = table.with(importShard(
                        staged,
                        shard,
                        slots.shards().get(place),
                        entry.families().get(place)));
            }
            FileTree.force(databaseDirectory);
            return table;
        } catch (RocksDBException | IOException | RuntimeException e) {
            database.drop(entry.families());
            throw e;
        }
    }

    /**
     * Returns the slots of all shards together. They must be those of the routed table with the same name; under another name, those of any
     * routed table.
     */
    private static SlotRange slots(StagedTable staged) {
        List<ShardDescription> shards =
                staged.shards().stream().map(StagedShard::description).toList();
        TableName name = staged.table();
        return RoutedTable.ALL.stream()
                .filter(table -> table.name().equals(name) || !RoutedTable.isRouted(name))
                .map(RoutedTable::slots)
                .filter(slots -> haveRanges(slots.shards(), shards))
                .findFirst()
                .orElseThrow(() -> new StoreException(
                        Reason.FAILED,
                        "The backup has the shards of " + name + " as "
                                + shards.stream().map(TableImporter::text).toList() + ", but this node needs "
                                + expectation(name) + ". Restore it under the name that it had in the backup."));
    }

    private static boolean haveRanges(List<SlotRange> ranges, List<ShardDescription> shards) {
        return ranges.stream()
                .map(TableImporter::text)
                .toList()
                .equals(shards.stream().map(TableImporter::text).toList());
    }

    private static String expectation(TableName name) {
        List<String> fitting = RoutedTable.ALL.stream()
                .filter(table -> table.name().equals(name) || !RoutedTable.isRouted(name))
                .map(table -> table.slots().shards().stream()
                        .map(TableImporter::text)
                        .toList()
                        .toString())
                .toList();
        return String.join(" or ", fitting);
    }

    private static String text(SlotRange range) {
        return range.first() + "-" + range.last();
    }

    private static String text(ShardDescription shard) {
        return shard.range()
                .filter(range -> range.start().equals(Integer.toString(shard.id())))
                .map(range -> range.start() + "-" + range.end())
                .orElseGet(() -> "shard " + shard.id() + " of unknown slots");
    }

    private Shard importShard(StagedTable staged, StagedShard shard, SlotRange range, String family)
            throws RocksDBException, IOException {
        try {
            ColumnFamilyHandle taken = importShard(staged, shard, family);
            Shard verified = database.use(rocks -> new ShardVerifier(rocks).verify(range, taken));
            requireCommitIndex(shard.description(), verified);
            return verified;
        } catch (RocksDBException | IllegalStateException e) {
            throw new StoreException(
                    Reason.FAILED,
                    "shard " + range.first() + " of " + staged.table() + " is damaged: " + e.getMessage(),
                    e);
        }
    }

    private ColumnFamilyHandle importShard(StagedTable staged, StagedShard shard, String family)
            throws RocksDBException, IOException {
        forceAll(shard.directory());
        Path passage = staging.table(staged.restore(), staged.table())
                .resolve("import-" + shard.description().id());
        FileTree.delete(passage); // left by a crashed attempt
        try (TransferDatabase side = TransferDatabase.open(shard.directory())) {
            side.verify();
            Optional<ExportImportFilesMetaData> files = side.exportFamily(SnapshotTaker.SHARD_FAMILY, passage);
            try {
                return files.isPresent() ? database.importFamily(family, files.get()) : database.family(family);
            } finally {
                files.ifPresent(ExportImportFilesMetaData::close);
            }
        }
    }

    private static void requireCommitIndex(ShardDescription description, Shard shard) {
        long expected = description.appliedIndex();
        if (expected != ShardDescription.UNKNOWN && expected != shard.commitIndex()) {
            throw new IllegalStateException(
                    "its commit index is " + shard.commitIndex() + ", but the backup says " + expected);
        }
    }

    /** Forces the files to the disk before they are linked, so that a power failure cannot damage a table in the catalog. */
    private static void forceAll(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                FileTree.force(file);
            }
        }
    }
}
