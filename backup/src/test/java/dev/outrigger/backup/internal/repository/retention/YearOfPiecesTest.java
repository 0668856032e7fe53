package dev.outrigger.backup.internal.repository.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.operation.create.AttemptGuards;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.LocalTableWriter;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.operation.deletion.BackupExpiration;
import dev.outrigger.backup.internal.operation.deletion.LocationCleanup;
import dev.outrigger.backup.internal.operation.restore.DirectRestore;
import dev.outrigger.backup.internal.operation.verify.VerifyAll;
import dev.outrigger.backup.internal.repository.BackupCache;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.StressRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A year of nightly backups of incompressible files, of which random ones are replaced each day. Prints the figures for
 * the guide's table of costs. Sizes are multiples of the node's data.
 */
@Tag("slow")
@Tag("soak")
class YearOfPiecesTest {

    private static final int DAYS = 365;
    private static final int FILES = 100;

    /** Each file is one piece, and its tar header another. */
    private static final int FILE_BYTES = 16 << 10;

    private static final double DATA_BYTES = (double) FILES * FILE_BYTES;
    private static final TableName TABLE = new TableName("data");
    private static final BackupPolicy POLICY =
            BackupPolicy.at(TestLocation.LOCATION).keepDaily(7).keepWeekly(4).keepMonthly(12);

    @TempDir
    Path directory;

    private final Random random = new Random(1);

    /** The content of the node's files, by their numbers. No number is used twice. */
    private final Map<Integer, byte[]> files = new TreeMap<>();

    private final Map<String, List<Integer>> numbersByBackup = new HashMap<>();
    private final SweepReadPolicy.History sweeps = new SweepReadPolicy.History();
    private final BackupCache tombstones = new BackupCache(Duration.ZERO);
    private final Traffic traffic = new Traffic();
    private TestLocation location;
    private BackupContext context;
    private BackupRepository repository;
    private Instant now = TestLocation.START;
    private int nextNumber;
    private long uploaded;

    @ParameterizedTest
    @CsvSource({"100, 1, 1.7", "100, 24, 1.1", "30, 1,", "30, 24,", "7, 1,", "7, 24,"})
    void aSeriesHoldsLittleMoreThanItsBackupsUseAndIsVerifiedByOneDownload(int length, int percent, Double goal)
            throws Exception {
        open(length);
        for (int day = 1; day < DAYS; day++) {
            night(day, percent, false);
        }
        Map<String, Long> earlierRequests = traffic.takeRequests();
        night(DAYS, percent, true);
        Map<String, Long> lastRequests = traffic.takeRequests();
        traffic.readBytes.set(0);
        VerifyAll.Result verified = new VerifyAll(context, repository, backup -> {}, JobControl.NONE).run();
        double downloaded = traffic.readBytes.get();

        List<String> kept = location.listedIds();
        double distinct = (double) FILE_BYTES
                * kept.stream()
                        .map(numbersByBackup::get)
                        .flatMap(List::stream)
                        .distinct()
                        .count();
        double pieces = bytesIn(location.store.pieces());
        double stored = pieces + bytesIn(location.store);
        StressRun.print(String.format(
                Locale.ROOT,
                "series of %d, %d %% a day: %d backups in %d series; distinct %.2f; pieces %.2f (%.2f of distinct);"
                        + " uploaded in 30 days %.2f; verification %.2f (%.2f of stored)%n"
                        + "  requests of the earlier nights, which had no cleanup: %s%n  of the last night: %s%n  of the verification: %s",
                length,
                percent,
                kept.size(),
                verified.backups() - verified.hashed(),
                distinct / DATA_BYTES,
                pieces / DATA_BYTES,
                pieces / distinct,
                uploaded / DATA_BYTES * 30 / DAYS,
                downloaded / DATA_BYTES,
                downloaded / stored,
                earlierRequests,
                lastRequests,
                traffic.takeRequests()));

        assertThat(verified.backups()).isEqualTo(kept.size()).isGreaterThan(18);
        assertThat(verified.damaged()).isEmpty();
        assertThat(downloaded / stored).isBetween(0.9, 1.1);
        for (String id : kept) {
            assertThatItRestores(id);
        }
        if (goal != null) {
            assertThat(pieces / distinct).isLessThanOrEqualTo(goal);
        }
    }

    private void open(int seriesLength) throws IOException {
        location = new TestLocation(directory.resolve("unused"));
        location.store.setClock(() -> now);
        MemoryStore counted = location.store.newClient();
        counted.setHook(traffic);
        repository = location.repository(counted);
        BackupContext usual = location.context();
        context = new BackupContext(
                usual.nodeId(),
                usual.writer(),
                usual.bootId(),
                usual.product(),
                new Source(),
                usual.throttle(),
                0,
                usual.compression(),
                () -> now,
                usual.ticker(),
                usual.random(),
                new PieceSettings((at, rule) -> seriesLength, FILE_BYTES, directory.resolve("spool")),
                usual.adminApi(),
                new KnownFiles(),
                BackupOwnership.OF_ALL);
    }

