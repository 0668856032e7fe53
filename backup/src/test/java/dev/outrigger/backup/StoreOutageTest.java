package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and restores while the store does not answer for ten minutes, again and again. */
@Tag("slow")
class StoreOutageTest {

    private static final int OUTAGES = 10;
    private static final Duration OUTAGE = Duration.ofMinutes(10);
    private static final TableName LARGE = new TableName("large");

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory).start();
        Map<String, String> files = new TreeMap<>();
        for (int shard = 0; shard < 20; shard++) {
            files.put(shard + "/log", "shard " + shard);
        }
        node.tables.put("large", files);
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    /** A store that does not answer for ten minutes after a random number of requests. Thread-safe. */
    private final class Outages implements Hook {

        private final Random random;
        private final int maxRequests;
        final Map<String, Integer> reads = new TreeMap<>();

        /** How often each shard was written. Attempts write under different names. */
        final Map<String, Integer> commits = new TreeMap<>();

        private int left = OUTAGES;
        private int requests;
        private Instant until = Instant.MIN;

        /** @param first the number of requests before the first outage */
        Outages(long seed, int first, int maxRequests) {
            this.random = new Random(seed);
            this.maxRequests = maxRequests;
            this.requests = first;
        }

        @Override
        public synchronized void before(Operation operation, String name) throws IOException {
            if (left > 0 && --requests == 0) {
                left--;
                requests = 1 + random.nextInt(maxRequests);
                until = node.clock.instant().plus(OUTAGE);
            }
            if (node.clock.instant().isBefore(until)) {
                throw new StoreException(StoreException.Kind.WAIT, "no answer");
            }
        }

        @Override
        public synchronized void after(Operation operation, String name) {
            if (operation == Operation.READ) {
                reads.merge(name, 1, Integer::sum);
            }
            if (operation == Operation.COMMIT) {
                commits.merge(name.replaceFirst("-b1.*", ""), 1, Integer::sum);
            }
        }

        synchronized int left() {
            return left;
        }
    }

    /** Lets time pass while the job waits. Fails if its progress decreases. */
    private JsonObject awaitEnd(String job) {
        AtomicLong done = new AtomicLong();
        Awaitility.await().until(() -> {
            if (node.job(job).string("state").equals("pending")) {
                node.advance(Duration.ofMinutes(1));
            }
            long now = node.job(job).object("progress").longValue("done_bytes");
            assertThat(now).isGreaterThanOrEqualTo(done.getAndSet(now));
            return node.job(job).optionalString("finished_at").isPresent();
        });
        JsonObject progress = node.job(job).object("progress");
        assertThat(progress.longValue("done_bytes")).isPositive().isEqualTo(progress.longValue("total_bytes"));
        return node.job(job);
    }

    @Test
    void aBackupWaitsForTheStoreAndSendsNoFinishedShardAgain() throws Exception {
        Outages outages = new Outages(20261223, 40, 40);
        node.store().setHook(outages);
        JsonObject job = awaitEnd(jobIdOf(node.post("/backup?wait=0", backupRequest("b1"))));
        node.store().setHook(StoreHooks.NONE);

        assertThat(job.string("state")).isEqualTo("completed");
        assertThat(job.object("result").string("status")).isEqualTo("completed");
        assertThat(job.longValue("waits")).isPositive();
        assertThat(outages.left()).isZero();
        assertThat(outages.commits)
                .hasSize(node.stored("b1").manifest().orElseThrow().shardCount())
                .allSatisfy((shard, commits) -> assertThat(commits).as(shard).isEqualTo(1));
        assertThat(outages.reads.keySet()).noneMatch(name -> name.startsWith("shard-"));
        assertThat(node.stored("b1").isLocked()).isFalse();
    }

    /** Begins a backup whose store answers no more after it has some shards, and returns its job, which waits. */
    private String waitingBackup() throws Exception {
        node.store().setHook(StoreHooks.failing(Operation.COMMIT, "19-large-b1.tar.zst"));
        String job = jobIdOf(node.post("/backup?wait=0", backupRequest("b1", "\"table_names\":[\"large\"]")));
        Awaitility.await().until(() -> node.job(job).longValue("waits") > 0);
        return job;
    }

    @Test
    void aBackupThatWaitsKeepsItsSnapshotUntilItIsCanceled() throws Exception {
        String job = waitingBackup();
        assertThat(node.tables.leftovers()).isNotEmpty();

        node.post("/jobs/" + job + "/cancel", "");
        node.await(job, "canceled");
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void aBackupThatIsCanceledWhenItBeginsToWaitKeepsNoSnapshot() throws Exception {
        CompletableFuture<String> job = new CompletableFuture<>();
        node.store().setHook(StoreHooks.failing(Operation.COMMIT, "19-large-b1.tar.zst"));
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("usable bytes")) {
                    node.post("/jobs/" + job.join() + "/cancel", "");
                }
            }
        });
        job.complete(jobIdOf(node.post("/backup?wait=0", backupRequest("b1"))));

        node.await(job.join(), "canceled");
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(node.stored("b1").isLocked()).isFalse();
    }

    @Test
    void aClosedNodeHasNoSnapshots() throws Exception {
        waitingBackup();
        node.close();
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void aBackupThatWaitsReleasesASnapshotThatHoldsATenthOfTheFreeSpace() throws Exception {
        node.tables.usableBytes(1_000);
        String job = waitingBackup();
        assertThat(node.tables.leftovers()).isEmpty();

        node.store().setHook(StoreHooks.NONE);
        assertThat(awaitEnd(job).object("result").string("status")).isEqualTo("completed");
    }

    /** The next attempt counted on shards that were removed already, and the whole backup failed. */
    @Test
    void aStoreThatFailsWhileTheFilesOfAFailedTableAreRemovedOnlyDelaysTheBackup() throws Exception {
        Path file = directory.resolve("data/tables/large/by-hand/shards/19/log");
        node.store().setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.CREATE && name.startsWith("shard-19-")) {
                    Files.writeString(file, "also in the snapshot", StandardOpenOption.APPEND);
                }
                if (operation == Operation.DELETE && name.startsWith("shard-10-")) {
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
            }
        });
        String job = jobIdOf(node.post("/backup?wait=0", backupRequest("b1")));
        Awaitility.await().until(() -> node.job(job).longValue("waits") > 0);
        node.store().setHook(StoreHooks.NONE);
        node.advance(Duration.ofMinutes(1));

        assertThat(node.await(job, "completed").object("result").string("status"))
                .isEqualTo("completed");
    }

    @Test
    void aRestoreWaitsForTheStoreAndDownloadsNoShardTwice() throws Exception {
        assertThat(node.backUp("b1")).startsWith("200 ");
        Map<String, String> before = node.tables.contents(LARGE).orElseThrow();
        node.tables.remove(LARGE);
        Outages outages = new Outages(20261223, 40, 6);
        node.store().setHook(outages);
        JsonObject job = awaitEnd(jobIdOf(node.post("/restore", backupRequest("b1", "\"table_names\":[\"large\"]"))));
        node.store().setHook(StoreHooks.NONE);

        assertThat(job.string("state")).isEqualTo("completed");
        assertThat(job.longValue("waits")).isPositive();
        assertThat(outages.left()).isLessThan(OUTAGES - 2);
        assertThat(node.tables.contents(LARGE).orElseThrow()).containsAllEntriesOf(before);
        outages.reads.keySet().removeIf(name -> !name.startsWith("shard-"));
        assertThat(outages.reads)
                .hasSize(20)
                .allSatisfy((name, reads) -> assertThat(reads).as(name).isEqualTo(1));
    }
}
