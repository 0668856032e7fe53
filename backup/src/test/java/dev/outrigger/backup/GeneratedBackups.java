package dev.outrigger.backup;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.ManualClock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The manifests and index entries of a writer's backups, without data files. They are computed when they are read, and need little memory. */
final class GeneratedBackups {

    private static final Sha256 EMPTY = Sha256.of(new byte[0]);

    final AtomicInteger reads = new AtomicInteger();
    volatile int count;

    /** The length of each manifest that was listed, by its sequence number. Guarded by this. */
    private int[] lengths = new int[0];

    private final String writer;
    private final ManifestSigner signer;
    private final IntFunction<List<TableName>> tables;

    /** @param tables returns those of the backup with a sequence number */
    GeneratedBackups(String writer, ManifestSigner signer, IntFunction<List<TableName>> tables) {
        this.writer = writer;
        this.signer = signer;
        this.tables = tables;
    }

    static List<TableName> tables(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new TableName(prefix + i))
                .toList();
    }

    /** Returns an id whose order is that of the sequence numbers. */
    static BackupId id(int sequence) {
        return new BackupId("b" + (10_000_000 + sequence));
    }

    static ObjectName name(int sequence) {
        return new BackupNames(id(sequence)).manifest();
    }

    Manifest manifest(int sequence) {
        BackupNames names = new BackupNames(id(sequence));
        return new Manifest(
                id(sequence),
                new ManualClock().instant().plusSeconds(sequence), // Later than the first start of a test node.
                Optional.of(new BackupOrigin(
                        new WriterName(writer), sequence, Optional.of(TestLocation.RULE), Optional.empty())),
                TestLocation.PRODUCT,
                "token",
                ManifestStatus.COMPLETED,
                new StoreCapabilities(true, true),
                TestNode.TEST_LOCATION,
                tables.apply(sequence).stream()
                        .map(table -> new ManifestTable(
                                table,
                                Optional.empty(),
                                Optional.of(new BackupFile(names.metadata(table), 0, EMPTY, Recipients.NONE)),
                                List.of(new ManifestShard(
                                        0,
                                        Optional.empty(),
                                        new BackupFile(names.shard(table, 0), 0, EMPTY, Recipients.NONE),
                                        0,
                                        0,
                                        writer,
                                        Optional.empty())),
                                Optional.empty()))
                        .toList(),
                Optional.empty(),
                Optional.empty());
    }

    /** Writes manifest and index entry of a backup to a store. */
    void write(ObjectStore store, int sequence, ManifestStatus status) throws IOException {
        store.replace(name(sequence), signer.codec().encode(manifest(sequence).withStatus(status)));
        store.replace(indexEntry(sequence), new byte[0]);
    }

    private ObjectName indexEntry(int sequence) {
        return new WriterIndexEntry(writer, sequence, id(sequence)).file();
    }

    /** Returns a store that lists and reads the backups. While there is none, another store answers instead. */
    ObjectStore store(ObjectStore empty) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return switch (count == 0 ? "" : method.getName()) {
                case "list" -> list((String) arguments[0], (String) arguments[1], (int) arguments[2]);
                case "stat" -> Optional.of(listed((ObjectName) arguments[0]));
                case "read" -> Optional.of(new ByteArrayInputStream(read((ObjectName) arguments[0])));
                default -> method.invoke(empty, arguments);
            };
        };
        return (ObjectStore)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, handler);
    }

    private byte[] read(ObjectName name) {
        reads.incrementAndGet();
        return signer.codec().encode(manifest(sequence(name)));
    }

    private static int sequence(ObjectName manifest) {
        return Integer.parseInt(manifest.value().substring(2, 9));
    }

    private synchronized int length(int sequence) {
        if (sequence >= lengths.length) {
            lengths = Arrays.copyOf(lengths, Math.max(sequence, count) + 1);
        }
        if (lengths[sequence] == 0) {
            lengths[sequence] = signer.codec().encode(manifest(sequence)).length;
        }
        return lengths[sequence];
    }

    private List<StoredObject> list(String prefix, String after, int limit) {
        int low = 0;
        for (int high = 2 * count; low < high; ) {
            int middle = (low + high) >>> 1;
            String name = nameAt(middle).value();
            if (name.compareTo(after) > 0 && name.compareTo(prefix) >= 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        List<StoredObject> page = new ArrayList<>();
        for (int i = low; i < 2 * count && page.size() < limit; i++) {
            ObjectName name = nameAt(i);
            if (!name.value().startsWith(prefix)) {
                break;
            }
            page.add(listed(name));
        }
        return page;
    }

    private ObjectName nameAt(int position) {
        return position < count ? name(position + 1) : indexEntry(position - count + 1);
    }

    private StoredObject listed(ObjectName name) {
        int bytes = BackupNames.idOfManifest(name).isPresent() ? length(sequence(name)) : 1;
        return new StoredObject(name, bytes, "version-of-" + name);
    }
}
