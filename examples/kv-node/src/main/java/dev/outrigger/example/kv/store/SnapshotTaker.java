package dev.outrigger.example.kv.store;

import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.example.kv.store.StoreException.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.rocksdb.ExportImportFilesMetaData;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots of tables. {@linkplain DatabaseFileSnapshot Records the files} of the database while the writers of the table are
 * blocked. Then, while they continue, creates a small database for each shard from links. Only the end of the log is copied.
 *
 * <p>{@linkplain TableFileVerifier Verifies the new table files} before it returns a snapshot. Of the others, it reads only the metadata.
 */
final class SnapshotTaker {

    /** The name of the column family of a shard in the database of its archive. */
    static final String SHARD_FAMILY = "shard";

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

    private final DataDirectory directory;
    private final StoreComponents components;
    private final TableRegistry tables;

    SnapshotTaker(DataDirectory directory, StoreComponents components, TableRegistry tables) {
        this.directory = directory;
        this.components = components;
        this.tables = tables;
    }

    /** Takes the snapshots of several tables at the same moment. Leaves out tables that do not exist. */
    Map<TableName, TableSnapshot> take(List<TableName> names) throws RocksDBException, IOException {
        List<TableName> existing =
                names.stream().filter(name -> tables.current().exists(name)).toList();
        if (existing.isEmpty()) {
            return Map.of();
        }
        Path whole = directory.createSnapshotDirectory();
        List<Path> places = new ArrayList<>();
        try {
            Map<TableName, TableSnapshot> snapshots = new HashMap<>();
            components.database().flush(); // leaves little in the log to copy
            CapturedTables moment = captureFiles(existing, whole);
            try (TransferDatabase side = TransferDatabase.open(whole)) {
                for (CapturedTable table : moment.tables) {
                    Path place = directory.createSnapshotDirectory();
                    places.add(place);
                    List<ShardDescription> shards = new ArrayList<>();
                    for (CapturedShard part : table.shards) {
                        shards.add(part.description().withFingerprint(extract(side, part, place)));
                    }
                    snapshots.put(table.name, new StoredSnapshot(place, table.slots, shards));
                }
            }
            return snapshots;
        } catch (RocksDBException | IOException | RuntimeException e) {
            for (Path place : places) {
                FileTree.delete(place);
            }
            throw e;
        } finally {
            FileTree.delete(whole);
        }
    }

    private CapturedTables captureFiles(List<TableName> names, Path whole) throws RocksDBException, IOException {
        components.database().use(rocks -> {
            rocks.disableFileDeletions();
            return true;
        });
        try {
            CapturedTables moment = capture(names);
            moment.files.copyInto(whole);
            return moment;
        } finally {
            components.database().use(rocks -> {
                rocks.enableFileDeletions();
                return true;
            });
        }
    }

    /** Records the files while the locks are held, which block writers and swaps of the tables. */
    private CapturedTables capture(List<TableName> names) throws RocksDBException {
        Map<TableName, SlotRange> slots = new HashMap<>();
        SortedSet<Integer> places = new TreeSet<>();
        for (TableName name : names) {
            SlotRange range = tables.current().require(name).entry().slots();
            slots.put(name, range);
            places.addAll(ShardLocks.indexesIn(range));
        }
        components.locks().lock(places);
        long began = System.nanoTime();
        try {
            List<CapturedTable> captured = new ArrayList<>();
            for (TableName name : names) {
                Table table = tables.current().require(name);
                if (!table.entry().slots().equals(slots.get(name))) {
                    throw new StoreException(Reason.FAILED, "table " + name + " was replaced meanwhile");
                }
                captured.add(new CapturedTable(name, table.entry().slots(), captureShards(table)));
            }
            return components
                    .database()
                    .use(rocks ->
                            new CapturedTables(captured, DatabaseFileSnapshot.capture(rocks, directory.database())));
        } finally {
            components.locks().unlock(places);
            LOG.info(
                    "Writers of {} were blocked for {} µs to take a snapshot",
                    names,
                    Duration.ofNanos(System.nanoTime() - began).toNanos() / 1000);
        }
    }

    private static List<CapturedShard> captureShards(Table table) {
        List<CapturedShard> parts = new ArrayList<>();
        for (int place = 0; place < table.shards().size(); place++) {
            Shard shard = table.shards().get(place);
            if (!shard.isAvailable()) {
                throw new StoreException(
                        Reason.SHARD_UNAVAILABLE,
                        "shard " + shard.range().first() + " of table " + table.name() + " is unavailable");
            }
            parts.add(new CapturedShard(
                    shard.range(), table.entry().families().get(place), shard.commitIndex(), shard.fileVerifier()));
        }
        return parts;
    }

    /** Creates the database of a shard, and returns its fingerprint. */
    private static String extract(TransferDatabase side, CapturedShard part, Path place)
            throws RocksDBException, IOException {
        Path database = StoredSnapshot.shardDirectory(place, part.range.first());
        Path exported = place.resolve("export-" + part.range.first());
        Optional<ExportImportFilesMetaData> files = side.exportFamily(part.family, exported);
        try (TransferDatabase shard = TransferDatabase.create(database)) {
            shard.importFamily(SHARD_FAMILY, files);
            part.fileVerifier.verifyNewFiles(database);
            return shard.fingerprint(SHARD_FAMILY);
        } catch (RocksDBException e) {
            throw new StoreException(
                    Reason.FAILED, "shard " + part.range.first() + " is damaged: " + e.getMessage(), e);
        } finally {
            files.ifPresent(ExportImportFilesMetaData::close);
        }
    }

    /** Some tables, and the files of the database, at the moment of the snapshot. */
    private record CapturedTables(List<CapturedTable> tables, DatabaseFileSnapshot files) {}

    private record CapturedTable(TableName name, SlotRange slots, List<CapturedShard> shards) {}

    /** A shard at the moment of the snapshot. */
    private record CapturedShard(SlotRange range, String family, long commitIndex, TableFileVerifier fileVerifier) {

        ShardDescription description() {
            ShardDescription.Range slots =
                    new ShardDescription.Range(Integer.toString(range.first()), Integer.toString(range.last()));
            return new ShardDescription(range.first(), Optional.of(slots), commitIndex, ShardDescription.UNKNOWN);
        }
    }
}
