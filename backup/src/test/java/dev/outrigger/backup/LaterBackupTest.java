package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.RequestRounds;
import dev.outrigger.backup.internal.store.RequestRounds.Request;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.StressRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a later backup asks of its store, from the operator's request until its lock is removed. */
@Tag("integration")
class LaterBackupTest {

    private static final String BUCKET = "s3://backups/kv";

    /** For one table of one shard with one new piece. */
    private static final int MAX_REQUESTS = 36 + 4 + 2;

    private static final int MAX_ROUNDS = 32;

    @TempDir
    Path directory;

    private Operator operator;
    private int position;

    @Test
    void anOperatorWhoAllowsOneShardGetsOneRequestAtATime() throws Exception {
        try (TestNode node = new TestNode(directory, builder -> builder.parallelShards(1)).start();
                RequestRounds recorder = RequestRounds.at(node.store())) {
            node.backUp("b1");

            assertThat(recorder.rounds())
                    .isNotEmpty()
                    .allMatch(round -> round.stream()
                                    .filter(request -> request.name().contains("b1"))
                                    .count()
                            <= 1);
        }
    }

    @Test
    void theHundredthBackupOfASeriesCostsAsMuchAsTheSecond() throws Exception {
        try (TestNode node = new TestNode(
                        directory,
                        builder -> builder.policy(BackupPolicy.at(TEST_LOCATION).incremental(100)))
                .start()) {
            begin(node, TEST_LOCATION);
            List<List<Request>> second = rounds(2);
            List<List<Request>> hundredth = rounds(100);

            assertThat(Set.copyOf(operator.listed("series").values())).hasSize(1);
            assertThat(count(hundredth)).isEqualTo(count(second)).isLessThanOrEqualTo(MAX_REQUESTS);
            assertThat(second).hasSizeLessThanOrEqualTo(MAX_ROUNDS);
            assertThat(hundredth).hasSizeLessThanOrEqualTo(MAX_ROUNDS);
        }
    }

    @Test
    void newShardsAndTablesNeedNoOlderManifests() throws Exception {
        try (FakeS3 s3 = new FakeS3();
                NodeAtRealStore at = inBucket(s3)) {
            calls(s3, 3);
            for (int table = 0; table < 8; table++) {
                at.node.tables.put("new-" + table, Map.of("0/data", "a", "1/data", "b"));
            }

            assertThat(calls(s3, 4)).noneMatch(call -> call.matches("GetObject .*" + id(2) + ".*"));
            assertThat(calls(s3, 5)).hasSizeLessThanOrEqualTo(MAX_REQUESTS + 8 * (2 + 2 * 4));
        }
    }

    /** With Object Lock, the dates of each member's file and manifest are read twice. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"false, 0", "true, 4"})
    void aBucketCountsTheSame(boolean hasObjectLock, int perMember) throws Exception {
        try (FakeS3 s3 = new FakeS3()) {
            String until = Instant.now().plus(Duration.ofDays(3_000)).toString();
            if (hasObjectLock) {
                s3.defaultRetention = key ->
                        Map.of("x-amz-object-lock-mode", "COMPLIANCE", "x-amz-object-lock-retain-until-date", until);
            }
            try (NodeAtRealStore at = inBucket(s3)) {
                List<String> second = calls(s3, 2);
                List<String> hundredth = calls(s3, 100);

                StressRun.print(
                        "Object Lock: " + hasObjectLock + ", requests: " + second.size() + " and " + hundredth.size());
                assertThat(Set.copyOf(
                                new Operator(at.node, BUCKET).listed("series").values()))
                        .hasSize(1);
                assertThat(second).hasSizeLessThanOrEqualTo(hasObjectLock ? 50 : MAX_REQUESTS);
                assertThat(hundredth).hasSize(second.size() + 98 * perMember);
            }
        }
    }

    private NodeAtRealStore inBucket(FakeS3 s3) throws IOException {
        NodeAtRealStore at = new NodeAtRealStore(
                directory,
                BUCKET,
                builder -> builder.s3(s3.settings().build())
                        .policy(BackupPolicy.at(BUCKET).incremental(100)));
        begin(at.node, BUCKET);
        return at;
    }

    private void begin(TestNode node, String location) throws IOException {
        operator = new Operator(node, location);
        for (TableName table : node.tables.tables()) {
            node.tables.remove(table);
        }
    }

    /** Has two dashes, as the id of a scheduled backup does. */
    private static String id(int position) {
        return "hourly-" + position + "-0a1b";
    }

    private void backUpUntil(int last) throws IOException {
        while (position < last) {
            operator.node().tables.put("users", Map.of("0/data/log", "record " + ++position));
            operator.backUp(id(position));
        }
    }

    private List<List<Request>> rounds(int at) throws IOException {
        backUpUntil(at - 1);
        try (RequestRounds recorder = RequestRounds.at(operator.node().store())) {
            backUpUntil(at);
            Request unlock = new Request(MemoryStore.Operation.DELETE, id(at) + "-cluster-inprogress.json");
            List<List<Request>> rounds =
                    recorder.rounds().subList(0, recorder.rounds().indexOf(List.of(unlock)) + 1);
            StressRun.print("position " + at + ": " + count(rounds) + " requests in " + rounds.size() + " rounds");
            assertThat(rounds).isNotEmpty();
            return rounds;
        }
    }

    private static int count(List<List<Request>> rounds) {
        return rounds.stream().mapToInt(List::size).sum();
    }

    private List<String> calls(FakeS3 s3, int at) throws IOException {
        backUpUntil(at - 1);
        s3.calls.clear();
        backUpUntil(at);
        List<String> calls = s3.calls.stream()
                .map(call -> call.operation() + " " + call.key())
                .toList();
        int unlock = calls.indexOf("DeleteObject kv/" + id(at) + "-cluster-inprogress.json");
        assertThat(unlock).isPositive();
        return calls.subList(0, unlock + 1);
    }
}