    /** @param daily whether the daily cleanup follows, which looks at the whole location and would take most of the test's time */
    private void night(int day, int percent, boolean daily) throws Exception {
        now = TestLocation.START.plus(Duration.ofDays(day - 1L));
        replaceFiles(FILES * percent / 100);
        uploaded += backUp("day" + day);
        BackupExpiration expiration = new BackupExpiration(context, repository, JobControl.NONE);
        List<BackupId> expired = expiration.run(RetentionRule.of(POLICY));
        if (daily) {
            new LocationCleanup(context, repository.knowing(tombstones), TestLocation.jobs(), JobControl.NONE)
                    .run(Optional.empty(), expired, sweeps.routine(repository.location(), context.writer()));
        } else {
            SweepReadPolicy reading = sweeps.afterBackup(repository.location(), context.writer());
            new BackupDeletion(context, repository)
                    .finish(
                            expired,
                            expiration.newestMember().map(SeriesMarkName.Member::series),
                            reading,
                            JobControl.NONE);
        }
    }

    private void replaceFiles(int count) {
        List<Integer> numbers = new ArrayList<>(files.keySet());
        Collections.shuffle(numbers, random);
        numbers.stream().limit(count).forEach(files::remove);
        for (; files.size() < FILES; nextNumber++) {
            files.put(nextNumber, content(nextNumber));
        }
    }

    private static byte[] content(int number) {
        byte[] content = new byte[FILE_BYTES];
        new Random(number).nextBytes(content);
        return content;
    }

    /** Returns the bytes of the pieces that the backup has uploaded. */
    private long backUp(String id) throws Exception {
        BackupRequest request = new BackupRequest(
                new BackupId(id),
                repository.location(),
                List.of(),
                "token-" + id,
                now,
                Optional.of(TestLocation.RULE),
                BackupRequest.Requester.OPERATOR);
        StoreCapabilities capabilities = new StoreCapabilities(true, true);
        new BackupAttempt(
                        context,
                        new LocalTableWriter(),
                        request,
                        repository,
                        capabilities,
                        id,
                        JobControl.NONE,
                        AttemptGuards.NONE)
                .run();
        numbersByBackup.put(id, List.copyOf(files.keySet()));
        Manifest manifest = location.repository(location.store).manifests().existing(new BackupId(id));
        return manifest.addedBytes() - manifest.fileBytes();
    }

    private static long bytesIn(ObjectStore store) throws IOException {
        AtomicLong bytes = new AtomicLong();
        store.forEach(object -> bytes.addAndGet(object.bytes()));
        return bytes.get();
    }

    private void assertThatItRestores(String id) throws Exception {
        TestTables target = new TestTables(directory.resolve(id));

        DirectRestore.run(new RestoreId("restore"), location.repository(location.store), new BackupId(id), target);

        Path shard = directory.resolve(id).resolve("tables/data/restore/shards/0");
        try (Stream<Path> restored = Files.list(shard)) {
            assertThat(restored).hasSize(FILES);
        }
        for (int number : numbersByBackup.get(id)) {
            assertThat(Files.readAllBytes(shard.resolve(number + ".sst"))).isEqualTo(content(number));
        }
    }

    /** One table with one shard. */
    private final class Source implements BackupSource, TableSnapshot {

        @Override
        public List<TableName> tables() {
            return List.of(TABLE);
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
            return List.of(new Shard(files.entrySet().stream()
                    .map(file -> new ShardFile(
                            file.getKey() + ".sst", FILE_BYTES, () -> new ByteArrayInputStream(file.getValue())))
                    .toList()));
        }

        @Override
        public void close() {}
    }

    private record Shard(List<ShardFile> files) implements ShardSnapshot {

        @Override
        public ShardDescription description() {
            return ShardDescription.of(0);
        }
    }

    /** Counts requests by their kind, and the bytes of the files that are read. A listing counts once, not for each page. */
    private final class Traffic implements MemoryStore.Hook {

        final AtomicLong readBytes = new AtomicLong();
        private final Map<String, Long> requests = new TreeMap<>(); // guarded by this

        @Override
        public synchronized void before(Operation operation, String name) throws IOException {
            String kind = switch (operation) {
                case COMMIT, PUT_IF_ABSENT, REPLACE -> "PUT";
                case READ -> "GET";
                case STAT -> "HEAD";
                case DELETE -> "DELETE";
                case LIST -> name.contains(" after ") ? "" : "LIST";
                case CREATE, WRITE, ABORT, REMOVE_UNFINISHED, PROBE -> "";
            };
            boolean isInPieces = name.startsWith(ObjectStore.PIECES + "/");
            if (!kind.isEmpty()) {
                requests.merge(kind + " " + subjectOf(name, operation == Operation.LIST && isInPieces), 1L, Long::sum);
            }
            if (operation == Operation.READ) {
                ObjectStore store = isInPieces ? location.store.pieces() : location.store;
                ObjectName file = new ObjectName(name.substring(name.indexOf('/') + 1));
                readBytes.addAndGet(store.stat(file).map(StoredObject::bytes).orElse(0L));
            }
        }

        private static String subjectOf(String name, boolean listsPieces) {
            if (listsPieces || name.endsWith(".zst")) {
                return "piece";
            }
            return name.endsWith(".pieces") ? "list" : "other";
        }

        synchronized Map<String, Long> takeRequests() {
            Map<String, Long> taken = new TreeMap<>(requests);
            requests.clear();
            return taken;
        }
    }
}
