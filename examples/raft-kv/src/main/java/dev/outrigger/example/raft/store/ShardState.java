package dev.outrigger.example.raft.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.example.kv.store.HashSlot;
import dev.outrigger.example.kv.store.SetCondition;
import dev.outrigger.example.kv.store.StoredKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The keys of one shard, in the format of kv-node, in the default column family. */
public final class ShardState implements ReplicatedState {

    private static final byte[] RESTORES_KEY = {ReplicaStore.INTERNAL, 'r', 'e', 's', 't', 'o', 'r', 'e'};
    private static final byte[] FIRST_KEY = {ReplicaStore.DATA};
    private static final byte[] AFTER_KEYS = {ReplicaStore.DATA + 1};
    private static final byte[] EMPTY = {};
    private static final int MAX_RESTORES = 16;

    private final ReplicaStore store;

    public ShardState(ReplicaStore store) {
        this.store = requireNonNull(store, "store");
    }

    @Override
    public ReplicaStore store() {
        return store;
    }

    @Override
    public byte[] apply(LogPosition entry, byte[] bytes) throws StagingMissingException, IOException {
        ShardCommand command = decode(entry, bytes);
        if (command instanceof ShardCommand.Install install) {
            return install(entry, install);
        }
        return store.apply(entry, (rocks, batch) -> stage(command, rocks, batch));
    }

    @Override
    public byte[] query(byte[] bytes) throws IOException {
        ShardQuery question = ShardQuery.decode(bytes);
        return store.read(rocks -> answer(question, rocks));
    }

    /**
     * Returns the last {@value #MAX_RESTORES} restores that were installed, the latest first.
     *
     * @throws IOException if the database fails
     */
    public List<RestoreId> installedRestores() throws IOException {
        return store.read(rocks -> Optional.ofNullable(rocks.get(RESTORES_KEY)))
                .map(record -> new String(record, US_ASCII))
                .map(ids -> Stream.of(ids.split(",")).map(RestoreId::new).toList())
                .orElse(List.of());
    }

    /**
     * Deletes the staged data of the latest installed restore. Called when a snapshot contains it.
     *
     * @throws IOException if it cannot be deleted
     */
    public void discardInstalled() throws IOException {
        for (RestoreId restore : installedRestores()) {
            Directories.delete(store.replicaDirectory().staging(restore));
        }
    }

    private ShardCommand decode(LogPosition entry, byte[] bytes) {
        try {
            return ShardCommand.decode(bytes);
        } catch (IllegalArgumentException e) {
            store.skip(entry); // every replica skips it
            throw e;
        }
    }

    private static byte[] stage(ShardCommand command, RocksDB rocks, WriteBatch batch) throws RocksDBException {
        if (command instanceof ShardCommand.Put put) {
            return put(put, rocks, batch);
        }
        if (command instanceof ShardCommand.Delete delete) {
            return delete(delete, rocks, batch);
        }
        batch.deleteRange(FIRST_KEY, AFTER_KEYS); // Clear
        return EMPTY;
    }

    private static byte[] put(ShardCommand.Put put, RocksDB rocks, WriteBatch batch) throws RocksDBException {
        byte[] stored = stored(put.key());
        boolean holds = holds(put.condition(), rocks, stored);
        if (holds) {
            batch.put(stored, put.value());
        }
        return number(holds ? 1 : 0);
    }

    private static byte[] delete(ShardCommand.Delete delete, RocksDB rocks, WriteBatch batch) throws RocksDBException {
        Set<byte[]> doomed = new TreeSet<>(Arrays::compareUnsigned); // a key that is given twice counts once
        delete.keys().forEach(key -> doomed.add(stored(key)));
        int deleted = 0;
        for (byte[] stored : doomed) {
            if (rocks.get(stored) != null) {
                batch.delete(stored);
                deleted++;
            }
        }
        return number(deleted);
    }

    private static boolean holds(SetCondition condition, RocksDB rocks, byte[] stored) throws RocksDBException {
        return switch (condition) {
            case ALWAYS -> true;
            case IF_ABSENT -> rocks.get(stored) == null;
            case IF_PRESENT -> rocks.get(stored) != null;
        };
    }

    private byte[] install(LogPosition entry, ShardCommand.Install install)
            throws StagingMissingException, IOException {
        RestoreId restore = install.restore();
        List<RestoreId> before = installedRestores();
        if (before.contains(restore)) {
            // The entry was proposed twice. A member that was offline may even propose it after a later restore, which
            // must not be undone.
            return store.apply(entry, (rocks, batch) -> EMPTY);
        }
        Path staged = store.replicaDirectory().staging(restore);
        if (!Files.isDirectory(staged)) {
            throw new StagingMissingException(restore);
        }
        try {
            store.replaceWith(staged, install.from(), entry, (rocks, batch) -> {
                batch.put(RESTORES_KEY, record(restore, before));
                return EMPTY;
            });
        } catch (IOException e) {
            throw new StagingMissingException(restore, e);
        }
        return EMPTY;
    }

    private static byte[] record(RestoreId restore, List<RestoreId> before) {
        return Stream.concat(Stream.of(restore), before.stream())
                .limit(MAX_RESTORES)
                .map(RestoreId::value)
                .collect(Collectors.joining(","))
                .getBytes(US_ASCII);
    }

    private static byte[] answer(ShardQuery question, RocksDB rocks) throws RocksDBException {
        if (question instanceof ShardQuery.Get get) {
            byte[] value = rocks.get(stored(get.key()));
            return value == null
                    ? EMPTY
                    : new WireWriter().octet(1).bytes(value).toByteArray();
        }
        if (question instanceof ShardQuery.Count count) {
            return number(count(count, rocks));
        }
        if (question instanceof ShardQuery.Scan scan) {
            return new ShardScanner(scan.count()).page(rocks, scan.position());
        }
        return number(ShardScanner.countAll(rocks)); // CountAll
    }

    private static int count(ShardQuery.Count count, RocksDB rocks) throws RocksDBException {
        int found = 0;
        for (byte[] key : count.keys()) {
            found += rocks.get(stored(key)) == null ? 0 : 1;
        }
        return found;
    }

    private static byte[] stored(byte[] key) {
        return StoredKey.encode(HashSlot.of(key), key);
    }

    private static byte[] number(long value) {
        return new WireWriter().number(value).toByteArray();
    }
}
