package dev.outrigger.example.raft;

import static dev.outrigger.testing.RecoveryDrill.LOCATION;
import static dev.outrigger.testing.RecoveryDrill.content;
import static dev.outrigger.testing.RecoveryDrill.fill;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Http;
import dev.outrigger.testing.RecoveryDrill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loses a member and then the whole cluster, and follows the guide to disaster recovery with nothing but the bucket and the keys. */
@Tag("slow")
class RecoveryDrillTest {

    /** The writer of the backups of both clusters. */
    private static final String NAME = "orders";

    private static final String NOTE = "If " + NAME + " has lost its tables, restore its backup tuesday (";

    private static final String SCHEDULE = "BACKUP_EVERY=4s";

    @TempDir
    Path directory;

    @Test
    void theGuideBringsBackAMemberAndACluster() throws IOException {
        try (RecoveryDrill drill = RecoveryDrill.start(directory)) {
            Map<String, String> data;
            try (ClusterProcesses lost = start(drill, "lost", drill.nodeSettings(), "n1", "n2", "n3")) {
                fill(lost.resp("n1"), "key-", "tuesday");
                data = content(lost.resp("n1"));
                assertThat(data).hasSize(RecoveryDrill.KEYS);
                assertThat(Http.post(lost.ops("n1"), "/api/v1/backup", RecoveryDrill.backupRequest("tuesday"))
                                .body())
                        .endsWith("\"status\":\"completed\"}");
                replaceMember(drill, lost);
                assertThat(content(lost.resp("n4"))).isEqualTo(data);
                // The new member has learned from the others that no backup is older than the cluster.
                String clear = "\"clear\":[\"" + LOCATION + "\"]";
                await().until(() ->
                        Http.get(lost.ops("n4"), "/api/v1/replacement").body().contains(clear));
                assertThat(overview(lost, "n4")).doesNotContain("restore its backup");
            }
            drill.guide().run("rm -r lost");

            try (ClusterProcesses replacement = start(drill, "replacement", drill.nodeSettings(SCHEDULE), "a", "b")) {
                restoreCluster(drill, replacement, data);
            }
        }
    }

    private static void replaceMember(RecoveryDrill drill, ClusterProcesses cluster) {
        cluster.kill("n3");
        drill.guide().run("rm -r lost/data/n3");
        ClusterAnswers answers = new ClusterAnswers(cluster);
        await().untilAsserted(
                        () -> assertThat(answers.members("n1")).contains(answers.member("n3", "unreachable", "n1")));
        await().until(() -> List.of("n1", "n2").contains(cluster.leader("n1")));

        drill.guide().follow(RecoveryDrill.LOST_MEMBER);

        cluster.join("n4");
        cluster.awaitReady("n4");
    }

    private static void restoreCluster(RecoveryDrill drill, ClusterProcesses cluster, Map<String, String> data) {
        BackupClient client = new BackupClient(cluster, LOCATION);
        Set<String> seen = new HashSet<>();
        await("the rule deletes an empty backup").until(() -> {
            List<String> listed = client.backups("a");
            seen.addAll(listed);
            return !listed.containsAll(seen);
        });
        assertThat(client.backups("a")).hasSizeGreaterThan(2).endsWith("tuesday");

        cluster.names().forEach(cluster::kill);
        cluster.startAll(drill.nodeSettings(SCHEDULE, "BACKUP_PAUSED=true"), RecoveryDrill.machineOptions());
        for (String member : cluster.names()) {
            await(member)
                    .untilAsserted(() -> assertThat(overview(cluster, member)).contains(NOTE, "backups are paused"));
        }
        assertThat(content(cluster.resp("a"))).isEmpty();

        drill.restoreLostNode();

        for (String member : cluster.names()) {
            cluster.awaitReady(member);
            assertThat(content(cluster.resp(member))).isEqualTo(data);
            await(member)
                    .untilAsserted(() -> assertThat(overview(cluster, member)).doesNotContain("restore its backup"));
        }
    }

    private ClusterProcesses start(RecoveryDrill drill, String name, List<String> settings, String... members)
            throws IOException {
        List<String> options = List.of("--cluster-name=" + NAME);
        ClusterProcesses cluster = new ClusterProcesses(
                        Files.createDirectory(directory.resolve(name)), List.of(members), options)
                .startAll(settings, RecoveryDrill.machineOptions());
        drill.useSidecar(cluster.ops(members[0]));
        return cluster;
    }

    private static String overview(ClusterProcesses cluster, String member) {
        return Http.get(cluster.ops(member), "/?verbose").body();
    }
}
