package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.disk.IdleFileCheck;
import dev.outrigger.backup.internal.disk.ImmutableFile;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.deletion.BackupExpiration;
import dev.outrigger.backup.internal.operation.deletion.LocationCleanup;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.OtherProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One shard with as many files and pieces as 2 TiB have in immutable files of 64 MiB. Its pieces are tiny. */
@Tag("slow")
@Tag("soak")
class TerabytesTest {

    private static final int FILES = 32_768;
    private static final int PIECES_PER_FILE = 16;
    private static final int PIECE_BYTES = 512;
    private static final int FILE_BYTES = PIECES_PER_FILE * PIECE_BYTES;
    private static final int PARALLEL_SHARDS = 4;

    @Test
    void theSecondBackupAddsNextToNothingAndTheCleanupLeavesOnlyItsPiecesInASmallHeap(@TempDir Path directory)
            throws Exception {
        assertThat(OtherProcess.errorInHeap(128, Node.class, directory)).isEmpty();
    }

    /** The process, and its one table with one shard. */
    static final class Node implements BackupSource, TableSnapshot {

        private final HollowPieces pieces = new HollowPieces();
        private final SweepReadPolicy.History sweeps = new SweepReadPolicy.History();
        private final BackupRepository repository;
        private final BackupContext context;
        private int firstFile;

        private Node(Path directory) throws IOException {
            FileLocation location = (FileLocation) Location.parse(directory.toString());
            repository = new BackupRepository(
                    location,
                    pieces.in(DirectoryStore.open(location, AllowedLocations.of(List.of(location)))),
                    ManifestSigner.NONE,
                    EncryptionKeys.NONE);
            BackupContext usual = new TestLocation(directory.resolve("unused")).context();
            context = new BackupContext(
                    usual.nodeId(),
                    usual.writer(),
                    usual.bootId(),
                    usual.product(),
                    this,
                    usual.throttle(),
                    PARALLEL_SHARDS,
                    usual.compression(),
                    usual.clock(),
                    usual.ticker(),
                    usual.random(),
                    new PieceSettings((at, rule) -> 5, PIECE_BYTES, directory.resolve("spool")),
                    usual.adminApi(),
                    new KnownFiles(),
                    BackupOwnership.OF_ALL);
        }

        public static void main(String[] arguments) throws Exception {
            byte[][] buffersOfRealPieces = new byte[512][64 << 10];
            try {
                new Node(Path.of(arguments[0])).backUpTwice();
            } finally {
                Reference.reachabilityFence(buffersOfRealPieces);
            }
        }

        private void backUpTwice() throws Exception {
            assertThat(backUp("b1")).isEqualTo((long) FILES * FILE_BYTES);
            int first = pieces.count();
            assertThat(first).isGreaterThan(FILES * PIECES_PER_FILE);

            firstFile++;
            assertThat(backUp("b2")).isLessThan((long) FILES * FILE_BYTES / 25);
            // The tar ends with an entry that names all files. It has 2,200 tiny pieces, and would have one real one.
            assertThat(pieces.count() - first).isBetween(PIECES_PER_FILE, first / 200);

            assertThat(cleanUp()).containsExactly(new BackupId("b1"));
            ManifestShard left = repository
                    .manifests()
                    .existing(new BackupId("b2"))
                    .tables()
                    .get(0)
                    .shards()
                    .get(0);
            int lines = 0;
            try (PieceListReader list = repository.pieces().list(left)) {
                for (Optional<Piece> next = list.next(); next.isPresent(); next = list.next()) {
                    assertThat(pieces.has(next.get().name())).isTrue();
                    lines++;
                }
            }
            assertThat(pieces.count()).isLessThanOrEqualTo(lines);
        }

        /** Returns how many bytes the backup has read. */
        private long backUp(String id) throws Exception {
            BackupRequest request = new BackupRequest(
                    new BackupId(id),
                    repository.location(),
                    List.of(),
                    "token-" + id,
                    TestLocation.START,
                    Optional.of(TestLocation.RULE),
                    BackupRequest.Requester.OPERATOR);
            StoreCapabilities capabilities = new StoreCapabilities(true, true);
            BackupAttempt attempt = new BackupAttempt(
                    context,
                    new LocalTableWriter(),
                    request,
                    repository,
                    capabilities,
                    id,
                    JobControl.NONE,
                    AttemptGuards.NONE);
            try (CrossAttemptState snapshots = new CrossAttemptState()) {
                assertThat(attempt.run(snapshots).status()).isEqualTo("completed");
                return snapshots.statistics().getOrDefault(BackupStatistic.READ_BYTES, 0L);
            }
        }

        /** Returns the backups that have expired. */
        private List<BackupId> cleanUp() throws IOException {
            RetentionRule keepLast =
                    new RetentionRule(TestLocation.RULE, 1, 0, Optional.empty(), Optional.empty(), Optional.empty());
            List<BackupId> expired =
                    new BackupExpiration(context, repository, JobControl.NONE).run(Optional.of(keepLast));
            new LocationCleanup(context, repository, TestLocation.jobs(), JobControl.NONE)
                    .run(Optional.empty(), expired, sweeps.routine(repository.location(), context.writer()));
            return expired;
        }

        @Override
        public List<TableName> tables() {
            return List.of(new TableName("data"));
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) {
            return Optional.of(this);
        }

        @Override
        public TableDescription description() {
            return TableDescription.NONE;
        }

        @Override
        public List<ShardSnapshot> shards() {
            return List.of(new Shard(
                    ShardDescription.of(0),
                    IntStream.range(firstFile, firstFile + FILES)
                            .mapToObj(number -> new ShardFile(number + ".sst", FILE_BYTES, new Generated(number)))
                            .toList()));
        }

        @Override
        public void close() {}
    }

    private record Shard(ShardDescription description, List<ShardFile> files) implements ShardSnapshot {}

    private record Generated(int number) implements ShardFile.Opener, ImmutableFile {

        @Override
        public InputStream open() {
            byte[] content = new byte[FILE_BYTES];
            new SplittableRandom(number).nextBytes(content);
            return new ByteArrayInputStream(content);
        }

        @Override
        public Optional<FileIdentity> identity() {
            return Optional.of(new FileIdentity(1, number, FILE_BYTES, 1, number));
        }

        @Override
        public boolean isAtRest(FileIdentity identity, IdleFileCheck survey) {
            return true;
        }
    }
}
