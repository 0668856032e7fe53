package dev.outrigger.backup.internal.operation.create;

import static dev.outrigger.backup.TestRepository.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.node.cluster.AlreadyWrittenShards;
import dev.outrigger.backup.internal.node.cluster.AssignedShardBackup;
import dev.outrigger.backup.internal.node.cluster.ClusterTableBackup;
import dev.outrigger.backup.internal.node.cluster.LastReadLock;
import dev.outrigger.backup.internal.node.cluster.ShardBackupRequest;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.StoredLocks;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.cluster.NodeAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Many tables with one tiny shard each, and a store that counts what their backup costs. Used by one thread. */
final class TinyTables {

    /** Who has the tables. */
    enum Host {
        /** A node that takes the snapshots of all tables together. */
        TOGETHER,
        /** A node that takes each snapshot when the turn of its table comes. */
        IN_TURN,
        CLUSTER,
        /** A cluster in which the first request for each table fails. */
        FAILING_MEMBER
    }

    static final BackupId ID = new BackupId("b1");
    private static final ObjectName LOCK = new BackupNames(ID).lock();

    final MemoryStore store = new MemoryStore();
    final ManualTicker ticker = new ManualTicker(Duration.ZERO);

    /** When the lock was written, in nanoseconds. */
    final List<Long> lockWrites = new ArrayList<>();

    long writtenBytes;
    long lockBytesRead;
    int requests;
    int archives;

    /** Called before each operation. */
    MemoryStore.Hook hook = new MemoryStore.Hook() {};

    private final Host host;
    private final List<TableName> names;
    private final Duration timePerTable;
    private final Set<ObjectName> lockedFiles = new HashSet<>();
    private final Set<TableName> failedOnce = new HashSet<>();
    private final Set<String> written = new HashSet<>();
    private String lockHolder = "";
    private int boots;

    TinyTables(Host host, int tables, Duration timePerTable) {
        this.host = host;
        this.names = IntStream.range(0, tables)
                .mapToObj(i -> new TableName("t" + (10_000 + i)))
                .toList();
        this.timePerTable = timePerTable;
    }

    /** Returns the context of a new process. */
    BackupContext boot() {
        return new BackupContext(
                "n1",
                new WriterName("n1"),
                "boot-" + ++boots,
                new HostProduct("kv-node", "1.2.3"),
                new Source(),
                Throttle.NONE,
                0,
                new Compression(1, 0),
                InstantSource.system(),
                ticker,
                new Random(boots),
                PieceSettings.NONE,
                AdminApi::withoutPrefix,
                new KnownFiles(),
                BackupOwnership.OF_ALL);
    }

    BackupAttempt attempt(BackupContext process, JobControl control) {
        BackupRepository repository = repository(counting());
        return new BackupAttempt(
                process,
                host == Host.TOGETHER || host == Host.IN_TURN
                        ? new LocalTableWriter()
                        : ClusterTableBackup.writer(new Members(process, repository)),
                new BackupRequest(
                        ID,
                        TestRepository.MEMORY,
                        List.of(),
                        "token",
                        Instant.EPOCH,
                        Optional.empty(),
                        BackupRequest.Requester.OPERATOR),
                repository,
                new StoreCapabilities(true, true),
                "job-1",
                control,
                AttemptGuards.NONE);
    }

    /** Runs an attempt of a new process, which must complete the backup and leave nothing else. */
    TinyTables complete() throws Exception {
        assertThat(attempt(boot(), JobControl.NONE).run().status()).isEqualTo("completed");
        assertThat(files()).hasSize(2 * names.size() + 2); // With the manifest, and the entry of the index.
        return this;
    }

    /** Writes the lock as a coordinator does that continues after a long pause. */
    void replaceLock() throws IOException {
        StoredLocks locks = repository(store).locks();
        lockHolder = "paused";
        locks.replace(
                ID,
                locks.heldBy(ID, "token")
                        .orElseThrow()
                        .takenOverBy(
                                BackupLockRecord.of("token", "", lockHolder, "", Instant.EPOCH, 1, Recipients.NONE)));
    }

    List<String> files() throws IOException {
        List<String> files = new ArrayList<>();
        store.forEach(object -> files.add(object.name().value()));
        return files;
    }

