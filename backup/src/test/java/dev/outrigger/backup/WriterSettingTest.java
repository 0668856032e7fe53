package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which name the setting {@code backup-writer} gives to a node or a cluster. */
class WriterSettingTest {

    @TempDir
    Path directory;

    private ConfiguredNode host;

    @BeforeEach
    void create() throws IOException {
        host = new ConfiguredNode(directory);
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    @Test
    void aVariableAndAFileNameTheWriterOfNewBackups() throws Exception {
        Path file = Files.writeString(directory.resolve("node.properties"), "backup-writer = \"of-file\"\n");

        host.start(builder -> builder.settings(Settings.fromFile(file)));
        host.node.backUp("b1");
        host.start(builder -> builder.settings(Settings.fromEnvironment(Map.of("OUTRIGGER_BACKUP_WRITER", "a.b-0"))));
        host.node.backUp("b2");

        assertThat(host.operator.listed("writer")).isEqualTo(Map.of("b1", "of-file", "b2", "a.b-0"));
    }

    @Test
    void theSettingOverridesTheCodeWhateverTheOrderOfTheCalls() throws Exception {
        Settings staging = settings("writer=staging");

        assertThat(writer(staging, builder -> builder.writer("code").settings(staging)))
                .isEqualTo("staging");
        assertThat(writer(staging, builder -> builder.settings(staging).writer("code")))
                .isEqualTo("staging");
        assertThat(writer(staging, builder -> builder.settings(staging).settings(settings("paused=true"))))
                .isEqualTo("staging");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup-writer", "backup-*"})
    void aHostThatDeclaresTheNameKeepsItWhateverItsValueMeansThere(String declared) throws Exception {
        Settings own = Settings.of(Map.of("backup-writer", "none"), List.of(declared));

        assertThat(writer(own, builder -> builder.settings(own))).isEqualTo("node-1");
        assertThat(writer(own, builder -> builder.writer("code").settings(own))).isEqualTo("code");
        assertThat(own.read("backup-writer", "a word", text -> text)).hasValue("none");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "None", "$(POD_NAMESPACE).node-0", "${HOSTNAME}", "ääääääääääääääääää"})
    void aValueThatIsNoNameFailsTheStart(String text) {
        assertThatThrownBy(() -> host.start("writer=" + text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("backup-writer: '" + text + "' (expected: a name of up to 96 characters");
    }

    @Test
    void aClusterNeedsNoNameInCodeAndAMemberWithAnotherNameDeletesNoneOfItsBackups() throws Exception {
        BackupPolicy keepOne = BackupPolicy.at(TEST_LOCATION).keepLast(1);
        try (TestCluster cluster = new TestCluster(directory.resolve("cluster"), builder -> builder.policy(keepOne))) {
            backUp(cluster.node("n1"), "old");
            for (TestCluster.Node member : cluster.nodes.values()) {
                member.close();
                member.start(builder -> builder.plans(cluster.plans)
                        .cluster(member, PeerAccess.of(PeerCredentials.none()))
                        .settings(settings(member.name.equals("n3") ? "writer=odd" : "writer=new")));
            }

            backUp(cluster.node("n1"), "b1");
            backUp(cluster.node("n2"), "b2");
            backUp(cluster.node("n3"), "b3");

            Operator.soon()
                    .untilAsserted(() -> assertThat(json(cluster.node("n1").get("/backups?location=" + TEST_LOCATION))
                                    .objects("backups"))
                            .map(backup -> backup.string("backup_id") + " " + backup.string("writer"))
                            .containsExactlyInAnyOrder("old cluster", "b2 new", "b3 odd"));
        }
    }

    private static void backUp(TestCluster.Node member, String id) {
        assertThat(member.post("/backup", backupRequest(id, "\"rule\":\"default\"")))
                .startsWith("200 ");
        member.await(jobIdOf(member.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
    }

    /** Starts the node, whose check of the settings must pass, and returns its writer. */
    private String writer(Settings ofSidecar, UnaryOperator<BackupsBuilder> code) throws Exception {
        host.close();
        host.node.install(new TestSidecar().settings(ofSidecar), code).sidecar.start();
        assertThat(host.node.sidecar.checks.get("backup-settings").check().status())
                .isEqualTo(HealthStatus.HEALTHY);
        return host.list().string("writer");
    }
}
