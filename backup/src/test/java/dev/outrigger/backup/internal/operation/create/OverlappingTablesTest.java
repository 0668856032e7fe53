package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StoredBackup;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.operation.create.SmallTables.Kind;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.RequestRounds;
import dev.outrigger.backup.internal.store.RequestRounds.Request;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small shards wait for the store together, also those of different tables. */
@Tag("integration")
class OverlappingTablesTest {

    @ParameterizedTest(name = "{0}, {1} tables of {2} shards, incremental: {3}")
    @CsvSource({
        "PAUSING, 1, 128, false, 12",
        "PAUSING, 1, 128, true, 24",
        "DETACHED, 1, 1, true, 4",
        "DETACHED, 64, 1, false, 14",
        "DETACHED, 64, 1, true, 16",
        "TOGETHER, 16, 4, false, 10",
        "TOGETHER, 16, 4, true, 16",
        "PAUSING, 4, 1, true, 16"
    })
    void manyShardsWaitAtOnceWhileFewAreRead(Kind kind, int tables, int shards, boolean incremental, int maxRounds)
            throws Exception {
        SmallTables host = new SmallTables(kind, tables, shards);
        host.isIncremental = incremental;
        host.backUp("b1");

        try (RequestRounds store = RequestRounds.at(host.store)) {
            assertThat(host.backUp("b2").status()).isEqualTo("completed");

            assertThat(store.rounds().stream().filter(round -> round.stream().anyMatch(this::isTransfer)))
                    .hasSizeLessThanOrEqualTo(maxRounds);
            assertThat(maxCommits(store)).isLessThanOrEqualTo(32);
        }
        assertThat(host.openFiles.max).isLessThanOrEqualTo(2);
        assertThat(host.openSnapshots.max).isLessThanOrEqualTo(kind == Kind.PAUSING ? 1 : 32);
        assertThat(host.openSnapshots.now).isZero();
        assertThat(host.callers).as("threads that take and close snapshots").hasSize(1);
    }

    @Test
    void aHostThatPassesOnTheSnapshotsOfDirectoriesIsAskedForOneAtATime() throws Exception {
        SmallTables host = new SmallTables(Kind.PASSED_ON, 4, 1);

        try (RequestRounds store = RequestRounds.at(host.store)) {
            assertThat(host.backUp("b1").status()).as("%s", store).isEqualTo("completed");
        }

        assertThat(host.openSnapshots.max).isOne();
    }

    @Test
    void theSearchForDamageReadsTheListsOfABackupAtOnce() throws Exception {
        SmallTables host = withLostListOfSecondBackup();

        try (RequestRounds store = RequestRounds.at(host.store)) {
            assertThat(host.backUp("b3").status()).isEqualTo("completed");

            assertThat(store.rounds())
                    .filteredOn(round ->
                            round.stream().anyMatch(request -> request.name().matches("shard-.*-b1.*")))
                    .hasSizeBetween(1, 4);
        }
    }

    @Test
    void aCanceledBackupEndsItsSearchForDamage() throws Exception {
        SmallTables host = withLostListOfSecondBackup();
        SeriesId series = TestRepository.repository(host.store)
                .manifests()
                .read(new BackupId("b1"))
                .orElseThrow()
                .series()
                .orElseThrow();
        AtomicBoolean isCanceled = new AtomicBoolean();
        before(host, (operation, name) -> isCanceled.compareAndSet(false, name.matches("shard-.*-b1.*")));
        host.control = new RecordingControl() {
            @Override
            public synchronized void throwIfStopped() {
                if (isCanceled.get()) {
                    throw new JobStoppedException(JobStoppedException.Reason.CANCELED);
                }
            }
        };

        assertThatThrownBy(() -> host.backUp("b3")).isInstanceOf(JobStoppedException.class);

        assertThat(TestRepository.repository(host.store).pieces().isDamaged(series))
                .isFalse();
    }

    private static SmallTables withLostListOfSecondBackup() throws Exception {
        SmallTables host = new SmallTables(Kind.PAUSING, 1, 16);
        host.isIncremental = true;
        host.backUp("b1");
        host.backUp("b2");
        host.store.delete(host.store.list("shard-0-t100-b2", "", 1).get(0).name());
        return host;
    }

    @Test
    void noEngineIsPausedWhileAnotherTableWaitsForTheStore() throws Exception {
        SmallTables host = new SmallTables(Kind.PAUSING, 2, 1);
        List<String> takenMeanwhile = new CopyOnWriteArrayList<>();
        try (RequestRounds store = RequestRounds.at(host.store)) {
            before(host, (operation, name) -> {
                store.before(operation, name);
                if (operation == Operation.COMMIT && name.contains("t100")) {
                    takenMeanwhile.addAll(host.taken);
                }
            });
            host.backUp("b1");
        }
        assertThat(takenMeanwhile).containsExactly("t100");
    }

