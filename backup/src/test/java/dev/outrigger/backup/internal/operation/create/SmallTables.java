package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.host.DetachedSnapshot;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.host.TableLayoutOwner;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.backup.spi.Throttle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A host with many small shards in memory, which counts how it is used, and a store that takes 32 requests at once. */
final class SmallTables implements BackupSource {

    /** How the host takes its snapshots. */
    enum Kind {
        TOGETHER,
        /** One by one, as directories are. */
        DETACHED,
        /** Like those, but through a source of the host, whose next snapshot might be of any kind. */
        PASSED_ON,
        /** One by one, and the engine is paused until the snapshot is closed. */
        PAUSING
    }

    /** Called when a file is opened. */
    interface Reader {
        void open(String table) throws IOException;
    }

    /** A count, and the highest that it has had. */
    static final class Gauge {

        volatile int now;
        volatile int max;

        synchronized void add(int change) {
            now += change;
            max = Math.max(max, now);
        }
    }

    final MemoryStore store = new MemoryStore();
    final Gauge openSnapshots = new Gauge();
    final Gauge openFiles = new Gauge();
    final Set<Thread> callers = ConcurrentHashMap.newKeySet();
    final List<String> taken = new CopyOnWriteArrayList<>();
    final Map<String, Integer> fileBytes = new HashMap<>();
    Reader reader = table -> {};
    JobControl control = JobControl.NONE;
    boolean isIncremental;

    private final Kind kind;
    private final List<TableName> names;
    private final int shards;
    private final BackupContext context;

    SmallTables(Kind kind, int tables, int shards) {
        this.kind = kind;
        this.names = IntStream.range(0, tables)
                .mapToObj(i -> new TableName("t" + (100 + i)))
                .toList();
        this.shards = shards;
        this.context = new BackupContext(
                "n1",
                new WriterName("n1"),
                "boot",
                TestLocation.PRODUCT,
                kind == Kind.DETACHED ? new Directories() : this,
                Throttle.NONE,
                2,
                new Compression(1, 2),
                InstantSource.system(),
                new ManualTicker(Duration.ZERO),
                new Random(1),
                new PieceSettings(
                        (at, rule) -> isIncremental ? 10 : 0,
                        PieceSettings.MAX_PIECE_BYTES,
                        Path.of("unused"),
                        BasePieceMemoryLimit::new,
                        0),
                AdminApi::withoutPrefix,
                new KnownFiles(),
                BackupOwnership.OF_ALL);
        store.allowParallelRequests(32);
    }

    BackupOutcome backUp(String id) throws Exception {
        try (CrossAttemptState snapshots = new CrossAttemptState()) {
            return backUp(id, snapshots);
        }
    }

    /** Runs an attempt on a thread for which the rounds of requests wait. */
    BackupOutcome backUp(String id, CrossAttemptState kept) throws Exception {
        BackupRequest request = new BackupRequest(
                new BackupId(id),
                TestRepository.MEMORY,
                List.of(),
                id,
                Instant.EPOCH,
                Optional.of(TestLocation.RULE),
                BackupRequest.Requester.OPERATOR);
        BackupAttempt attempt = new BackupAttempt(
                context,
                new LocalTableWriter(),
                request,
                TestRepository.repository(store),
                new StoreCapabilities(true, true),
                "job-" + id,
                control,
                AttemptGuards.NONE);
        Callable<BackupOutcome> job = () -> attempt.run(kept);
        callers.clear();
        return new ParallelCalls("job", 1).run(List.of(job)).get(0);
    }

    @Override
    public List<TableName> tables() {
        callers.add(Thread.currentThread());
        return names;
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) {
        callers.add(Thread.currentThread());
        taken.add(table.value());
        openSnapshots.add(1);
        return Optional.of(
                kind == Kind.DETACHED || kind == Kind.PASSED_ON
                        ? new Detached(table.value())
                        : new Snapshot(table.value()));
    }

    @Override
    public Map<TableName, TableSnapshot> snapshots(List<TableName> tables) {
        return tables.stream()
                .filter(table -> kind == Kind.TOGETHER)
                .collect(Collectors.toMap(
                        table -> table, table -> snapshot(table).orElseThrow()));
    }

    /** Stands for the library's own source. */
    private final class Directories extends TableLayoutOwner implements BackupSource {

        Directories() {
            super(TableLayout.of(SmallTables.this));
        }

        @Override
        public List<TableName> tables() {
            return SmallTables.this.tables();
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) {
            return SmallTables.this.snapshot(table);
        }
    }

    private class Snapshot implements TableSnapshot {

        private final String table;
        private volatile boolean isClosed;

        Snapshot(String table) {
            this.table = table;
        }

        @Override
        public TableDescription description() {
            return TableDescription.NONE;
        }

        @Override
        public List<ShardSnapshot> shards() {
            return IntStream.range(0, shards).mapToObj(this::shard).toList();
        }

        private ShardSnapshot shard(int id) {
            return new ShardSnapshot() {
                @Override
                public ShardDescription description() {
                    requireOpen();
                    return new ShardDescription(id, Optional.empty(), taken.lastIndexOf(table), 1);
                }

                @Override
                public List<ShardFile> files() {
                    int bytes = fileBytes.getOrDefault(table, 10);
                    return List.of(new ShardFile("data", bytes, () -> open(bytes)));
                }
            };
        }

        private InputStream open(int bytes) throws IOException {
            reader.open(table);
            openFiles.add(1);
            return new ByteArrayInputStream(new byte[bytes]) {
                @Override
                public void close() {
                    requireOpen();
                    openFiles.add(-1);
                }
            };
        }

        private void requireOpen() {
            if (isClosed) {
                throw new IllegalStateException("the snapshot is closed");
            }
        }

        @Override
        public void close() {
            callers.add(Thread.currentThread());
            isClosed = true;
            openSnapshots.add(-1);
        }
    }

    private final class Detached extends Snapshot implements DetachedSnapshot {

        Detached(String table) {
            super(table);
        }
    }
}
