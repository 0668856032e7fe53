package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.node.cluster.AlreadyWrittenShards;
import dev.outrigger.backup.internal.node.cluster.AssignedShardBackup;
import dev.outrigger.backup.internal.node.cluster.ClusterTableBackup;
import dev.outrigger.backup.internal.node.cluster.LastReadLock;
import dev.outrigger.backup.internal.node.cluster.ShardBackupRequest;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ChangedFiles;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.task.TaskResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** A node that backs up {@link ImmutableTables} to a location in memory. Its backups are b1, b2 and so on. */
final class SkippingNode {

    static final int PIECE_BYTES = 2048;
    static final WriterName WRITER = new WriterName("n1");

    final MemoryStore store = new MemoryStore();
    final ImmutableTables tables;

    /** Sees the requests of backups, and not those of the test. */
    MemoryStore.Hook hook = new MemoryStore.Hook() {};

    Location location = TestRepository.MEMORY;
    KnownFiles known;
    Optional<Schedule> schedule = Optional.empty();
    ManifestSigner signer = ManifestSigner.NONE;

    /** The directory of the cache in the next process. */
    Path cache;

    BasePieceMemoryLimit reuseLimit = new BasePieceMemoryLimit();
    Throttle throttle = Throttle.NONE;
    int seriesLength = 1_000;
    int embeddedBytes = ManifestCodec.MAX_EMBEDDED_BYTES;
    int pieceBytes = PIECE_BYTES;
    int parallelShards;

    /** Whether the backups are full ones without a rule, which do not end the series. */
    boolean isFull;

    /** Whether the shards are written as by a member of a cluster. */
    boolean isMember;

    /** That of the last attempt. */
    RecordingControl control = new RecordingControl();

    /** That of the last attempt's coordinator, if the node is a member. */
    RecordingControl coordinator = new RecordingControl();

    /** The number of the last backup. */
    int backups;

    private final Path spool;
    private final Random names = new Random(1);

    SkippingNode(ImmutableTables tables, Path spool) throws IOException {
        this.tables = tables;
        this.spool = spool;
        restartWithoutCache();
    }

    void restart() {
        known = new KnownFiles(Optional.of(cache), any -> schedule);
    }

    void restartWithoutCache() throws IOException {
        cache = Files.createTempDirectory(spool, "cache");
        restart();
    }

    BackupRepository repository() {
        return repository(store);
    }

    private BackupRepository repository(MemoryStore client) {
        return new BackupRepository(location, client, signer, EncryptionKeys.NONE);
    }

    /** Completes the next backup, checks that it has what the disk has, and returns the paths that it has read. */
    List<String> backUp(String... only) throws Exception {
        assertThat(next(new RecordingControl(), only).run().status()).isEqualTo("completed");
        requireSameAsDisk();
        return tables.opened();
    }

    /** Returns the first attempt at the next backup. */
    BackupAttempt next(RecordingControl newControl, String... only) {
        backups++;
        return again(newControl, only);
    }

    /** Returns another attempt at the last backup. */
    BackupAttempt again(RecordingControl newControl, String... only) {
        control = newControl;
        coordinator = new RecordingControl();
        tables.clearOpened();
        MemoryStore client = store.newClient();
        client.setHook(hook);
        BackupRepository repository = repository(client);
        BackupContext context = context();
        BackupRequest request = new BackupRequest(
                last(),
                location,
                List.of(only).stream().map(TableName::new).toList(),
                "token-" + backups,
                Instant.EPOCH.plusSeconds(backups),
                isFull ? Optional.empty() : Optional.of(TestLocation.RULE),
                BackupRequest.Requester.OPERATOR);
        TableWriter writer =
                isMember ? ClusterTableBackup.writer(new Member(context, repository)) : new LocalTableWriter();
        return new BackupAttempt(
                context,
                writer,
                request,
                repository,
                new StoreCapabilities(true, true),
                "job-" + backups,
                isMember ? coordinator : control,
                AttemptGuards.NONE);
    }

    /** Begins the next backup, and cancels it just before its commit. */
    void abortAtCommit() {
        RecordingControl cancels = new RecordingControl() {
            @Override
            public synchronized void phase(String name, long bytes, int shards) {
                if (name.equals("committing")) {
                    throw new JobStoppedException(JobStoppedException.Reason.CANCELED);
                }
            }
        };
        assertThatThrownBy(next(cancels)::run).isInstanceOf(JobStoppedException.class);
    }

