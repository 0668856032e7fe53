package dev.outrigger.backup;

import static dev.outrigger.backup.TestCluster.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A member that starts alone learns what it has missed from the plan store in the samples of {@link SharedStateSampleWriter}. */
@ParameterizedClass
@MethodSource("origins")
@Tag("integration")
class ReleasedSharedStateTest {

    @TempDir
    static Path copies;

    private final Path samples;

    ReleasedSharedStateTest(String origin) {
        samples = copies.resolve(origin);
    }

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_6);
    }

    @BeforeParameterizedClassInvocation
    static void copy(String origin) throws Exception {
        SharedStateSampleWriter.SAMPLE.copy(origin, Files.createDirectory(copies.resolve(origin)));
    }

    private TestCluster.Node load(String sample, BackupPolicy policy) throws IOException {
        return ClusterSample.load(samples.resolve(sample), builder -> builder.policy(policy))
                .node("n2");
    }

    @Test
    void theRuleOfAMemberDeletesTheBackupOfAnother() throws Exception {
        try (TestCluster.Node member = load("lineage", StateSampleWriter.DAILY.keepLast(1))) {
            member.start();

            member.post("/acknowledgements", "{\"reasons\":[\"stricter-rule\"]}");
            member.await(TestNode.jobIdOf(member.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");

            assertThat(TestNode.json(member.get("/backups?location=" + TEST_LOCATION))
                            .objects("backups"))
                    .map(backup -> backup.string("backup_id"))
                    .containsExactly("tuesday");
        }
    }

    @Test
    void aMemberReportsTheOverdueBackupThatAnotherHasStarted() throws Exception {
        try (TestCluster.Node member = load("deadlines", StateSampleWriter.DAILY)) {
            member.store.setHook(StoreHooks.failingAlways());
            member.start();

            Operator.soon()
                    .untilAsserted(() -> assertThat(member.sidecar
                                    .checks
                                    .get("backup-latest")
                                    .check()
                                    .message()
                                    .orElse(""))
                            .contains("is overdue", "due at 2026-11-22 12:00", "Member n1 has started the last run"));
        }
    }
}
