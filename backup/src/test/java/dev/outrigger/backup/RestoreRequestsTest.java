package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.RequestRounds;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.StressRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of jobs that read many small shards, and their longest chain. */
@Tag("slow")
class RestoreRequestsTest {

    private static final String AT = "{\"location\":\"" + TEST_LOCATION + "\"}";
    private static final String RESTORE = backupRequest("b1", "\"restore_mode\":\"overwrite\"");

    /** For the marker, the manifest and the results, and for a busy machine. */
    private static final int FIXED = 60;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"1,1024,false", "1,1024,true", "256,1,false", "256,1,true"})
    void smallShardsAndTablesDoNotWaitForEachOther(int tables, int shards, boolean incremental) throws Exception {
        BackupPolicy policy = BackupPolicy.at(TEST_LOCATION);
        try (TestNode node = new TestNode(
                directory, builder -> builder.parallelShards(2).policy(incremental ? policy.incremental(5) : policy))) {
            fill(node.tables, tables, shards);
            node.tables.allowTestRestores();
            node.start().post("/backup", backupRequest("b1", "\"rule\":\"default\""));
            awaitJobs(node::get);
            // An incremental backup has its small lists and metadata in the manifest, and one piece for each shard.
            int files = incremental ? 0 : tables + tables * shards;
            int pieces = incremental ? tables * shards : 0;
            String what = tables + " tables of " + shards + " shards, incremental " + incremental + ": ";

            assertCost(node, what, "/backups/b1/verify", AT, 2 * files + pieces);
            assertCost(node, what, "/backups/b1/prove", AT, 2 * files + pieces);
            // The plan reads the files of metadata too.
            assertCost(node, what, "/restore", RESTORE, 2 * files + (incremental ? pieces : tables));
            assertThat(node.tables.contents(new TableName("t0")).orElseThrow()).containsEntry("shards/0/file", "0 0");
        }
    }

    @Test
    void aMemberReadsTheManifestOnceAndThenAllItsTablesTogether() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder.parallelShards(2))) {
            TestCluster.Node coordinator = cluster.node("n1");
            assertThat(coordinator.post("/backup", backupRequest("b1"))).startsWith("200");
            try (RequestRounds recorded = RequestRounds.at(cluster.node("n2").store)) {
                coordinator.await(jobIdOf(coordinator.post("/restore", RESTORE)), "completed");

                assertThat(recorded.requests())
                        .as("the manifest, two tables and three shards")
                        .hasSize(6)
                        .doesNotHaveDuplicates();
                assertThat(recorded.rounds()).hasSizeLessThanOrEqualTo(3);
            }
        }
    }

    private static void fill(TestTables host, int tables, int shards) throws IOException {
        for (TableName table : host.tables()) {
            host.remove(table);
        }
        for (int table = 0; table < tables; table++) {
            Map<String, String> files = new HashMap<>();
            for (int shard = 0; shard < shards; shard++) {
                files.put(shard + "/file", table + " " + shard);
            }
            host.put("t" + table, files);
        }
    }

    private static void assertCost(TestNode node, String what, String path, String body, int requests) {
        try (RequestRounds recorded = RequestRounds.at(node.store())) {
            String job = jobIdOf(node.post(path, body));
            awaitJobs(node::get);
            node.await(job, "completed");

            StressRun.print(what + path + " " + recorded.requests().size() + " requests, "
                    + recorded.rounds().size() + " rounds");
            assertThat(recorded.requests().size()).isBetween(requests, requests + FIXED);
            assertThat(recorded.rounds().size()).isLessThan(requests / 16 + FIXED);
        }
    }

    private static void awaitJobs(UnaryOperator<String> get) {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> TestNode.json(get.apply("/jobs")).objects("jobs").stream()
                        .filter(job -> !job.string("type").equals("schedule"))
                        .noneMatch(job -> job.string("state").matches("running|pending")));
    }
}
