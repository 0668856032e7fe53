package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.directory.TestVolume;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Writes the samples for {@link ReleasedNodeTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class NodeSampleWriter {

    static final ReleasedSample CALENDAR = new ReleasedSample("calendar", NodeSampleWriter::writeCalendar);
    static final ReleasedSample DOUBT = new ReleasedSample("doubt", NodeSampleWriter::writeDoubt);
    static final ReleasedSample WARNINGS = new ReleasedSample("warnings", NodeSampleWriter::writeWarnings);

    @Test
    void backupsOfThreeDaysAndTwoPlannedRuns() throws Exception {
        CALENDAR.writeNext();
    }

    @Test
    void aVerifiedBackupWithAFileInDoubt() throws Exception {
        DOUBT.writeNext();
    }

    @Test
    void aRestoreThatHasRemovedAReplacedTableAndWaitsForItsSecondTable() throws Exception {
        WARNINGS.writeNext();
    }

    /** Released samples were written with this schedule. */
    static void startWithSchedule(ConfiguredNode host) throws Exception {
        host.start(builder -> builder.policy(
                        BackupPolicy.at(TestNode.TEST_LOCATION).verifyEvery(Duration.ofDays(7)))
                .settings(ConfiguredNode.settings("at=02:00", "time-zone=Europe/Berlin", "random-delay=20m")));
    }

    private static void writeCalendar(Path directory) throws Exception {
        ConfiguredNode host = new ConfiguredNode(directory);
        try (host) {
            host.start("keep-daily=7", "keep-last=7");
            host.operator.backUp("saturday");
            host.advance(Duration.ofDays(1));
            host.operator.backUp("sunday-1", "sunday-2");
            host.advance(Duration.ofDays(1));
            host.operator.backUp("monday");
            startWithSchedule(host);
        }
        SampleMemory.of(host.node).save(directory);
    }

    private static void writeDoubt(Path directory) throws Exception {
        ConfiguredNode host = new ConfiguredNode(directory);
        try (host) {
            host.start("keep-last=1");
            host.operator.backUp("monday");
            host.operator.verify("monday");
            host.node
                    .store()
                    .setHook(StoreHooks.unreadable(
                            "shard-0-users-monday.tar.zst",
                            new StoreFaultException(new Diagnosis("reading: Input/output error", ""), "disk", null)));
            host.operator.verify("monday");
        }
        host.node.store().setHook(StoreHooks.NONE);
        SampleMemory.of(host.node).save(directory);
    }

    private static void writeWarnings(Path directory) throws Exception {
        TestFiles.write(directory.resolve("tables/orders/rows"), "monday");
        TestFiles.write(directory.resolve("tables/orders/engine.log"), "excluded");
        TestFiles.write(directory.resolve("tables/users/rows"), "monday");
        ConfiguredNode host = new ConfiguredNode(directory);
        TestVolume volume = new TestVolume(directory);
        volume.leaveFree(volume.tenth() / 2);
        try (DirectoryTables tables = openTables(directory, volume);
                host) {
            startWithTables(host, tables, directory);
            assertThat(host.node.backUp("monday")).startsWith("200 ");
            TestFiles.write(directory.resolve("tables/users/rows"), "tuesday");
            host.node.store().setHook(StoreHooks.failing(MemoryStore.Operation.READ, "shard-0-users-monday.tar.zst"));
            JsonObject job = host.operator.run("/restore", host.operator.restoreRequest("monday"));
            assertThat(job.string("state")).isEqualTo("pending");
        }
        host.node.store().setHook(StoreHooks.NONE);
        SampleMemory.of(host.node).save(directory);
    }

    static DirectoryTables openTables(Path directory, TestVolume volume) throws IOException {
        return volume.under(DirectoryTables.builder(directory.resolve("tables"), table -> {}, table -> {}))
                .excluded(file -> file.endsWith(".log"))
                .open();
    }

    /** Replaces the tables of the node, since only a restore of directories has warnings. */
    static void startWithTables(ConfiguredNode host, DirectoryTables tables, Path directory) throws Exception {
        host.start(replaced -> Backups.builder("node-1", "shop", "1.0", tables, tables, directory.resolve("ops"))
                .root("s3://bucket")
                .clock(host.node.clock)
                .nanoTime(host.node.clock)
                .opener(location -> host.node.store(location.toString())));
    }
}
