package dev.outrigger.example.kv.store;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.directory.StagingDirectory;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.StagedTable.StagedShard;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.rocksdb.RocksDBException;

/**
 * Backs up and restores the tables of a store for the sidecar. Clients are served meanwhile. Their writes wait for about a millisecond
 * during a snapshot, and for one synced write when a restored table is put in place.
 *
 * <p>The routed tables exist from the first start on, until they are {@linkplain StoreTables#drop dropped}. A table that is restored under
 * the name of a routed table replaces it, and must have its shards. A table that is restored under another name is {@linkplain
 * TableView.State#ATTACHED attached}, and must have the shards of any routed table.
 *
 * <p>Methods that need the store throw a {@link StoreException} while it is not open. Staged tables can be listed and deleted at any time.
 * Safe for use by many threads.
 */
public final class StoreBackups implements BackupSource, RestoreTarget {

    private final Store store;
    private final StagingDirectory staging;

    public StoreBackups(Store store) {
        this.store = requireNonNull(store, "store");
        this.staging = new StagingDirectory(store.directory().staging());
    }

    @Override
    public List<TableName> tables() {
        store.requireOpen();
        return store.tables().current().all().stream()
                .filter(table -> table.entry().exists())
                .map(Table::name)
                .toList();
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) throws RocksDBException, IOException {
        return Optional.ofNullable(snapshots(List.of(table)).get(table));
    }

    @Override
    public Map<TableName, TableSnapshot> snapshots(List<TableName> tables) throws RocksDBException, IOException {
        store.requireOpen();
        return new SnapshotTaker(store.directory(), store.components(), store.tables()).take(tables);
    }

    @Override
    public boolean exists(TableName table) {
        store.requireOpen();
        return store.tables().current().exists(table);
    }

    /** Returns the free space. A restore needs space for the staged files only, since they are linked into the database. */
    @Override
    public long usableBytes() throws IOException {
        return store.directory().space().usableBytes();
    }

    @Override
    public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
        return staging.stage(restore, table, shard, store.directory().database());
    }

    /**
     * {@inheritDoc}
     *
     * @throws StoreException if the shards do not match those of a table, or one is damaged
     */
    @Override
    public void commit(StagedTable staged) throws TableExistsException, RocksDBException, IOException {
        store.requireOpen();
        if (isInPlace(staged.restore(), staged.table())) {
            return;
        }
        if (!staged.replaces() && exists(staged.table())) {
            throw new TableExistsException(staged.table());
        }
        store.components().tableSwapper().put(importTable(staged), staged.replaces());
    }

    /** Imports the shards into the database. They are not in use yet. */
    Table importTable(StagedTable staged) throws RocksDBException, IOException {
        StoreComponents components = store.components();
        return new TableImporter(components.database(), store.directory().database(), staging)
                .run(staged, components.tableSwapper().nextGeneration());
    }

    @Override
    public boolean isInPlace(RestoreId restore, TableName table) {
        store.requireOpen();
        return store.tables()
                .current()
                .find(table)
                .flatMap(found -> found.entry().restore())
                .equals(Optional.of(restore));
    }

    @Override
    public void drop(RestoreId restore, TableName table) throws RocksDBException, IOException {
        store.requireOpen();
        store.components().tableSwapper().dropReplaced(table);
        staging.remove(restore, table);
    }

    /** Opens each shard as a database of its own, and verifies every block. */
    @Override
    public Optional<Map<Integer, String>> rehearse(StagedTable staged) throws RocksDBException {
        Map<Integer, String> fingerprints = new TreeMap<>();
        for (StagedShard shard : staged.shards()) {
            try (TransferDatabase database = TransferDatabase.open(shard.directory())) {
                database.verify();
                fingerprints.put(shard.description().id(), database.fingerprint(SnapshotTaker.SHARD_FAMILY));
            }
        }
        return Optional.of(fingerprints);
    }

    @Override
    public void abort(RestoreId restore, TableName table) throws IOException {
        staging.remove(restore, table);
    }

    @Override
    public Set<Staging> staged() throws IOException {
        return staging.list();
    }
}
