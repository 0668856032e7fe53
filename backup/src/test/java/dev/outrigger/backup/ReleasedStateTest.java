package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node obeys the lineage, deadlines and claims in the samples of {@link StateSampleWriter}. Each test has a sample of its own. */
@ParameterizedClass
@MethodSource("origins")
@NeedsUnix("DirectoryTables")
@Tag("integration")
class ReleasedStateTest {

    @TempDir
    static Path copies;

    private final Path samples;

    ReleasedStateTest(String origin) {
        samples = copies.resolve(origin);
    }

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_6);
    }

    @BeforeParameterizedClassInvocation
    static void copy(String origin) throws Exception {
        StateSampleWriter.SAMPLE.copy(origin, Files.createDirectory(copies.resolve(origin)));
    }

    private ReplaceableNode load(String sample) throws IOException {
        ReplaceableNode host = new ReplaceableNode(samples.resolve(sample));
        host.node.store().setClock(host.node.clock);
        SampleMemory.of(host.node).load(samples.resolve(sample));
        return host;
    }

    @Test
    void aNodeThatOwnsItsBackupShowsNoNoticeAndItsRuleDeletesIt() throws Exception {
        try (ReplaceableNode host = load("own")) {
            host.start();
            host.backUp("next");

            assertThat(host.note()).isEmpty();
            assertThat(host.kept()).containsExactly("next");
        }
    }

    @Test
    void theStampTellsThatACopyOfTheNodeHasMadeABackup() throws Exception {
        try (ReplaceableNode host = load("copied")) {
            host.start();
            host.backUp("next");

            assertThat(host.note()).contains("that it does not remember making", "restore its backup copy (");
            assertThat(host.kept()).contains("copy");
        }
    }

    @Test
    void aDataDirectoryThatWasEmptyAtAnEarlierStartRaisesTheNotice() throws Exception {
        try (ReplaceableNode host = load("emptied")) {
            host.start();
            host.backUp("next");

            assertThat(host.note()).contains("with an empty data directory", "restore its backup monday (");
            assertThat(host.kept()).contains("monday");
        }
    }

    @Test
    void theNoticeAndItsCauseAreKnownWithoutTheStore() throws Exception {
        try (ReplaceableNode host = load("notice")) {
            host.node.store().setHook(StoreHooks.failingAlways());
            host.start();

            assertThat(host.note()).contains("If node-1 has lost its tables", "with an empty data directory");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dismissed", "dismissing"})
    void aDismissalHoldsEvenIfTheLocationHasMissedIt(String sample) throws Exception {
        try (ReplaceableNode host = load(sample)) {
            host.start();
            host.backUp("next");

            assertThat(host.note()).isEmpty();
            assertThat(host.kept()).containsExactly("next");
        }
    }

    @Test
    void aRestoreByTheToolAdoptsNoBackupThatWasMadeAfterIt() throws Exception {
        try (ReplaceableNode host = load("unsettled")) {
            host.start();
            host.backUp("next");

            assertThat(host.note()).contains("that it does not remember making", "restore its backup copy (");
        }
    }

    @Test
    void anOverdueBackupStaysOverdue() throws Exception {
        try (ReplaceableNode host = load("overdue")) {
            host.policy = StateSampleWriter.DAILY;
            StateSampleWriter.failTheSecondTable(host);
            host.start();

            assertThat(StateSampleWriter.latest(host)).contains("is overdue", "due at 2026-11-22 12:00");
        }
    }

    @Test
    void aScheduledBackupHoldsUpNoRestoreAndIsReplacedAfterIt() throws Exception {
        try (ReplaceableNode host = load("scheduled")) {
            host.policy = StateSampleWriter.DAILY;
            StateSampleWriter.failTheSecondTable(host);
            host.start();
            String backup = host.node.jobs("backup").get(0).string("id");

            host.restore("monday", "");

            host.node.store().setHook(StoreHooks.NONE);
            host.eventually(() -> {
                host.node.wakeQueue();
                assertThat(host.node.job(backup).optionalString("finished_at")).isPresent();
            });
            assertThat(host.node.job(backup).string("last_error")).contains("A new job takes its place");
        }
    }

    @Test
    void aRestoreWaitsForTheBackupThatWasRequestedBeforeIt() throws Exception {
        try (ReplaceableNode host = load("claimed")) {
            host.write("tuesday"); // A new ReplaceableNode has overwritten the rows.
            host.start();

            host.node.await(host.node.jobs("restore").get(0).string("id"), "completed");
            assertThat(host.node.jobs("backup").get(0).string("state")).isEqualTo("completed");
            assertThat(host.data.resolve("users/rows")).hasContent("real");

            host.restore("tuesday", "");
            assertThat(host.data.resolve("users/rows")).hasContent("tuesday");
        }
    }

    @Test
    void aSeriesOfMoreThan100IsRestoredAndContinuedToItsLength() throws Exception {
        try (ReplaceableNode host = load("long-series")) {
            String last = "b" + StateSampleWriter.LONG_SERIES;
            host.policy = StateSampleWriter.SERIES;
            host.write("live");
            host.start();

            host.restore(last, "");
            assertThat(host.data.resolve("users/rows")).hasContent("real");

            host.backUp("continued");
            host.backUp("new");
            Map<String, String> series = new Operator(host.node, TEST_LOCATION).listed("series");
            assertThat(series.get("continued")).isEqualTo(series.get(last)).isNotEqualTo(series.get("new"));
        }
    }
}
