package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests that a node sends to a bucket with many backups. */
@Tag("slow")
class ManyBackupsCostTest {

    private static final String ROOT = "s3://backups/kv";
    private static final String RULE = ",\"rule\":\"default\"";
    private static final int BACKUPS = 500;

    private final MemoryStore memory = new MemoryStore();

    @TempDir
    Path directory;

    private FakeS3 s3;
    private NodeAtRealStore at;

    @BeforeEach
    void startBucket() throws IOException {
        s3 = new FakeS3();
    }

    @AfterEach
    void stop() throws Exception {
        at.close();
        s3.close();
    }

    /** Writes the backups to memory, which is faster, and copies them to the bucket. */
    private void fill(UnaryOperator<BackupsBuilder> settings, String fields) throws Exception {
        at = new NodeAtRealStore(directory, ROOT, builder -> settings.apply(builder.opener(any -> memory)));
        for (int i = 1; i <= BACKUPS; i++) {
            backUp(i, fields);
        }
        at.close();
        copy(memory, "kv/");
        copy(memory.pieces(), "kv/pieces/");
    }

    private void copy(ObjectStore store, String prefix) throws IOException {
        store.forEach(object -> s3.add(
                prefix + object.name(),
                store.read(object.name(), Integer.MAX_VALUE).orElseThrow()));
    }

    private void backUp(int number, String fields) throws IOException {
        at.node.clock.advance(Duration.ofSeconds(1));
        at.node.tables.put("users", Map.of("0/data/c", "version " + number / 3));
        assertThat(at.post("/backup", at.request("b" + number, fields))).startsWith("200");
    }

    private void start(UnaryOperator<BackupsBuilder> settings) throws IOException {
        at = new NodeAtRealStore(
                directory,
                ROOT,
                builder -> settings.apply(builder.s3(s3.settings().build())));
        awaitCleanups();
    }

    private void awaitCleanups() {
        await().until(() ->
                at.node.jobs("gc").stream().allMatch(job -> job.string("state").equals("completed")));
    }

    private void assertRequests(int most, int mostManifests) {
        assertThat(s3.calls).hasSizeLessThanOrEqualTo(most);
        assertThat(s3.calls)
                .filteredOn(call ->
                        call.operation().equals("GetObject") && call.key().endsWith("-cluster-metadata.json"))
                .hasSizeLessThanOrEqualTo(mostManifests);
        s3.calls.clear();
    }

    /** Incremental backups cost a few more requests for each series. */
    @ParameterizedTest
    @CsvSource({"false, 50", "true, 60"})
    void aDeletionAndACleanupDoNotReadTheOtherBackups(boolean incremental, int most) throws Exception {
        BackupPolicy full = BackupPolicy.at(ROOT).keepLast(BACKUPS);
        BackupPolicy policy = incremental ? full.incremental(100) : full;
        fill(builder -> builder.policy(policy), RULE);

        start(builder -> builder.policy(policy));
        assertRequests(BACKUPS + 100, BACKUPS + 10);

        at.run(Method.POST, "/gc");
        assertRequests(most, 0);

        backUp(BACKUPS + 1, RULE); // The rule then deletes b1, which all the others justify.
        awaitCleanups();
        assertRequests(BACKUPS + 150, BACKUPS + 30);

        at.run(Method.DELETE, "/backups/b249");
        assertRequests(most, 10);

        at.run(Method.POST, "/gc");
        assertRequests(most, 1);
    }
}