    private MemoryStore counting() {
        MemoryStore client = store.newClient();
        client.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                hook.before(operation, name);
                requests++;
                if (operation == Operation.CREATE || operation == Operation.PUT_IF_ABSENT) {
                    DataFileName.of(new ObjectName(name)).ifPresent(file -> requireNamed(file.file()));
                }
            }

            @Override
            public void after(Operation operation, String name) throws IOException {
                count(operation, name);
            }
        });
        return client;
    }

    /** The lock names an archive itself, or through the metadata of its table. */
    private void requireNamed(ObjectName file) {
        String metadata = file.value().replaceFirst("^shard-\\d+-(.*)\\.tar\\.zst$", "$1-metadata.json");
        boolean throughMetadata =
                host == Host.IN_TURN && lockedFiles.contains(new ObjectName(metadata)) && written.contains(metadata);
        assertThat(lockedFiles.contains(file) || throughMetadata)
                .as("%s is named", file)
                .isTrue();
    }

    private void count(Operation operation, String name) throws IOException {
        boolean isLock = name.equals(LOCK.value());
        if (operation == Operation.READ && isLock) {
            lockBytesRead += store.stat(LOCK).orElseThrow().bytes();
        }
        if (operation == Operation.COMMIT || operation == Operation.PUT_IF_ABSENT || operation == Operation.REPLACE) {
            writtenBytes += store.stat(new ObjectName(name)).orElseThrow().bytes();
            written.add(name);
            if (isLock) {
                lockWrites.add(ticker.nanoTime());
                lockedFiles.clear();
                BackupLockRecord lock =
                        repository(store).locks().heldBy(ID, "token").orElseThrow();
                lockHolder = lock.bootId();
                lock.tables().forEach(entry -> BackupLockRecord.files(ID, entry).forEach(lockedFiles::add));
            }
        }
        if (operation == Operation.COMMIT) {
            archives++;
            ticker.sleep(timePerTable.toNanos());
        }
    }

    /** No two tables have the same shard, so its id cannot be guessed. */
    private static int shardOf(TableName table) {
        return Integer.parseInt(table.value().substring(1));
    }

    private final class Source implements BackupSource {

        @Override
        public List<TableName> tables() {
            return names;
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) {
            ShardDescription shard = new ShardDescription(shardOf(table), Optional.empty(), 1, 1);
            return Optional.of(new Snapshot(List.of(new Shard(shard))));
        }

        @Override
        public Map<TableName, TableSnapshot> snapshots(List<TableName> tables) {
            return tables.stream()
                    .filter(table -> host == Host.TOGETHER)
                    .collect(Collectors.toMap(
                            table -> table, table -> snapshot(table).orElseThrow()));
        }
    }

    private record Snapshot(List<ShardSnapshot> shards) implements TableSnapshot {

        @Override
        public TableDescription description() {
            return TableDescription.NONE;
        }

        @Override
        public void close() {}
    }

    private record Shard(ShardDescription description) implements ShardSnapshot {

        @Override
        public List<ShardFile> files() {
            return List.of(new ShardFile("data", 1, () -> new ByteArrayInputStream(new byte[1])));
        }
    }

    /** One member, which writes its shards when it is polled. */
    private final class Members extends SingleMemberClient {

        private final LastReadLock lastLock = new LastReadLock();
        private final BackupContext process;
        private final BackupRepository repository;

        Members(BackupContext process, BackupRepository repository) {
            this.process = process;
            this.repository = repository;
        }

        @Override
        public List<TableName> tables() {
            return names;
        }

        @Override
        public Set<Integer> shards(TableName table) {
            return Set.of(shardOf(table));
        }

        @Override
        public String submit(NodeAddress member, ShardBackupRequest request) throws MemberFailedException {
            if (!request.attemptId().equals(lockHolder)) {
                throw new MemberFailedException("another attempt has the lock");
            }
            return request.id();
        }

        @Override
        public Progress poll(NodeAddress member, ShardBackupRequest request, String job) {
            if (host == Host.FAILING_MEMBER && failedOnce.add(request.table())) {
                return new Failed("the first time");
            }
            try {
                return new Done(new AssignedShardBackup(
                                process,
                                request,
                                repository,
                                JobControl.NONE,
                                AlreadyWrittenShards.of(List.of()),
                                lastLock)
                        .run(SnapshotSpaceLimit.unlimited()));
            } catch (Exception e) {
                return new Failed(e.toString());
            }
        }
    }
}
