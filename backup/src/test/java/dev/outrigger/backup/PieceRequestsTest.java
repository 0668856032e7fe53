package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import dev.outrigger.testing.AgeKey;
import dev.outrigger.testing.StressRun;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of incremental backups, counted by the bucket. */
@Tag("slow")
class PieceRequestsTest {

    private static final String ROOT = "s3://backups/kv";
    private static final String STORAGE_CLASS = "x-amz-storage-class";

    @TempDir
    Path directory;

    private FakeS3 s3;
    private NodeAtRealStore at;

    @AfterEach
    void stop() throws Exception {
        at.close();
        s3.close();
    }

    @Test
    void anUnchangedGibibyteTakesAtMostAHundredRequestsAndARestoreOneForEachPiece() throws Exception {
        start(settings -> settings);
        addShardOfOneGibibyte();
        backUp("b1");
        int pieces = pieces().size();
        List<FakeS3.Call> backup = during(() -> backUp("b2"));
        List<FakeS3.Call> verification = during(() -> at.run(Method.POST, "/backups/b2/verify"));
        List<FakeS3.Call> restore =
                during(() -> assertThat(at.restore("b2", "")).startsWith("202"));

        StressRun.print(pieces + " pieces; requests: backup " + backup.size() + ", verification " + verification.size()
                + ", restore " + restore.size());
        assertThat(pieces).isGreaterThan(256);
        assertThat(backup.size()).isLessThanOrEqualTo(100);
        assertThat(backup)
                .as("the last request of the sweep")
                .anyMatch(call -> call.operation().equals("ListMultipartUploads")
                        && call.query().get("prefix").equals("kv/pieces/"));
        assertThat(verification.size()).isBetween(pieces, pieces * 11 / 10);
        assertThat(restore.size()).isBetween(pieces, pieces * 11 / 10);
    }

    @Test
    void aVerificationWithoutTheKeyTakesOneRequestForEachPiece() throws Exception {
        start(settings -> settings, builder -> builder.signingKey(new byte[32]).encryptTo(AgeKey.FIRST.recipient()));
        at.addLargeTable();
        backUp("b1");

        List<FakeS3.Call> verification = during(() -> at.run(Method.POST, "/backups/b1/verify"));

        assertThat(piecesOf(verification, ".*")).containsExactlyInAnyOrderElementsOf(pieces());
    }

    @Test
    void aSmallPieceKeepsTheDefaultClassAndNoPieceOfACheaperOneIsAskedFor() throws Exception {
        start(settings -> settings.storageClass("GLACIER_IR"));
        at.addLargeTable();
        backUp("b1");

        assertThat(pieces()).hasSizeGreaterThan(largePieces().size());
        assertThat(pieces())
                .filteredOn(key -> s3.header(key, STORAGE_CLASS).isPresent())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(largePieces());
        assertThat(piecesOf(during(() -> backUp("b2")), "HeadObject|GetObject")).isEmpty();
    }

    @Test
    void aBackupWarnsIfTheClassOfItsPiecesNeedsARestore() throws Exception {
        start(settings -> settings.storageClass("DEEP_ARCHIVE"));
        at.addLargeTable();

        assertThat(at.post("/backup", at.request("b1", ",\"rule\":\"default\"")))
                .contains("\"status\":\"completed\"", "each incremental backup stores all data again");
    }

    @Test
    void eachPieceThatMayBeArchivedIsAskedFor() throws Exception {
        start(settings -> settings.storageClass("INTELLIGENT_TIERING"));
        at.addLargeTable();
        backUp("b1");
        List<String> large = largePieces();
        s3.setHeader(large.subList(0, 1), "x-amz-archive-status", "ARCHIVE_ACCESS");

        assertThat(earlierPiecesAskedFor("b2")).containsExactlyInAnyOrderElementsOf(large);
        assertThat(largePieces()).hasSize(large.size() + 1);
    }

    @Test
    void onlyThePieceWithAnotherVersionIsAskedForAndSentAgain() throws Exception {
        start(settings -> settings);
        at.addLargeTable();
        backUp("b1");
        List<String> large = largePieces();
        s3.setHeader(large.subList(1, 2), "ETag", "\"other\"");

        assertThat(earlierPiecesAskedFor("b2")).containsExactly(large.get(1));
        assertThat(largePieces()).hasSize(large.size() + 1);
    }

    @Test
    void piecesThatNoListingHasAreAskedForAndUsedAgain() throws Exception {
        start(settings -> settings);
        at.addLargeTable();
        s3.fault = call -> Optional.of(FakeS3.Answer.xml("<ListBucketResult><KeyCount>0</KeyCount></ListBucketResult>"))
                .filter(any -> call.query().getOrDefault("prefix", "").matches("kv/pieces/\\w+~.*"));
        backUp("b1");
        List<String> large = largePieces();

        assertThat(earlierPiecesAskedFor("b2")).containsAll(large);
        assertThat(largePieces()).isEqualTo(large);
        assertThat(at.restore("b2", "")).startsWith("202");
    }

