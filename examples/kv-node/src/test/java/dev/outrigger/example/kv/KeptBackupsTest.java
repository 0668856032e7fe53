package dev.outrigger.example.kv;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.ScheduledNode.Switch;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories of nodes that share a directory for their backups, after which every good backup must still exist. */
@Tag("slow")
final class KeptBackupsTest {

    private static final String RULE = "\"rule\":\"default\"";

    @TempDir
    private static Path directory;

    private static final List<NodeProcess> NODES = new ArrayList<>();

    /** The location of one test. A rule of each node keeps two backups there. */
    private enum Place {
        TABLES,
        NODES,
        DAMAGE,
        VERIFICATION,
        DROPPED,
        IDS;

        private DirectoryLocation location() {
            return new DirectoryLocation(directory.resolve(name()));
        }

        private String url() {
            return location().url();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        for (Place place : Place.values()) {
            Files.createDirectory(place.location().directory());
        }
        NODES.add(launch("one"));
        NODES.add(launch("other"));
        NODES.forEach(NodeProcess::awaitReadiness);
        NodeContent.begin(one(), new Generation(0, false));
    }

    @AfterAll
    static void close() {
        NODES.forEach(NodeProcess::close);
        NODES.clear();
    }

    private static NodeProcess launch(String name) throws IOException {
        return ScheduledNode.launch(
                Files.createDirectories(directory.resolve(name)),
                Stream.of(Place.values()).map(Place::url).toList(),
                Optional.empty(),
                List.of(),
                List.of("--backup-root=" + directory));
    }

    private static NodeProcess one() {
        return NODES.get(0);
    }

    private static NodeProcess other() {
        return NODES.get(1);
    }

    /** Makes a backup, and waits until all rules have been applied. */
    private static void backUp(NodeProcess node, Place place, String id, String... more) {
        HttpResponse<String> made = node.post("/api/v1/backup", request(place, id, more));
        assertThat(made.statusCode()).as(made.body()).isEqualTo(200);
        collectGarbage(node, place);
    }

    private static String request(Place place, String id, String... more) {
        String fields = more.length == 0 ? "" : "," + String.join(",", more);
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + place.url() + "\"" + fields + "}";
    }

    private static void collectGarbage(NodeProcess node, Place place) {
        run(node, "/api/v1/gc", place);
        NodeJobs.awaitAll(node);
    }

    private static void run(NodeProcess node, String route, Place place) {
        HttpResponse<String> begun = node.post(route, "{\"location\":\"" + place.url() + "\"}");
        assertThat(begun.statusCode()).as(begun.body()).isEqualTo(202);
        NodeJobs.Job job = NodeJobs.awaitEnd(node, NodeJobs.json(begun).string("job_id"));
        assertThat(job.state()).as("%s", job).isEqualTo("completed");
    }

    private static List<JsonObject> list(NodeProcess node, String location) {
        return NodeJobs.json(node.get("/api/v1/backups?location=" + location)).objects("backups");
    }

    /** Returns the backups that a node lists, as {@code id=status}. */
    private static List<String> list(NodeProcess node, Place place) {
        return list(node, place.url()).stream()
                .map(backup -> backup.string("backup_id") + "=" + backup.string("status"))
                .sorted()
                .toList();
    }

    @Test
    void backupsOfOneTableNeverPushOutThoseOfAllTables() {
        backUp(one(), Place.TABLES, "full-1", RULE);
        backUp(one(), Place.TABLES, "full-2", RULE);
        String lower = "\"table_names\":[\"lower\"]";
        backUp(one(), Place.TABLES, "manual-1", lower);
        backUp(one(), Place.TABLES, "manual-2", lower);
        assertThat(list(one(), Place.TABLES))
                .containsExactly("full-1=completed", "full-2=completed", "manual-1=completed", "manual-2=completed");
        backUp(one(), Place.TABLES, "ruled-1", lower, RULE);
        backUp(one(), Place.TABLES, "ruled-2", lower, RULE);
        assertThat(list(one(), Place.TABLES))
                .containsExactly(
                        "full-2=completed",
                        "manual-1=completed",
                        "manual-2=completed",
                        "ruled-1=completed",
                        "ruled-2=completed");
    }

    @Test
    void twoNodesWithTheSameRuleKeepEachOthersBackups() {
        backUp(one(), Place.NODES, "one", RULE);
        for (String id : List.of("other-1", "other-2", "other-3")) {
            backUp(other(), Place.NODES, id, RULE);
        }
        assertThat(list(one(), Place.NODES)).containsExactly("one=completed", "other-2=completed", "other-3=completed");
    }

