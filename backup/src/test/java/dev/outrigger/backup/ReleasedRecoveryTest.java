package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TestModes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A node obeys the markers, state and modes in the samples of {@link RecoverySampleWriter}. Each test has a sample of its own. */
@ParameterizedClass
@MethodSource("origins")
@NeedsUnix("DirectoryTables")
class ReleasedRecoveryTest {

    @TempDir
    static Path copies;

    private final Path samples;

    ReleasedRecoveryTest(String origin) {
        samples = copies.resolve(origin);
    }

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_5);
    }

    @BeforeParameterizedClassInvocation
    static void copy(String origin) throws Exception {
        RecoverySampleWriter.SAMPLE.copy(origin, Files.createDirectory(copies.resolve(origin)));
    }

    private ReplaceableNode load(String sample) throws IOException {
        ReplaceableNode host = new ReplaceableNode(samples.resolve(sample));
        host.write("live");
        host.node.store().setClock(host.node.clock);
        SampleMemory.of(host.node).load(samples.resolve(sample));
        return host;
    }

    @Test
    void theMarkersOfTheToolTellANewNodeWhatWasRestored() throws Exception {
        try (ReplaceableNode host = load("marked")) {
            assertKnowsTheRestoreOfMonday(host);
        }
    }

    @Test
    void whatANodeHasLearnedFromMarkersCancelsItsOwnRestoreAndReleasesTheHold() throws Exception {
        try (ReplaceableNode host = load("learned")) {
            assertThat(Files.readAllLines(host.marker("orders")))
                    .as("only the state directory knows the backup")
                    .hasSize(1);

            assertKnowsTheRestoreOfMonday(host);

            host.node.await(host.node.jobs("restore").get(0).string("id"), "canceled");
            assertThat(host.data.resolve("orders/rows")).hasContent("live");
        }
    }

    private static void assertKnowsTheRestoreOfMonday(ReplaceableNode host) throws Exception {
        host.settings = RetentionSampleWriter::encrypting;
        host.start();
        host.eventually(() -> assertThat(host.foreign(TEST_LOCATION)).isEmpty());
        assertThat(host.note()).isEmpty();

        // For another writer, only the restore tells that the data was encrypted.
        host.settings = builder -> RetentionSampleWriter.signing(builder).writer("node-2");
        host.restart();
        assertThat(host.requestBackup("clear", "\"rule\":\"default\""))
                .doesNotStartWith("20")
                .contains("monday");
    }

    @Test
    void aNodeWhoseWaitHasEndedIsReadyWithoutTheStoreAndCompletesItsCleanupLater() throws Exception {
        try (ReplaceableNode host = load("waited")) {
            host.settings = RecoverySampleWriter::waiting;
            host.node.store().setHook(StoreHooks.failingAlways());
            host.start();
            assertThat(host.node.sidecar.gates).allMatch(ReadinessGate::isOpen);
            String cleanup = host.node.jobs("gc").get(0).string("id");

            host.close();
            new StoredLineage(host.state).replace(",\"SEARCHED\"", "");
            host.start();
            assertThat(host.node.sidecar.gates).anyMatch(gate -> !gate.isOpen());

            host.close();
            host.node.store().setHook(StoreHooks.NONE);
            host.node.clock.advance(Duration.ofHours(1));
            host.start();
            host.node.await(cleanup, "completed");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aRestoreSetsTheModesOfTheBackupWhoseWarningIsStillShown() throws Exception {
        assumeTrue(TestModes.umaskAllowsGroup(samples));
        try (ReplaceableNode host = load("modes")) {
            TestModes.write(host.data.resolve("orders"), "750 /");
            host.start();
            JsonObject backup = host.node.jobs("backup").get(0).object("result");
            List<String> warnings = backup.optionalStrings("warnings").orElseThrow();
            assertThat(host.node.sidecar.checks.get("backup-latest").check().details())
                    .containsEntry("restore_warnings", warnings);

            host.restore("monday", "");

            assertThat(TestModes.read(host.data.resolve("orders")))
                    .containsExactly(
                            "750 /", "700 empty/", "600 jmx", "700 keys/", "400 keys/a", "640 rows", "750 run");
        }
    }
}
