package dev.outrigger.backup;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the bytes of jobs that meet an outage in the middle of their only shard, at a real directory and at a bucket. */
@Tag("slow")
class OutageCostTest {

    private static final int SHARD_BYTES = 64 << 20;

    /** The length of the shard after compression, nearly. */
    private static final int NOISE_BYTES = SHARD_BYTES / 4 * 3;

    /** A node that writes one shard at a time has two pieces under way, or one part. */
    private static final int UNDER_WAY = 2 * PieceSettings.MAX_PIECE_BYTES;

    @TempDir
    Path directory;

    /** What the job has read from the table, or has unpacked. */
    private final AtomicLong processed = new AtomicLong();

    /** The bytes that the bucket has received. An upload that it refuses several times counts once, and again when it is accepted. */
    private final AtomicLong sent = new AtomicLong();

    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    private FakeS3 s3;
    private NodeAtRealStore at;
    private String root;
    private volatile boolean isDown;

    @AfterEach
    void stop() throws Exception {
        at.close();
        s3.close();
    }

    @ParameterizedTest
    @CsvSource({"bucket,true", "bucket,false", "directory,true", "directory,false"})
    void anOutageInTheMiddleOfAShardCostsAboutOnePiece(String store, boolean incremental) throws Exception {
        start(store, incremental);
        Map<String, Integer> data = at.data();
        // The open file of a whole archive outlasts the outage, and so does a response that the bucket has begun.
        boolean readsWait = incremental;

        runThroughOutage("/backup?wait=0", at.request("b1", incremental ? ",\"rule\":\"default\"" : ""), true);
        assertThat(sent.get()).isLessThan(NOISE_BYTES * 102L / 100 + UNDER_WAY);

        String location = "{\"location\":\"" + root + "\"}";
        assertThat(runThroughOutage("/backups/b1/verify", location, readsWait).string("status"))
                .isEqualTo("fine");
        runThroughOutage("/backups/b1/prove", location, readsWait);
        at.node.tables.put("large", Map.of("0/data/noise", "lost"));
        runThroughOutage("/restore", at.request("b1", ",\"restore_mode\":\"overwrite\""), readsWait);
        assertThat(at.data()).isEqualTo(data);
    }

    private void start(String store, boolean incremental) throws IOException {
        s3 = new FakeS3();
        s3.fault = this::refuseIfDown;
        root = store.equals("bucket") ? "s3://backups/kv" : fileUrl(Files.createDirectory(directory.resolve("disk")));
        at = new NodeAtRealStore(directory, root, builder -> {
            builder.retryFor(OutageTracker.MAX_DURATION)
                    .parallelShards(1)
                    .s3(s3.settings().build())
                    .throttle(this::count);
            return incremental ? builder.policy(BackupPolicy.at(root).incremental(5)) : builder;
        });
        at.node.tables.allowTestRestores();
        for (TableName table : at.node.tables.tables()) {
            at.node.tables.remove(table);
        }
        byte[] noise = new byte[NOISE_BYTES];
        new Random(1).nextBytes(noise);
        at.node.tables.put("large", Map.of("0/data/noise", Base64.getEncoder().encodeToString(noise)));
    }

    /** The number of refusals depends on timing: one that overlaps the answer to another request looks like throttling, and is repeated at once. */
    private Optional<FakeS3.Answer> refuseIfDown(FakeS3.Call call) {
        boolean refuses = isDown;
        if (!refuses || refused.add(call.operation() + " " + call.key() + " " + call.query())) {
            sent.addAndGet(call.body().length);
        }
        return refuses ? Optional.of(FakeS3.Answer.error(503, "ServiceUnavailable")) : Optional.empty();
    }

    /** Begins the outage after a quarter of the shard, when readers have not yet fetched all the rest ahead. */
    private Duration count(int bytes) {
        long before = processed.getAndAdd(bytes);
        if (before >= 0 && before < SHARD_BYTES / 4 && before + bytes >= SHARD_BYTES / 4) {
            setDown(true);
        }
        return Duration.ZERO;
    }

    private synchronized void setDown(boolean down) {
        Path disk = directory.resolve("disk");
        Path away = directory.resolve("away");
        try {
            if (root.startsWith("file:")) {
                Files.move(down ? disk : away, down ? away : disk);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        isDown = down;
    }

    /** Runs a job, and checks that it has processed its shard only once. Returns its result. */
    private JsonObject runThroughOutage(String path, String body, boolean hasOutage) {
        await().until(() -> TestNode.json(at.node.get("/jobs")).objects("jobs").stream()
                .noneMatch(job -> job.string("state").equals("running")));
        long start = hasOutage ? 0 : Long.MIN_VALUE;
        processed.set(start);
        int earlierCalls = s3.calls.size();
        String job = TestNode.jobIdOf(at.post(path, body));
        if (hasOutage) {
            Outage.awaitWaiting(() -> at.node.job(job));
            setDown(false);
        }
        await().until(() -> {
            at.node.clock.advance(Duration.ofSeconds(Outage.isWaiting(at.node.job(job)) ? 8 : 0));
            return at.node.job(job).string("state").equals("completed");
        });

        assertThat(at.node.job(job).longValue("waits")).isZero();
        assertThat(processed.get() - start).as(path).isBetween((long) SHARD_BYTES, SHARD_BYTES * 101L / 100);
        assertThat(s3.calls.stream()
                        .skip(earlierCalls)
                        .filter(call -> call.operation().equals("GetObject")
                                && call.key().contains(".zst"))
                        .count())
                .as("only the requests that have failed are repeated")
                .isLessThanOrEqualTo(s3.keys("kv/pieces/").size() + 10L);
        return at.node.job(job).object("result");
    }
}
