package dev.outrigger.backup.internal.operation.create;

import static dev.outrigger.backup.TestRepository.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StoredBackup;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ParallelHook;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.file.TestDirectoryStore;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several backups are written to one location at once. */
@Tag("integration")
class ConcurrentBackupsTest {

    private static final int INTERLEAVINGS = 60;
    private static final int ROUNDS = 25;

    @TempDir
    Path directory;

    /** The tables of two nodes, with different contents. */
    private final List<TestTables> nodes = new ArrayList<>();

    @BeforeEach
    void nodes() throws Exception {
        for (int node = 0; node < 2; node++) {
            TestTables tables = new TestTables(directory.resolve("node-" + node));
            tables.put("t", Map.of("0/log", "t of " + node, "1/log", "more of " + node));
            tables.put("t-a", Map.of("0/log", "t-a of " + node));
            nodes.add(tables);
        }
    }

    private BackupAttempt attempt(int node, ObjectStore store, String id, String... tables) {
        List<TableName> names = Stream.of(tables).map(TableName::new).toList();
        return new BackupAttempt(
                BackupFixture.context(nodes.get(node), 1, "boot-" + node),
                new LocalTableWriter(),
                new BackupRequest(
                        new BackupId(id),
                        TestRepository.MEMORY,
                        names,
                        "token-" + node,
                        Instant.EPOCH,
                        Optional.empty(),
                        BackupRequest.Requester.OPERATOR),
                repository(store),
                new StoreCapabilities(true, true),
                "job-" + node,
                new RecordingControl(),
                AttemptGuards.NONE);
    }

    private static Set<String> files(String id, String... tables) {
        BackupNames names = new BackupNames(new BackupId(id));
        Set<String> files = new HashSet<>(Set.of(names.manifest().value()));
        for (String table : tables) {
            files.add(names.metadata(new TableName(table)).value());
            files.add(names.shard(new TableName(table), 0).value());
            if (table.equals("t")) {
                files.add(names.shard(new TableName(table), 1).value());
            }
        }
        return files;
    }

    /** Checks that one backup succeeded, that its files and no others exist, and that the other one got a conflict. */
    private static int winner(String when, List<Object> results) {
        assertThat(results).as(when).hasSize(2).hasAtLeastOneElementOfType(BackupOutcome.class);
        int winner = results.get(0) instanceof BackupOutcome ? 0 : 1;
        assertThat(((BackupOutcome) results.get(winner)).status()).isEqualTo("completed");
        assertThat(results.get(1 - winner)).as(when).isInstanceOf(BackupConflictException.class);
        return winner;
    }

    private void assertWonBy(int winner, String when, ObjectStore place) throws Exception {
        StoredBackup backup = new StoredBackup(place, new BackupId("b1"));
        assertThat(backup.names()).as(when).isEqualTo(files("b1", "t", "t-a"));
        assertThat(backup.unfinished()).as(when).isZero();
        assertThat(backup.contents())
                .as(when)
                .isEqualTo(Map.of(
                        new TableName("t"), Map.of("0/log", "t of " + winner, "1/log", "more of " + winner),
                        new TableName("t-a"), Map.of("0/log", "t-a of " + winner)));
    }

    @Test
    void onlyOneOfTwoBackupsWithOneIdSucceedsInAnyOrderOfSteps() throws Exception {
        int[] wins = new int[2];
        for (int seed = 0; seed < INTERLEAVINGS; seed++) {
            MemoryStore place = new MemoryStore();
            SeededScheduler turns = new SeededScheduler(seed, 2);
            List<Callable<BackupOutcome>> processes = new ArrayList<>();
            for (int node = 0; node < 2; node++) {
                MemoryStore store = place.newClient();
                store.setHook(turns.hookOf(node));
                processes.add(attempt(node, store, "b1")::run);
            }
            int winner = winner("seed " + seed, turns.run(processes));
            assertWonBy(winner, "seed " + seed, place);
            wins[winner]++;
        }
        assertThat(wins[0]).isPositive();
        assertThat(wins[1]).isPositive();
    }

    @Test
    void onlyOneOfTwoBackupsWithOneIdSucceedsInADirectory() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            for (int round = 0; round < ROUNDS; round++) {
                Path root = Files.createDirectory(directory.resolve("round-" + round))
                        .toRealPath();
                CyclicBarrier start = new CyclicBarrier(2);
                List<Future<BackupOutcome>> running = new ArrayList<>();
                for (int node = 0; node < 2; node++) {
                    int here = node;
                    running.add(threads.submit(() -> {
                        try (ObjectStore store = TestDirectoryStore.open(root)) {
                            start.await();
                            return attempt(here, store, "b1").run();
                        }
                    }));
                }
                List<Object> results = new ArrayList<>();
                for (Future<BackupOutcome> process : running) {
                    results.add(result(process));
                }
                int winner = winner("round " + round, results);
                try (ObjectStore store = TestDirectoryStore.open(root)) {
                    assertWonBy(winner, "round " + round, store);
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Object result(Future<?> process) throws InterruptedException {
        try {
            return process.get();
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    /** Table {@code t} of {@code a-b} can have the same metadata and first archive as table {@code t-a} of {@code b}. */
    @Test
    void twoBackupsThatCouldHaveTheSameFileNamesBothSucceed() throws Exception {
        for (int seed = 0; seed < INTERLEAVINGS; seed++) {
            String when = "seed " + seed;
            MemoryStore place = new MemoryStore();
            SeededScheduler turns = new SeededScheduler(seed, 2);
            MemoryStore first = place.newClient();
            first.setHook(turns.hookOf(0));
            MemoryStore second = place.newClient();
            second.setHook(turns.hookOf(1));
            List<Object> results =
                    turns.run(List.of(attempt(0, first, "a-b", "t")::run, attempt(1, second, "b", "t-a")::run));
            assertThat(results).as(when).allMatch(BackupOutcome.class::isInstance);
            assertThat(new StoredBackup(place, new BackupId("a-b")).contents())
                    .as(when)
                    .isEqualTo(Map.of(new TableName("t"), Map.of("0/log", "t of 0", "1/log", "more of 0")));
            assertThat(new StoredBackup(place, new BackupId("b")).contents())
                    .as(when)
                    .isEqualTo(Map.of(new TableName("t-a"), Map.of("0/log", "t-a of 1")));
            assertThat(place.list("", "", 100)).as(when).hasSize(9);
        }
    }

    /** An object store needs 20 ms for each request, and a table can have 10,000 shards. */
    @Test
    void theFilesOfSeveralShardsAreLookedUpAtOnce() throws Exception {
        for (boolean written : new boolean[] {false, true}) {
            MemoryStore place = new MemoryStore();
            MemoryStore store = place.newClient();
            store.allowParallelRequests(2);
            ParallelHook hook = new ParallelHook(MemoryStore.Operation.STAT, place, written);
            store.setHook(hook);
            new BackupAttempt(
                            BackupFixture.context(nodes.get(0), 2, "boot"),
                            new LocalTableWriter(),
                            new BackupFixture(directory.resolve("fixture-" + written)).request("t"),
                            repository(store),
                            new StoreCapabilities(true, true),
                            "job",
                            new RecordingControl(),
                            AttemptGuards.NONE)
                    .run();
            assertThat(hook.hasSeenTwoAtOnce()).as("written: " + written).isTrue();
        }
    }
}