    BackupContext context() {
        return new BackupContext(
                "n1",
                WRITER,
                "boot-1",
                TestLocation.PRODUCT,
                tables,
                throttle,
                parallelShards,
                new Compression(1, 0),
                () -> Instant.EPOCH,
                ManualTicker.slowTables(),
                names,
                new PieceSettings((location, rule) -> seriesLength, pieceBytes, spool, () -> reuseLimit, embeddedBytes),
                AdminApi::withoutPrefix,
                known,
                BackupOwnership.OF_ALL);
    }

    BackupId last() {
        return new BackupId("b" + backups);
    }

    Manifest manifest() throws Exception {
        return repository().manifests().backup(last()).orElseThrow();
    }

    List<ManifestShard> shards() throws Exception {
        return manifest().tables().stream()
                .flatMap(table -> table.shards().stream())
                .toList();
    }

    List<Piece> pieces(ManifestShard shard) throws IOException {
        List<Piece> pieces = new ArrayList<>();
        try (PieceListReader list = repository().pieces().list(shard)) {
            for (Optional<Piece> next = list.next(); next.isPresent(); next = list.next()) {
                pieces.add(next.get());
            }
        }
        return pieces;
    }

    byte[] tar(ManifestShard shard) throws IOException {
        try (InputStream in = new ZstdInputStreamNoFinalizer(
                shard.pieces().isPresent()
                        ? repository().pieces().open(shard, UnaryOperator.identity())
                        : repository().read(shard.file()).orElseThrow())) {
            return in.readAllBytes();
        }
    }

    void requireSameAsDisk() throws Exception {
        for (ManifestTable table : manifest().tables()) {
            for (ManifestShard shard : table.shards()) {
                byte[] tar = tar(shard);
                assertThat(shard.rawBytes()).isEqualTo(tar.length);
                assertThat(files(tar)).isEqualTo(tables.contents(table.name(), shard.id()));
            }
        }
    }

    private static Map<String, String> files(byte[] tar) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (TarArchiveInputStream in = new TarArchiveInputStream(new ByteArrayInputStream(tar))) {
            for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (!entry.getName().startsWith("__outrigger")) {
                    files.put(entry.getName(), ImmutableTables.hash(in.readAllBytes()));
                }
            }
        }
        return files;
    }

    /** Returns the lines of the last attempt's log that say why it has read everything. */
    List<String> reasons() {
        return (isMember ? coordinator : control)
                .messages().stream()
                        .filter(line -> line.startsWith("The backup reads every file"))
                        .toList();
    }

    List<ChangedFiles> records() throws IOException {
        List<ChangedFiles> records = new ArrayList<>();
        for (ChangeRecordName name : repository().changes().list(WRITER)) {
            records.add(repository().changes().read(WRITER, name).orElseThrow().files());
        }
        return records;
    }

    void removeRecords() throws IOException {
        for (ChangeRecordName name : repository().changes().list(WRITER)) {
            store.delete(name.file());
        }
    }

    /** Leads all shards, and writes them when it is polled. */
    private final class Member extends SingleMemberClient {

        private final LastReadLock lastLock = new LastReadLock();
        private final BackupContext process;
        private final BackupRepository repository;

        Member(BackupContext process, BackupRepository repository) {
            this.process = process;
            this.repository = repository;
        }

        @Override
        public List<TableName> tables() {
            return tables.tables();
        }

        @Override
        public Set<Integer> shards(TableName table) {
            return tables.shards(table);
        }

        @Override
        public String submit(NodeAddress member, ShardBackupRequest request) {
            return request.id();
        }

        @Override
        public Progress poll(NodeAddress member, ShardBackupRequest request, String job) {
            try {
                ShardBackupResult result = new AssignedShardBackup(
                                process, request, repository, control, AlreadyWrittenShards.of(List.of()), lastLock)
                        .run(SnapshotSpaceLimit.unlimited());
                return new Done(ShardBackupResult.parse(
                        TaskResult.of(result::writeTo).object().orElseThrow(), request));
            } catch (Exception e) {
                return new Failed(e.toString());
            }
        }
    }
}