    @Test
    void theSmallShardsOfAMemberWaitAtOnce(@TempDir Path spool) throws Exception {
        SkippingNode node = new SkippingNode(new ImmutableTables(), spool);
        node.seriesLength = 100; // With longer series, a request has fewer shards.
        IntStream.range(0, 32).forEach(shard -> node.tables.add("t", shard, "f" + shard, 10));
        node.isMember = true;
        node.parallelShards = 2;
        node.store.allowParallelRequests(32);
        AtomicInteger waiting = new AtomicInteger();
        node.hook = new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == Operation.COMMIT && name.startsWith("shard-")) {
                    waiting.incrementAndGet();
                    await().dontCatchUncaughtExceptions().until(() -> waiting.get() == 32);
                }
            }
        };

        assertThat(node.backUp()).hasSize(32);
    }

    private boolean isTransfer(Request request) {
        return request.operation() == Operation.COMMIT
                || (request.operation() == Operation.READ && request.name().matches("shard-.*-b1.*"))
                || (request.operation() == Operation.PUT_IF_ABSENT
                        && request.name().matches("t1.*|pieces/.*zst"));
    }

    private static long maxCommits(RequestRounds store) {
        return store.rounds().stream()
                .mapToLong(round -> round.stream()
                        .filter(request -> request.operation() == Operation.COMMIT)
                        .count())
                .max()
                .orElseThrow();
    }

    @Test
    void onlyOneLargeShardWaitsBesideTheParallelOnes() throws Exception {
        SmallTables host = new SmallTables(Kind.DETACHED, 3, 2);
        host.tables().forEach(table -> host.fileBytes.put(table.value(), 8 << 20));

        try (RequestRounds store = RequestRounds.at(host.store)) {
            host.backUp("b1");
            assertThat(maxCommits(store)).isBetween(2L, 3L);
        }
    }

    @Test
    void noTableBeginsBesideALargeOne() throws Exception {
        SmallTables host = new SmallTables(Kind.DETACHED, 2, 8);
        host.fileBytes.put("t100", 8 << 20);

        host.backUp("b1");

        assertThat(host.openSnapshots.max).isOne();
    }

    @ParameterizedTest
    @CsvSource({"100000, 1", "1000000, 2"})
    void furtherSnapshotsAreOpenedOnlyWhileTheyFitOnTheDisk(long freeBytes, int snapshots) throws Exception {
        SmallTables host = new SmallTables(Kind.DETACHED, 4, 1);

        try (RequestRounds store = RequestRounds.at(host.store);
                CrossAttemptState kept =
                        new CrossAttemptState(new SnapshotSpaceLimit(() -> freeBytes, () -> 0).newShare(() -> {}))) {
            assertThat(host.backUp("b1", kept).status()).as("%s", store).isEqualTo("completed");
        }
        assertThat(host.openSnapshots.max).isEqualTo(snapshots);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noShardIsBegunBeforeTheMetadataThatAloneNamesIt(boolean incremental) throws Exception {
        SmallTables host = new SmallTables(Kind.PAUSING, 2, 2);
        host.isIncremental = incremental;
        List<String> events = new CopyOnWriteArrayList<>();
        try (RequestRounds store = RequestRounds.at(host.store)) {
            before(host, (operation, name) -> {
                for (int i = name.startsWith("t101") ? 4 : 1; i > 0; i--) {
                    store.before(operation, name);
                }
                if (name.contains("t101") && (operation == Operation.CREATE || operation == Operation.PUT_IF_ABSENT)) {
                    events.add(name.substring(0, 4));
                }
            });
            host.backUp("b1");
        }
        assertThat(events).containsExactly("t101", "shar", "shar");
    }

    @ParameterizedTest
    @EnumSource
    void aFailedTableCostsOnlyItselfAndIsNotReadFurther(Kind kind) throws Exception {
        SmallTables host = new SmallTables(kind, 4, 8);
        AtomicInteger failures = new AtomicInteger();
        host.reader = table -> {
            if (table.equals("t101")) {
                failures.incrementAndGet();
                throw new IOException("bad disk");
            }
        };

        assertThat(failed(host.backUp("b1"))).containsExactly("t101");
        assertThat(failures).hasValueLessThanOrEqualTo(2);
        assertOnlyTables(host, 3, 8);
    }

    @ParameterizedTest
    @CsvSource({"TOGETHER, 16", "DETACHED, 10"})
    void eachStaleSnapshotIsTakenOnceMore(Kind kind, int snapshots) throws Exception {
        SmallTables host = new SmallTables(kind, 8, 1);
        host.reader = table -> {
            if (table.matches("t10[23]") && Collections.frequency(host.taken, table) == 1) {
                throw new StaleSnapshotException("data");
            }
        };

        assertThat(failed(host.backUp("b1"))).isEmpty();
        assertThat(host.taken).hasSize(snapshots);
        assertOnlyTables(host, 8, 1);
    }

    @Test
    void aSnapshotThatWasStaleBesideAnOutageIsNotReadAgain() throws Exception {
        SmallTables host = new SmallTables(Kind.DETACHED, 2, 1);
        CompletableFuture<Boolean> wasStale = new CompletableFuture<>();
        host.reader = table -> {
            if (table.equals("t101") && wasStale.complete(true)) {
                throw new StaleSnapshotException("data");
            }
        };

        resumeAfterOutage(host, name -> wasStale.join());

        assertThat(host.taken).containsExactly("t100", "t101", "t101");
        assertOnlyTables(host, 2, 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"TOGETHER", "DETACHED"})
    void tablesThatEndBesideAnOutageAreKept(Kind kind) throws Exception {
        SmallTables host = new SmallTables(kind, 6, 1);
        List<String> read = new CopyOnWriteArrayList<>();
        CompletableFuture<Boolean> allRead = new CompletableFuture<>();
        host.reader = table -> {
            read.add(table);
            if (read.size() == 6) {
                allRead.complete(true);
            }
        };

        resumeAfterOutage(host, name -> allRead.join() && name.contains("t100"));

        assertThat(read).hasSize(7).endsWith("t100");
        assertThat(host.taken).hasSize(6);
        assertOnlyTables(host, 6, 1);
    }

    private static void resumeAfterOutage(SmallTables host, Predicate<String> failsCommit) throws Exception {
        before(host, (operation, name) -> {
            if (operation == Operation.COMMIT && failsCommit.test(name)) {
                throw StoreException.of(new IOException("no answer"));
            }
        });
        try (CrossAttemptState kept = new CrossAttemptState()) {
            assertThatThrownBy(() -> host.backUp("b1", kept)).isInstanceOf(StoreException.class);
            before(host, (operation, name) -> {});
            assertThat(failed(host.backUp("b1", kept))).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TOGETHER", "DETACHED"})
    void aTableThatFillsTheStoreFailsNoneBesideIt(Kind kind) throws Exception {
        SmallTables host = new SmallTables(kind, 6, 1);
        host.fileBytes.put("t103", 1_000);
        CompletableFuture<Boolean> filled = new CompletableFuture<>();
        AtomicBoolean freed = new AtomicBoolean();
        before(host, (operation, name) -> {
            if (name.startsWith("shard-0-t103") && operation != Operation.STAT) {
                filled.complete(true);
                freed.compareAndSet(false, operation == Operation.DELETE);
            }
            if (operation == Operation.COMMIT && filled.join() && !freed.get()) {
                throw new StoreFullException("No space.", TestRepository.MEMORY, new IOException());
            }
        });

        assertThat(failed(host.backUp("b1"))).containsExactly("t103");
        assertOnlyTables(host, 5, 1);
    }

    @ParameterizedTest
    @EnumSource
    void aCanceledBackupLeavesNoFileAndNoSnapshot(Kind kind) throws Exception {
        SmallTables host = new SmallTables(kind, 20, 2);
        host.control = new RecordingControl() {
            @Override
            public synchronized void throwIfStopped() {
                if (bytes() > 100) {
                    throw new JobStoppedException(JobStoppedException.Reason.CANCELED);
                }
            }
        };

        assertThatThrownBy(() -> host.backUp("b1")).isInstanceOf(JobStoppedException.class);

        assertThat(stored(host).namesWithoutTombstone()).isEmpty();
        assertThat(stored(host).unfinished()).isZero();
        assertThat(host.openSnapshots.now).isZero();
    }

    @Test
    void aPhaseEndsOnlyWhenAllItsShardsAreDone() throws Exception {
        SmallTables host = new SmallTables(Kind.DETACHED, 20, 2);
        AtomicInteger announced = new AtomicInteger();
        host.control = new RecordingControl() {
            @Override
            public synchronized void phase(String name, long totalBytes, int totalShards) {
                assertThat(announced.getAndAdd(totalShards)).isEqualTo(shards());
            }

            @Override
            public void continuePhase(String name, long moreBytes, int moreShards) {
                announced.addAndGet(moreShards);
            }
        };

        assertThat(failed(host.backUp("b1"))).isEmpty();
        assertThat(announced).hasValue(40);
    }

    private interface Fault {
        void before(Operation operation, String name) throws IOException;
    }

    private static void before(SmallTables host, Fault fault) {
        host.store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                fault.before(operation, name);
            }
        });
    }

    private static List<String> failed(BackupOutcome outcome) {
        return outcome.tables().stream()
                .filter(table -> table.error().isPresent())
                .map(table -> table.name().value())
                .toList();
    }

    private static StoredBackup stored(SmallTables host) {
        return new StoredBackup(host.store, new BackupId("b1"));
    }

    private static void assertOnlyTables(SmallTables host, int tables, int shards) throws Exception {
        assertThat(stored(host).contents()).hasSize(tables);
        assertThat(stored(host).names()).hasSize(tables * (shards + 1) + 1);
        assertThat(stored(host).unfinished()).isZero();
        assertThat(host.openSnapshots.now).isZero();
    }
}
