package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.directory.TestVolume;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node continues with the runs, findings and warnings in the samples of {@link NodeSampleWriter}. */
class ReleasedNodeTest {

    private static final Pattern REASON = Pattern.compile("\"reason\":\"([^\"]+)");

    @TempDir
    Path directory;

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_4);
    }

    private ConfiguredNode load(ReleasedSample sample, String origin) throws Exception {
        sample.copy(origin, directory);
        ConfiguredNode host = new ConfiguredNode(directory);
        host.node.store().setClock(host.node.clock);
        SampleMemory.of(host.node).load(directory);
        return host;
    }

    @ParameterizedTest
    @MethodSource("origins")
    void plannedRunsKeepTheirJobsAndTimes(String origin) throws Exception {
        try (ConfiguredNode host = load(NodeSampleWriter.CALENDAR, origin)) {
            NodeSampleWriter.startWithSchedule(host);

            assertThat(host.node.jobs("schedule")).hasSize(2).allSatisfy(job -> {
                assertThat(job.string("state")).isEqualTo("pending");
                assertThat(Instant.parse(job.string("created_at"))).isBefore(host.node.clock.instant());
            });
            assertThat(host.next()).isBetween("2026-11-24T01:00:00Z", "2026-11-24T01:20:00Z");
            host.advance(Duration.ofHours(14));
            assertThat(host.backups()).filteredOn(id -> id.startsWith("auto-")).hasSize(1);
            assertThat(host.node.jobs("scrub")).isEmpty();
            host.advance(Duration.ofDays(7).minusHours(14).minusMinutes(1));
            assertThat(host.node.jobs("scrub")).hasSize(1);
        }
    }

    /** For the store, all files of a copy have the same date. */
    @ParameterizedTest
    @MethodSource("origins")
    void retentionByTheCalendarTakesTheDatesFromTheManifests(String origin) throws Exception {
        try (ConfiguredNode host = load(NodeSampleWriter.CALENDAR, origin)) {
            host.start("keep-daily=3", "keep-last=none");

            host.operator.acknowledge("stricter-rule");
            host.operator.run("/gc");

            assertThat(host.backups()).containsExactlyInAnyOrder("saturday", "sunday-2", "monday");
        }
    }

    @ParameterizedTest
    @MethodSource("origins")
    void theLastVerifiedBackupStaysWhileItIsInDoubt(String origin) throws Exception {
        try (ConfiguredNode host = load(NodeSampleWriter.DOUBT, origin)) {
            host.start("keep-last=1");
            assertThat(REASON.matcher(host.node.get("/backups/monday?location=" + TestNode.TEST_LOCATION))
                            .results()
                            .map(reason -> reason.group(1)))
                    .as("only the stored reason tells doubt from damage")
                    .anyMatch(
                            reason -> Damage.decode(Damage.Kind.CORRUPT, reason).kind() == Damage.Kind.UNREAD);

            host.operator.backUp("tuesday", "wednesday");
            assertThat(host.operator.listed("status")).isEqualTo(Map.of("monday", "damaged", "wednesday", "completed"));

            host.operator.verify("monday");
            assertThat(host.operator.listed("status")).containsEntry("monday", "completed");
        }
    }

    @ParameterizedTest
    @MethodSource("origins")
    @NeedsUnix("DirectoryTables")
    void aRestoreCompletesAndNamesTheFileThatItHadRemoved(String origin) throws Exception {
        ConfiguredNode host = load(NodeSampleWriter.WARNINGS, origin);
        assertThat(TestFiles.contents(directory).keySet()).noneMatch(file -> file.endsWith("engine.log"));
        try (DirectoryTables tables = NodeSampleWriter.openTables(directory, new TestVolume(directory));
                host) {
            NodeSampleWriter.startWithTables(host, tables, directory);

            JsonObject job = host.node.await(host.node.jobs("restore").get(0).string("id"), "completed");

            assertThat(job.object("result").optionalStrings("warnings").orElseThrow())
                    .singleElement()
                    .asString()
                    .contains(Releases.BEFORE_0_8.contains(origin) ? "engine.log" : "replaced table orders");
            assertThat(directory.resolve("tables/users/rows")).hasContent("monday");
        }
    }
}
