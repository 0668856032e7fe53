package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.job.schedule.Deadline;
import dev.outrigger.backup.internal.job.schedule.ScheduleMigration;
import dev.outrigger.backup.internal.job.schedule.ScheduleTable;
import dev.outrigger.backup.internal.node.StateMigration;
import dev.outrigger.backup.internal.operation.replacement.DyingFileSystem;
import dev.outrigger.backup.internal.operation.replacement.LineageFile;
import dev.outrigger.backup.internal.operation.replacement.LineageMigration;
import dev.outrigger.backup.internal.operation.replacement.LineageTracker;
import dev.outrigger.backup.internal.operation.replacement.ToolRestores;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The four files in which 0.7.0 remembers its data and its backups become one document. Its deadlines and its cache of known files move. */
@NeedsUnix("DirectoryTables")
class StateMigrationTest {

    private static final ConfiguredPolicies POLICIES = new ConfiguredPolicies(List.of(StateSampleWriter.DAILY));

    private static final List<String> STEPS = List.of(
            "replace .known-files",
            "remove ..lineage.json.tmp",
            "create ..lineage.json.tmp",
            "write ..lineage.json.tmp",
            "replace .lineage.json",
            "force ops",
            "remove replacement.json",
            "remove tool-restores.json",
            "remove restore-wait.json",
            "remove ..schedules.json.tmp",
            "create ..schedules.json.tmp",
            "write ..schedules.json.tmp",
            "replace .schedules.json",
            "force ops",
            "remove .deadlines.json");

    @TempDir
    Path directory;

    private ReplaceableNode host;
    private StoredLineage document;

    /** Loads a node of 0.7.0 that has made the backup {@code monday}, and adds the two files that it lacks. */
    @BeforeEach
    void load() throws Exception {
        StateSampleWriter.SAMPLE.copy("e68461dd", directory);
        Path sample = directory.resolve("own");
        host = new ReplaceableNode(sample);
        host.node.store().setClock(host.node.clock);
        SampleMemory.of(host.node).load(sample);
        host.settings = BackupsBuilder::waitForRestore;
        document = new StoredLineage(host.state);

        TestFiles.write(host.state.resolve("parts/known-files/place"), "cached");
        Files.writeString(host.state.resolve(".deadlines.json"), """
                {"version":1,"jobs":{"backup s3://bucket/backups":{"schedule":"every 1d + 0s","succeeded_at":"2026-11-01T02:10:00.000Z",
                "planned_at":"2026-11-02T02:00:00.000Z","resumed_at":"2026-11-20T15:00:00.000Z"}}}""");
        String since = JsonReader.object(Files.readAllBytes(host.state.resolve("replacement.json")))
                .string("since");
        Files.writeString(
                host.state.resolve("restore-wait.json"), "{\"format_version\":1,\"since\":\"" + since + "\"}");
        Files.writeString(host.state.resolve("tool-restores.json"), """
                {"format_version":1,"learned_at":"2026-11-20T08:00:00Z","known":[],"superseded":["r0"],"encrypted":null,"unsettled":[]}""");
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    static IntStream steps() {
        return IntStream.range(0, STEPS.size());
    }

    private void migrate(DyingFileSystem disk) throws IOException {
        Path state = disk.wrap(host.state);
        StateMigration migration = new StateMigration(state, POLICIES);
        migration.moveKnownFiles(new Leftovers());
        LineageTracker tracker = migration.openLineage(
                new LineageFile(state, false),
                Set.of(Location.parse("s3://bucket"), Location.parse(TEST_LOCATION)),
                InstantSource.system());
        StateMigration.replaceFiles(new LineageMigration(state).oldFiles(), new ToolRestores(tracker)::save);
        ScheduleTable table =
                new ScheduleTable(state, migration.schedules(), POLICIES, InstantSource.system(), List::of);
        table.loaded(List.of());
        StateMigration.replaceFiles(migration.schedules().oldFiles(), table::store);
    }

    private List<String> files() {
        return Stream.of(".lineage.json", "replacement.json", "tool-restores.json", "restore-wait.json")
                .filter(name -> Files.exists(host.state.resolve(name)))
                .toList();
    }

    private void assertRemembersAll() throws IOException {
        assertThat(files()).containsExactly(".lineage.json");
        assertThat(host.state.resolve(".deadlines.json")).doesNotExist();
        assertThat(host.state.resolve(".known-files/place")).hasContent("cached");
        assertThat(document.file())
                .content()
                .contains("{\"format_version\":2,", "\"backed_up\":true", "SEARCHED", "\"superseded\":[\"r0\"]");
        host.backUp("next");
        assertThat(host.note()).isEmpty();
        assertThat(host.kept())
                .as("the rule deletes only what the node remembers")
                .containsExactly("next");
    }

    private void assertTheDeadlineIsKept() {
        ScheduleTable table = new ScheduleTable(
                host.state, new ScheduleMigration(host.state, POLICIES), POLICIES, InstantSource.system(), List::of);
        table.loaded(List.of());
        assertThat(table.row(table.recurring().getFirst()).deadline().map(Deadline::planned))
                .contains(Instant.parse("2026-11-02T02:00:00Z"));
    }

    @Test
    void theDocumentIsDurableBeforeAFileIsRemoved() throws IOException {
        DyingFileSystem disk = new DyingFileSystem(Integer.MAX_VALUE);
        migrate(disk);
        assertThat(disk.steps()).isEqualTo(STEPS);

        host.start();
        assertRemembersAll();
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aNodeThatIsKilledAtAnyStepStillRemembersItsBackups(int survived) throws Exception {
        assertThatThrownBy(() -> migrate(new DyingFileSystem(survived))).isInstanceOf(DyingFileSystem.Killed.class);
        assertTheDeadlineIsKept();

        host.start();

        assertRemembersAll();
    }

    @Test
    void aFullDiskPostponesTheMigrationAndTheJobsButNotTheProbes() throws Exception {
        Path obstacle = host.state.resolve("..lineage.json.tmp");
        TestFiles.write(obstacle.resolve("file"), ""); // Each write fails, as on a full disk.
        host.start();
        host.eventually(() -> assertThat(host.node.sidecar.gates).allMatch(ReadinessGate::isOpen));
        assertThat(host.note()).isEmpty();
        assertThat(files()).hasSize(4);
        assertThat(host.node.post("/backup?wait=0", TestNode.backupRequest("early")))
                .startsWith("503 ");
        assertThat(host.node
                        .sidecar
                        .checks
                        .get("backup-state")
                        .check()
                        .message()
                        .orElse(""))
                .startsWith("No job runs, since the state that an earlier release has left");

        TestFiles.remove(obstacle);
        host.eventually(() -> assertThat(files()).hasSize(1));
        assertThat(host.node.sidecar.checks.get("backup-state").check().message())
                .isEmpty();
        assertRemembersAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"replacement.json", "tool-restores.json", "restore-wait.json"})
    void aDamagedFileCostsOnlyItself(String name) throws Exception {
        Files.writeString(host.state.resolve(name), "{");
        host.start();
        host.backUp("next");

        assertThat(host.kept()).containsExactly("next");
        assertThat(files()).containsExactly(".lineage.json");
    }
}
