package dev.outrigger.example.kv;

import static dev.outrigger.testing.RecoveryDrill.LOCATION;
import static dev.outrigger.testing.RecoveryDrill.backupRequest;
import static dev.outrigger.testing.RecoveryDrill.content;
import static dev.outrigger.testing.RecoveryDrill.fill;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.ScheduledNode.Switch;
import dev.outrigger.example.kv.store.HashSlot;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.RecoveryDrill;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loses a table and then the whole node, and follows the guide to disaster recovery with nothing but the bucket and the keys. */
@Tag("slow")
class RecoveryDrillTest {

    private static final String SCHEDULE = "BACKUP_EVERY=3s";

    @TempDir
    Path directory;

    @Test
    void theGuideBringsBackATableAndANode() throws IOException {
        try (RecoveryDrill drill = RecoveryDrill.start(directory)) {
            Map<String, String> data;
            String writer;
            try (NodeProcess lost = startInterruptible(drill, "lost")) {
                data = restoreOneTable(drill, lost);
                lost.post("/api/v1/backup", backupRequest("tuesday"));
                writer = backups(lost).get(0).string("writer");
                beginABackupAndARestore(lost);
            }
            drill.guide().run("rm -r lost");

            String sameWriter = "BACKUP_WRITER=" + writer;
            try (NodeProcess notWaiting =
                    start(drill, "replacement", SCHEDULE, sameWriter, "BACKUP_WAIT_FOR_RESTORE=false")) {
                await("empty backups above the real one")
                        .until(() -> ids(backups(notWaiting)).indexOf("tuesday") >= ScheduledNode.KEPT);
            }
            try (NodeProcess replacement =
                    launch(drill, "replacement", SCHEDULE, sameWriter, "BACKUP_WAIT_FOR_RESTORE=true")) {
                restoreNode(drill, replacement, writer);
                assertThat(content(replacement.respPort())).isEqualTo(data);
                assertThat(ids(backups(replacement))).anyMatch(id -> id.startsWith("manual-"));
                await("the schedule continues")
                        .until(() -> ids(backups(replacement)).get(0).startsWith("auto-"));
                removeLeftovers(drill, replacement);
            }

            try (NodeProcess another = start(drill, "another")) {
                await().untilAsserted(() -> assertThat(overview(another)).contains("If this node replaces"));
                drill.guide().follow("Dismiss the notice");
                assertThat(overview(another)).doesNotContain("replaces");
                deleteAllButTheLast(another, writer);
            }
            assertThat(drill.guide().remaining())
                    .containsExactly(RecoveryDrill.STOPPED_NODE, RecoveryDrill.LOST_MEMBER);
        }
    }

    /** Returns the data of the node afterwards. */
    private static Map<String, String> restoreOneTable(RecoveryDrill drill, NodeProcess node) {
        fill(node.respPort(), "key-", "monday");
        node.post("/api/v1/backup", backupRequest("monday"));
        fill(node.respPort(), "key-", "tuesday");

        drill.guide().define("ID=monday");
        drill.guide().follow("One table");

        Map<String, String> data = content(node.respPort());
        assertThat(data).hasSize(RecoveryDrill.KEYS).allSatisfy((key, value) -> {
            boolean isInLower = HashSlot.of(key.getBytes(UTF_8)).number() < HashSlot.COUNT / 2;
            assertThat(value).isEqualTo((isInLower ? "monday:" : "tuesday:") + key);
        });
        return data;
    }

    /** Leaves a lock file and the marker of a restore in the bucket. */
    private void beginABackupAndARestore(NodeProcess node) {
        Switch.NO_TRANSFERS.on(directory.resolve("lost"));
        String job = document(node.post("/api/v1/backup?wait=0", backupRequest("wednesday"))
                        .body())
                .string("job_id");
        await("the lock file")
                .until(() -> node.get("/api/v1/jobs/" + job).body().matches("(?s).*\"total_shards\":[1-9].*"));
        String restore = "{\"backup_id\":\"monday\",\"location\":\"%s\",\"restore_mode\":\"overwrite\"}";
        assertThat(node.post("/api/v1/restore", restore.formatted(LOCATION)).statusCode())
                .isEqualTo(202);
    }

    private static void restoreNode(RecoveryDrill drill, NodeProcess node, String writer) {
        await().untilAsserted(() -> assertThat(overview(node))
                .contains("backups are paused", "If " + writer + " has lost its tables, restore its backup tuesday ("));
        assertThat(node.get("/ready").statusCode()).isEqualTo(503);
        assertThat(content(node.respPort())).isEmpty();
        fill(node.respPort(), "early-", "ignores-readiness");

        drill.restoreLostNode();

        node.awaitReadiness();
        assertThat(overview(node)).doesNotContain("restore its backup");
    }

    private static void removeLeftovers(RecoveryDrill drill, NodeProcess node) {
        String monday = "/api/v1/backups/monday?location=" + LOCATION;
        assertThat(node.get(monday).body()).contains("\"restore_id\"");

        drill.guide().follow("What the lost node leaves behind");

        assertThat(node.get(monday).body()).doesNotContain("\"restore_id\"");
        assertThat(ids(backups(node))).as("the restore keeps them for a week").contains("monday", "tuesday");
        await().untilAsserted(
                        () -> assertThat(drill.guide().run("tool list $AT")).doesNotContain("wednesday"));
    }

    private static void deleteAllButTheLast(NodeProcess node, String otherWriter) {
        List<String> before = ids(backups(node));
        assertThat(before).hasSizeGreaterThan(1);

        node.delete("/api/v1/backups?location=" + LOCATION + "&writer=" + otherWriter);

        await().untilAsserted(() -> assertThat(ids(backups(node))).containsExactly(before.get(0)));
    }

    private NodeProcess start(RecoveryDrill drill, String name, String... settings) throws IOException {
        return launch(drill, name, settings).awaitReadiness();
    }

    private NodeProcess launch(RecoveryDrill drill, String name, String... settings) throws IOException {
        NodeProcess node = NodeProcess.launchWith(
                Files.createDirectories(directory.resolve(name)),
                RecoveryDrill.machineOptions(),
                drill.nodeSettings(settings));
        node.awaitService();
        drill.useSidecar(node.opsPort());
        return node;
    }

    /** Starts the node that is to be lost in the middle of its transfers. */
    private NodeProcess startInterruptible(RecoveryDrill drill, String name) throws IOException {
        // Otherwise the setting of the replacement would count as a lower one, and wait for 7 days.
        List<String> machine = new ArrayList<>(RecoveryDrill.machineOptions());
        machine.add(ScheduledNode.KEPT_BY_SETTING);
        NodeProcess node = ScheduledNode.launch(
                        Files.createDirectory(directory.resolve(name)),
                        List.of(LOCATION),
                        Optional.empty(),
                        machine,
                        drill.nodeOptions())
                .awaitReadiness();
        drill.useSidecar(node.opsPort());
        return node;
    }

    private static String overview(NodeProcess node) {
        return node.get("/?verbose").body();
    }

    private static List<JsonObject> backups(NodeProcess node) {
        HttpResponse<String> answer = node.get("/api/v1/backups?location=" + LOCATION);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return document(answer.body()).objects("backups");
    }

    private static List<String> ids(List<JsonObject> backups) {
        return backups.stream().map(backup -> backup.string("backup_id")).toList();
    }

    private static JsonObject document(String json) {
        return JsonReader.object(json.getBytes(UTF_8), 1 << 20);
    }
}
