package dev.outrigger.example.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The option {@code --backup-incremental}, on three processes of raft-kv. */
@Tag("slow")
class IncrementalClusterTest {

    /** A hash tag: all keys are in one shard. */
    private static final String PREFIX = "{large}:";

    private static final int KEYS = 64;
    private static final int RANDOM_BYTES = 32 << 10;
    private static final long ALL_BYTES = (long) KEYS * RANDOM_BYTES;
    private static final int MAX_TRIES = 3;

    @TempDir
    private Path directory;

    private ClusterProcesses cluster;
    private BackupClient client;
    private int backups;

    /** The shard with the keys, in one backup. */
    private record Stored(String backup, String series, int shard, String node, long addedBytes) {}

    @Test
    void laterBackupsAddLittleAndAreRestoredAlsoAfterTheLeaderHasChanged() throws IOException {
        Path root = Files.createDirectory(directory.resolve("incremental"));
        try (ClusterProcesses started = ClusterProcesses.ofThree(
                directory, "--backup-root=" + root, "--backup-minutes=1d", "--backup-incremental=10")) {
            cluster = started;
            client = new BackupClient(cluster, root.toString());
            for (int key = 0; key < KEYS; key++) {
                set("n1", PREFIX + key, value(key));
            }
            Stored first = backUp("n1");
            assertThat(first.addedBytes()).isGreaterThan(ALL_BYTES);
            Stored before = smallBackup("n2");

            replaceLeader(before.shard());
            backUp("n3");
            Stored after = smallBackup("n1");

            assertThat(after.node()).isNotEqualTo(before.node());
            assertThat(after.series()).isEqualTo(before.series()).isEqualTo(first.series());
            assertRestores(before);
            assertRestores(after);
        }
    }

    private Stored backUp(String coordinator) {
        String id = "b" + ++backups;
        set(coordinator, PREFIX + "backup", id);
        assertCompletes(coordinator, client.startBackupOfRule(coordinator, id));
        JsonObject manifest =
                JsonReader.object(client.manifest(id).getBytes(UTF_8), 1 << 20).object("manifest");
        JsonObject shard = manifest.objects("tables").stream()
                .flatMap(table -> table.objects("shards").stream())
                .max(Comparator.comparingLong(each -> each.longValue("raw_bytes")))
                .orElseThrow();
        return new Stored(
                id,
                manifest.string("series"),
                (int) shard.longValue("id"),
                shard.string("node"),
                shard.longValue("added_bytes"));
    }

    /** A compaction rewrites the shard, and an election selects another replica, so not every backup is small. */
    private Stored smallBackup(String coordinator) {
        Stored stored = backUp(coordinator);
        for (int tries = 1; tries < MAX_TRIES && stored.addedBytes() >= ALL_BYTES / 20; tries++) {
            stored = backUp(coordinator);
        }
        assertThat(stored.addedBytes()).isLessThan(ALL_BYTES / 20);
        return stored;
    }

    private void replaceLeader(int shard) {
        String leader = cluster.leaderOf(shard);
        cluster.kill(leader);
        set(leader.equals("n1") ? "n2" : "n1", PREFIX + "leader", "another");
        cluster.start(leader);
        cluster.awaitReady();
    }

    private void assertRestores(Stored stored) {
        assertThat(ask("n1", "FLUSHALL")).isEqualTo("+OK");
        assertCompletes("n2", client.startRestore("n2", stored.backup()));
        cluster.awaitReady();
        assertThat(ask("n3", "GET " + PREFIX + "backup")).isEqualTo(stored.backup());
        for (int key = 0; key < KEYS; key++) {
            assertThat(ask("n3", "GET " + PREFIX + key)).isEqualTo(value(key));
        }
    }

    private void assertCompletes(String node, String job) {
        assertThat(client.awaitEnd(node, job).string("state"))
                .as(() -> client.record(node, job))
                .isEqualTo("completed");
    }

    private void set(String node, String key, String value) {
        await(key).pollDelay(Duration.ZERO).until(() -> ask(node, "SET " + key + " " + value), "+OK"::equals);
    }

    private String ask(String node, String command) {
        return RespConnection.askOnce(cluster.resp(node), command);
    }

    private static String value(int key) {
        byte[] bytes = new byte[RANDOM_BYTES];
        new SplittableRandom(key).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
