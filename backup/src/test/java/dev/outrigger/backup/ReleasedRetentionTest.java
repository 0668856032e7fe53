package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.RetentionSampleWriter.KEEP_ONE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.internal.text.TimeText;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node obeys the records, tombstones and jobs in the samples of {@link RetentionSampleWriter}. Each test has a sample of its own. */
@ParameterizedClass
@MethodSource("origins")
@NeedsUnix("DirectoryTables")
@Tag("integration")
class ReleasedRetentionTest {

    private static final String AT = "?location=" + TEST_LOCATION;

    /** With all of these, retention keeps only the newest backup. */
    private static final List<String> LOWEST =
            List.of("keep-last=1", "keep-for=1h", "keep-daily=1", "keep-weekly=1", "keep-monthly=1", "keep-yearly=1");

    @TempDir
    static Path copies;

    private final Path samples;

    ReleasedRetentionTest(String origin) {
        samples = copies.resolve(origin);
    }

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_5);
    }

    @BeforeParameterizedClassInvocation
    static void copy(String origin) throws Exception {
        RetentionSampleWriter.SAMPLE.copy(origin, Files.createDirectory(copies.resolve(origin)));
    }

    private ConfiguredNode load(String sample) throws IOException {
        ConfiguredNode host = new ConfiguredNode(samples.resolve(sample));
        host.node.store().setClock(host.node.clock);
        SampleMemory.of(host.node).load(samples.resolve(sample));
        return host;
    }

    @Test
    void eachSettingInAKeepRecordKeepsBackupsUntilTheStricterRuleIsAcknowledged() throws Exception {
        for (String forgotten : LOWEST) {
            TestFiles.link(samples.resolve("keep"), samples.resolve(forgotten));
            try (ConfiguredNode host = load(forgotten)) {
                start(host, LOWEST.stream().filter(line -> !line.equals(forgotten)));
                RetentionSampleWriter.backUp(host, "newest", "2028-11-30");
                assertThat(host.backups()).as(forgotten).containsOnly("older", "newer", "newest");

                start(host, LOWEST.stream());
                assertThat(host.backups()).as(forgotten).hasSize(3);
                host.operator.acknowledge("stricter-rule");
                assertThat(host.backups()).as(forgotten).containsOnly("newest");
            }
        }
    }

    private static void start(ConfiguredNode host, Stream<String> lines) throws Exception {
        Settings settings = ConfiguredNode.settings(lines.toArray(String[]::new));
        host.start(builder -> builder.policy(KEEP_ONE).settings(settings));
    }

    @Test
    void anInterimBackupDoesNotDisplaceTheRealBackupOfItsMonth() throws Exception {
        try (ConfiguredNode host = load("interim")) {
            host.node.clock.advance(AFTER_RESTORE);
            RetentionSampleWriter.startMonthly(host);
            host.operator.run("/gc");
            assertThat(host.backups()).containsOnly("november", "december", "empty", "january");

            assertThat(host.node.delete("/replacement")).startsWith("204 ");
            RetentionSampleWriter.startMonthly(host);
            host.operator.run("/gc");
            assertThat(host.backups()).containsOnly("november", "empty", "january");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"changed", "changed-encrypted"})
    void aChangeRecordNamesItsFileAndKeepsTheEarlierBackupUntilItIsRemoved(String sample) throws Exception {
        try (ConfiguredNode host = load(sample)) {
            RetentionSampleWriter.startKeepingOne(host, sample.endsWith("encrypted"));
            host.operator.backUp("wednesday");
            assertThat(host.backups()).containsOnly("monday", "wednesday");

            JsonObject record = json(host.node.get("/changed-files" + AT))
                    .objects("records")
                    .get(0);
            JsonObject change = record.object("change");
            assertThat(change.optionalStrings("files")).contains(List.of("data/b"));
            assertThat(change.longValue("shard")).isEqualTo(1);
            assertThat(change.string("earlier_backup")).isEqualTo("monday");
            assertThat(change.string("found_by")).isEqualTo("tuesday");

            assertThat(host.node.delete("/changed-files/orders" + AT + "&version=" + record.string("version")))
                    .startsWith("204 ");
            host.operator.run("/gc");
            assertThat(host.backups()).containsOnly("wednesday");
        }
    }

    @Test
    void theReasonsInATombstoneAndInTheMarkerOfAnUnfinishedDeletionAreShown() throws Exception {
        JsonObject ofRule = stored("sunday-cluster-metadata").object("deletion");
        String ofRequest = stored("monday-cluster-delete-").string("deleted_by");
        try (ConfiguredNode host = load("deleted")) {
            host.start(builder -> RetentionSampleWriter.signing(builder).policy(KEEP_ONE.keepLast(2)));
            host.operator.run("/gc");

            assertThat(host.backups()).containsOnly("tuesday");
            assertThat(host.node.get("/backups/sunday" + AT))
                    .contains(ofRule.string("by"), TimeText.of(Instant.parse(ofRule.string("at"))));
            assertThat(host.node.get("/backups/monday" + AT)).contains(ofRequest);
        }
    }

    private JsonObject stored(String prefix) throws IOException {
        Path file = TestFiles.list(samples.resolve("deleted/bucket")).stream()
                .filter(each -> each.getFileName().toString().startsWith(prefix))
                .findFirst()
                .orElseThrow();
        return JsonReader.object(Files.readAllBytes(file), Integer.MAX_VALUE);
    }

    @Test
    void aSeriesWithASkippedFileAndWithoutItsUnusedPiecesIsRestoredAndContinued() throws Exception {
        Path directory = samples.resolve("pieces");
        ConfiguredNode host = load("pieces");
        List<String> pieces = RetentionSampleWriter.pieceNames(host);
        try (DirectoryTables tables = RetentionSampleWriter.openTables(directory);
                host) {
            RetentionSampleWriter.startWithTables(host, tables, directory);
            host.operator.run("/gc");
            host.operator.verify("tuesday");
            assertThat(RetentionSampleWriter.pieceNames(host)).isEqualTo(pieces);
            assertThat(host.operator.listed("status")).containsEntry("tuesday", "completed");

            host.operator.run("/restore", host.operator.restoreRequest("tuesday"));
            assertThat(directory.resolve("tables/orders/1.sst")).hasContent(RetentionSampleWriter.IMMUTABLE);
            assertThat(directory.resolve("tables/orders/log")).hasContent("tuesday");

            host.operator.backUp("wednesday");
            host.operator.verify("wednesday");
            host.node.clock.advance(AFTER_RESTORE);
            host.operator.run("/gc");
            assertThat(host.backups()).containsOnly("wednesday");
            assertThat(RetentionSampleWriter.pieceNames(host)).anyMatch(name -> name.contains("~monday~"));
        }
    }

    @Test
    void aScheduledVerificationContinuesBehindTheBackupThatItHasVerified() throws Exception {
        List<String> verified = new CopyOnWriteArrayList<>();
        try (ConfiguredNode host = load("scrub")) {
            host.node.store().setHook(new MemoryStore.Hook() {
                @Override
                public void after(MemoryStore.Operation operation, String name) {
                    if (operation == MemoryStore.Operation.REPLACE && name.contains("-cluster-verified")) {
                        verified.add(name.substring(0, name.indexOf('-')));
                    }
                }
            });
            RetentionSampleWriter.startVerifying(host);
            host.advance(Duration.ofMinutes(10));

            assertThat(host.node.jobs("scrub"))
                    .singleElement()
                    .satisfies(job -> assertThat(job.object("result").longValue("backups"))
                            .isEqualTo(2));
            assertThat(verified).containsExactly("monday");
        }
    }
}
