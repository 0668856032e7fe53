package dev.outrigger.example.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.example.kv.store.StoreException.Reason;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the tables of a database, one shard after another: creates missing column families and {@linkplain ShardVerifier verifies} the
 * others. A shard that fails the verification is listed as unavailable; the others are served.
 *
 * <p>First drops the column families that the catalog does not name. A crash during a swap of tables leaves them behind.
 */
final class Recovery {

    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
    private static final byte[] FORMAT_KEY = "format".getBytes(UTF_8);
    private static final byte[] FORMAT = "1".getBytes(UTF_8);
    private static final String DEFAULT_FAMILY = new String(RocksDB.DEFAULT_COLUMN_FAMILY, UTF_8);
    private static final String GENERATION_SUFFIX = "-g[1-9][0-9]*$";

    private final Database database;

    Recovery(Database database) {
        this.database = database;
    }

    /** Returns the number of steps, including the opening of the database. */
    static int totalSteps() {
        return SlotRange.OPEN_SLOTS + 1;
    }

    /**
     * Opens all tables. Passes a table to {@code recovered} each time that another of its shards is ready, and a dropped table once.
     *
     * <p>Only shards of routed tables count as steps.
     */
    void run(RecoveryListener listener, Consumer<Table> recovered) throws RocksDBException {
        checkFormat();
        Catalog catalog = Catalog.read(database.rocks());
        checkFamilies(catalog);
        int done = 1;
        for (RoutedTable routed : RoutedTable.ALL) {
            CatalogEntry entry = catalog.find(routed.name())
                    .orElseGet(() -> CatalogEntry.initial(routed).asDropped());
            recover(entry, shardListener(done, listener), recovered);
            done += routed.slots().shards().size();
        }
        for (CatalogEntry entry : catalog.entries()) {
            if (!RoutedTable.isRouted(entry.name())) {
                recover(entry, (place, family) -> {}, recovered);
            }
        }
        listener.onProgress(done, totalSteps(), "recovered");
    }

    private static ShardListener shardListener(int done, RecoveryListener listener) {
        return (place, family) -> listener.onProgress(done + place, totalSteps(), "verifying " + family);
    }

    private void checkFormat() throws RocksDBException {
        byte[] found = database.rocks().get(FORMAT_KEY);
        if (found == null) {
            database.rocks().put(FORMAT_KEY, FORMAT);
        } else if (!Arrays.equals(found, FORMAT)) {
            throw new StoreException(
                    Reason.UNUSABLE,
                    "The data is of format " + new String(found, UTF_8) + ", but this node reads only format 1."
                            + StoreException.OTHER_VERSION);
        }
    }

    private void checkFamilies(Catalog catalog) throws RocksDBException {
        Set<String> unnamed = new TreeSet<>(database.familyNames());
        unnamed.remove(DEFAULT_FAMILY);
        unnamed.removeAll(catalog.families());
        List<String> unknown =
                unnamed.stream().filter(name -> !isKnownFamily(name)).toList();
        if (!unknown.isEmpty()) {
            throw new StoreException(
                    Reason.UNUSABLE,
                    "The data has column families of another version: " + unknown + "." + StoreException.OTHER_VERSION);
        }
        if (!unnamed.isEmpty()) {
            LOG.info("Dropping the column families of an unfinished table swap: {}", unnamed);
            database.drop(unnamed);
        }
    }

    private static boolean isKnownFamily(String family) {
        String original = family.replaceFirst(GENERATION_SUFFIX, "");
        return SlotRange.ofSingleNode().stream()
                .anyMatch(range -> range.columnFamily(0).equals(original));
    }

    private void recover(CatalogEntry entry, ShardListener step, Consumer<Table> recovered) throws RocksDBException {
        Table table = new Table(entry, List.of());
        if (!entry.exists()) {
            recovered.accept(table);
            return;
        }
        List<SlotRange> ranges = entry.slots().shards();
        for (int place = 0; place < ranges.size(); place++) {
            String family = entry.families().get(place);
            step.onShard(place, family);
            table = table.with(recover(entry, ranges.get(place), family));
            recovered.accept(table);
        }
    }

    private Shard recover(CatalogEntry entry, SlotRange range, String name) throws RocksDBException {
        ColumnFamilyHandle family = family(entry, name);
        try {
            return new ShardVerifier(database.rocks()).verify(range, family);
        } catch (RocksDBException | IllegalStateException e) {
            LOG.error(
                    "Shard {} of {} is unavailable, because it could not be verified. Check the disk, and restore the table.",
                    range.first(),
                    entry.name(),
                    e);
            Shard shard = new Shard(range, family, 0);
            shard.lowerHealth(ShardHealth.UNAVAILABLE);
            return shard;
        }
    }

    /** Returns a column family. Only a family of generation 0 may be missing, before it is first created; otherwise data is lost. */
    private ColumnFamilyHandle family(CatalogEntry entry, String name) throws RocksDBException {
        if (!database.familyNames().contains(name) && entry.generation() > 0) {
            throw new StoreException(
                    Reason.UNUSABLE,
                    "Data of table " + entry.name() + " is lost: column family " + name + " is missing."
                            + StoreException.DAMAGED);
        }
        return database.family(name);
    }

    /** Called before a shard is opened. */
    @FunctionalInterface
    private interface ShardListener {

        void onShard(int place, String family);
    }
}