    @Test
    void aResponseThatAProxyHasCutIsNoDamage() throws Exception {
        start(settings -> settings);
        at.addLargeTable();
        backUp("b1");
        String piece = largePieces().get(0);
        FakeS3.Answer cut =
                new FakeS3.Answer(200, Map.of("ETag", s3.header(piece, "ETag").orElseThrow()), new byte[10]);
        AtomicBoolean wasCut = new AtomicBoolean();
        s3.fault = call -> Optional.of(cut).filter(any -> call.key().equals(piece) && !wasCut.getAndSet(true));

        assertThat(at.run(Method.POST, "/backups/b1/verify").string("status")).isEqualTo("fine");
        assertThat(wasCut).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PutObject", "GetObject"})
    void thePiecesOfOneShardAreTransferredAtTheSameTime(String operation) throws Exception {
        start(settings -> settings);
        at.addLargeTable();
        Map<String, Integer> before = at.data();
        Set<String> open = ConcurrentHashMap.newKeySet();
        AtomicBoolean overlapped = new AtomicBoolean();
        s3.fault = call -> {
            if (!piecesOf(List.of(call), operation).isEmpty()) {
                open.add(call.key());
                overlapped.compareAndSet(false, open.size() >= 3);
                try {
                    await().untilTrue(overlapped);
                } finally {
                    open.remove(call.key());
                }
            }
            return Optional.empty();
        };

        backUp("b1");
        at.node.tables.put("large", Map.of("0/data/noise", "other"));
        at.restore("b1", "");

        assertThat(overlapped).isTrue();
        assertThat(at.data()).isEqualTo(before);
    }

    /** Each large piece takes longer than an eighth of its time limit. */
    @Test
    void onASlowLinkOneLargePieceIsSentAtATime() throws Exception {
        start(settings -> settings.requestTimeout(Duration.ofSeconds(8)));
        at.addLargeTable();
        AtomicInteger open = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        s3.fault = call -> {
            if (call.body().length > 1 << 20) {
                most.accumulateAndGet(open.incrementAndGet(), Math::max);
                await().pollDelay(Duration.ofMillis(1_100)).until(() -> true);
                open.decrementAndGet();
            }
            return Optional.empty();
        };

        backUp("b1");

        assertThat(largePieces()).hasSize(3);
        assertThat(most).hasValue(1);
    }

    private void start(UnaryOperator<S3Settings.Builder> settings) throws IOException {
        start(settings, builder -> builder);
    }

    private void start(UnaryOperator<S3Settings.Builder> settings, UnaryOperator<BackupsBuilder> others)
            throws IOException {
        s3 = new FakeS3();
        at = new NodeAtRealStore(
                directory,
                ROOT,
                builder -> others.apply(builder)
                        .parallelShards(2)
                        .s3(settings.apply(s3.settings()).build())
                        .policy(BackupPolicy.at(ROOT).incremental(5)));
        for (TableName table : at.node.tables.tables()) {
            at.node.tables.remove(table);
        }
    }

    /** No two pieces are equal, but all are mostly zeroes, since the bucket is in memory. */
    private void addShardOfOneGibibyte() throws IOException {
        at.node.tables.put("large", Map.of("0/pages", ""));
        try (Stream<Path> files = Files.walk(directory.resolve("data"));
                RandomAccessFile file = new RandomAccessFile(
                        files.filter(path -> path.endsWith("pages"))
                                .findFirst()
                                .orElseThrow()
                                .toFile(),
                        "rw")) {
            file.setLength(1 << 30);
            for (long position = 0; position < file.length(); position += 1 << 20) {
                file.seek(position);
                file.writeLong(position);
            }
        }
    }

    private void backUp(String id) {
        at.node.clock.advance(Duration.ofSeconds(1));
        assertThat(at.post("/backup", at.request(id, ",\"rule\":\"default\""))).contains("\"status\":\"completed\"");
    }

    /** Returns the requests of an action, and of the jobs that follow it. */
    private List<FakeS3.Call> during(Runnable action) {
        awaitJobs();
        int before = s3.calls.size();
        action.run();
        awaitJobs();
        return s3.calls.stream().skip(before).toList();
    }

    private void awaitJobs() {
        await().until(() -> TestNode.json(at.node.get("/jobs")).objects("jobs").stream()
                .filter(job -> !job.string("type").equals("schedule"))
                .noneMatch(job -> job.string("state").matches("running|pending")));
    }

    private List<String> earlierPiecesAskedFor(String backup) {
        return piecesOf(during(() -> backUp(backup)), "HeadObject").stream()
                .filter(key -> !key.contains("~" + backup + "~"))
                .toList();
    }

    private List<String> pieces() {
        return piecesOf(s3.calls, "PutObject");
    }

    private List<String> largePieces() {
        return piecesOf(
                s3.calls.stream()
                        .filter(call -> call.body().length >= 128 << 10)
                        .toList(),
                "PutObject");
    }

    private static List<String> piecesOf(List<FakeS3.Call> calls, String operations) {
        return calls.stream()
                .filter(call -> call.operation().matches(operations))
                .map(FakeS3.Call::key)
                .filter(key -> key.contains(".zst"))
                .toList();
    }
}
