package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A node obeys the plans, jobs and lineage in the samples of {@link RestoreStateSampleWriter}. Each test has a sample of its own. */
@ParameterizedClass
@MethodSource("origins")
@NeedsUnix("DirectoryTables")
@Tag("integration")
class ReleasedRestoreStateTest {

    @TempDir
    static Path copies;

    private final Path samples;

    ReleasedRestoreStateTest(String origin) {
        samples = copies.resolve(origin);
    }

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_7);
    }

    @BeforeParameterizedClassInvocation
    static void copy(String origin) throws Exception {
        RestoreStateSampleWriter.SAMPLE.copy(origin, Files.createDirectory(copies.resolve(origin)));
    }

    private ReplaceableNode load(String sample) throws IOException {
        ReplaceableNode host = new ReplaceableNode(samples.resolve(sample));
        host.node.store().setClock(host.node.clock);
        SampleMemory.of(host.node).load(samples.resolve(sample));
        return host;
    }

    private static JsonObject complete(ReplaceableNode host, String type) {
        host.node.advance(Duration.ofMinutes(10));
        return host.node.await(host.node.jobs(type).get(0).string("id"), "completed");
    }

    @Test
    void aRestoreSkipsATableThatHasAppearedSinceItsRequest() throws Exception {
        try (ReplaceableNode host = load("skipping")) {
            host.write("written meanwhile");
            host.start();

            assertThat(complete(host, "restore").object("result").objects("tables"))
                    .map(table -> table.string("status"))
                    .containsExactly("skipped");
            assertThat(host.data.resolve("users/rows")).hasContent("written meanwhile");
        }
    }

    @Test
    void aNodeThatWasEmptyIsUnreadyUntilItsLastTableIsBack() throws Exception {
        try (ReplaceableNode host = load("missing")) {
            TestFiles.remove(host.data.resolve("users")); // A new ReplaceableNode has created it.
            RestoreStateSampleWriter.failTheDownloadOfUsers(host);
            host.start();
            assertThat(host.node.sidecar.gates).anyMatch(gate -> !gate.isOpen());

            new Operator(host.node, TestNode.TEST_LOCATION).awaitIdle();
            host.node.store().setHook(StoreHooks.NONE);
            complete(host, "restore");

            assertThat(host.node.sidecar.gates).allMatch(ReadinessGate::isOpen);
            assertThat(host.data.resolve("users/rows")).hasContent("real");
        }
    }

    @Test
    void aBackupThatARestoreHasHeldUpIsDatedWhenItBegins() throws Exception {
        try (ReplaceableNode host = load("behind")) {
            host.node.clock.advance(Duration.ofMinutes(10));
            host.start();

            host.node.await(host.node.jobs("backup").get(0).string("id"), "completed");

            StoredBackup backup = new StoredBackup(host.node.store(TwoLocations.UP), new BackupId("tuesday"));
            assertThat(backup.manifest().orElseThrow().timestamp()).isEqualTo(host.node.clock.instant());
        }
    }

    @Test
    void aRestoreKeepsOnlyTheEarlierBackupsAndOnlyForSevenDays() throws Exception {
        try (ReplaceableNode host = load("adopted")) {
            RestoreStateSampleWriter.keepLessThanTheOriginal(host);
            host.node.clock.advance(Duration.ofDays(7).minusMinutes(2));
            host.start();
            new Operator(host.node, TestNode.TEST_LOCATION).acknowledge("stricter-rule");
            host.backUp("first");
            host.backUp("second");
            assertThat(host.kept()).containsExactly("second", "tuesday", "monday");

            host.node.advance(Duration.ofMinutes(2));
            assertThat(host.kept()).containsExactly("second");
        }
    }
}