    @Test
    void aTableThatACommandHasDroppedKeepsNoBackup() {
        backUp(other(), Place.DROPPED, "b1", RULE);
        String renamed = "\"table_names\":[\"lower\"],\"rename\":{\"lower\":\"copy\"}";
        HttpResponse<String> restore = other().post("/api/v1/restore", request(Place.DROPPED, "b1", renamed));
        assertThat(restore.statusCode()).as(restore.body()).isEqualTo(202);
        NodeJobs.awaitAll(other());
        backUp(other(), Place.DROPPED, "b2", RULE);
        NodeContent.drop(other(), "copy");
        NodeJobs.awaitAll(other());
        backUp(other(), Place.DROPPED, "b3", RULE);
        backUp(other(), Place.DROPPED, "b4", RULE);
        assertThat(list(other(), Place.DROPPED)).containsExactly("b3=completed", "b4=completed");
    }

    @Test
    void damageThatOneNodeFindsCountsForTheRuleOfAnother() throws Exception {
        backUp(one(), Place.DAMAGE, "good", RULE);
        backUp(one(), Place.DAMAGE, "damaged", RULE);
        damage(Place.DAMAGE, "shard-0-lower-damaged.tar.zst");
        run(other(), "/api/v1/backups/damaged/verify", Place.DAMAGE);
        assertThat(list(one(), Place.DAMAGE)).containsExactly("damaged=damaged", "good=completed");
        backUp(one(), Place.DAMAGE, "newest", RULE);
        assertThat(list(one(), Place.DAMAGE)).containsExactly("damaged=damaged", "good=completed", "newest=completed");
    }

    @Test
    void damageThatAVerificationFindsIsLoggedWithBackupAndFileAndCounted() throws Exception {
        String file = "shard-0-lower-b1.tar.zst";
        backUp(one(), Place.VERIFICATION, "b1");
        damage(Place.VERIFICATION, file);
        run(one(), "/api/v1/backups/b1/verify", Place.VERIFICATION);
        assertThat(one().log().lines())
                .anyMatch(line -> line.contains(" WARN ") && line.contains("Backup b1: file " + file + " is corrupt"));
        assertThat(one().get("/metrics").body()).containsPattern("outrigger_backup_shards\\{state=\"corrupt\"} [1-9]");
    }

    /** Changes one byte of a file. */
    private static void damage(Place place, String name) throws IOException {
        Path file = place.location().directory().resolve(name);
        byte[] content = Files.readAllBytes(file);
        content[content.length / 2] ^= 1;
        Files.write(file, content);
    }

    @Test
    void aNodeLeavesTheRunningBackupOfAnotherWithTheSameIdAlone() throws Exception {
        Path twin = Files.createDirectories(directory.resolve("twin/data"));
        Files.copy(directory.resolve("one/data/node-id"), twin.resolve("node-id"));
        Switch.NO_TRANSFERS.on(directory.resolve("one"));
        one().post("/api/v1/backup?wait=0", request(Place.IDS, "running"));
        await().until(() -> Place.IDS.location().names().contains("running-cluster-inprogress.json"));
        try (NodeProcess second = launch("twin")) {
            second.awaitService(); // It has no data and finds backups under its name, so it does not get ready.
            backUp(second, Place.IDS, "second");
        }
        Switch.NO_TRANSFERS.off(directory.resolve("one"));
        NodeJobs.awaitAll(one());
        run(one(), "/api/v1/backups/running/verify", Place.IDS);
        assertThat(list(one(), Place.IDS)).containsExactly("running=completed", "second=completed");
    }

    @Test
    void aClockThatWasWrongOnceNeitherStopsTheScheduleNorDeletesLaterBackups() throws Exception {
        Path data = Files.createDirectory(directory.resolve("clock"));
        String location = fileUrl(Files.createDirectory(directory.resolve("scheduled")));
        Switch.WRONG_CLOCK.on(data);
        try (NodeProcess node = launchScheduled(data, location)) {
            awaitBackups(node, location, 1, true);
        }
        Switch.WRONG_CLOCK.off(data);
        try (NodeProcess node = launchScheduled(data, location)) {
            awaitBackups(node, location, ScheduledNode.KEPT, false);
        }
    }

    private static NodeProcess launchScheduled(Path data, String location) {
        return ScheduledNode.launch(
                        data,
                        List.of(location),
                        Optional.of(Duration.ofSeconds(1)),
                        List.of(),
                        List.of("--backup-root=" + directory))
                .awaitReadiness();
    }

    /** Waits until there are some backups, and all or none are from the future. */
    private static void awaitBackups(NodeProcess node, String location, int count, boolean fromFuture) {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        await("backups").until(() -> {
            List<Boolean> found = list(node, location).stream()
                    .map(backup -> Instant.parse(backup.string("timestamp")).isAfter(tomorrow))
                    .toList();
            return found.size() >= count && !found.contains(!fromFuture);
        });
    }
}
