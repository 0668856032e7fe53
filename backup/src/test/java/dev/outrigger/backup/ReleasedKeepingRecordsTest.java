package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TarArchives;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node obeys the records in {@code records.tar.gz}, which 0.5.0 has written to a directory. */
class ReleasedKeepingRecordsTest {

    private static final String LONG_NAME = "orders-" + "0".repeat(83);

    @TempDir
    Path directory;

    private Path sample;
    private ConfiguredNode host;
    private Operator operator;

    @AfterEach
    void stop() throws Exception {
        host.close();
    }

    @Test
    void aRecordedTimeZoneKeepsItsBackupsUntilTheChangeIsAcknowledged() throws Exception {
        load("zone");

        start("keep-monthly=12");
        endHold();
        assertThat(backupsAfterCleanup()).containsOnly("december", "january", "february");
        assertThat(operator.upkeep()).contains("backup-time-zone=Europe/Berlin");

        start("keep-monthly=12", "time-zone=UTC");
        assertThat(backupsAfterCleanup()).hasSize(3);
        operator.acknowledge("stricter-rule");
        assertThat(backupsAfterCleanup()).containsOnly("december", "february");
    }

    @Test
    void theChangeRecordOfATableWithALongNameKeepsTheEarlierBackupUntilItIsRemoved() throws Exception {
        load("long");
        String at = "?location=" + operator.location();

        start();
        assertThat(backupsAfterCleanup()).containsOnly("b29", "b30");
        endHold();
        assertThat(backupsAfterCleanup()).containsOnly("b29", "b30");

        JsonObject record =
                json(host.node.get("/changed-files" + at)).objects("records").get(0);
        assertThat(record.object("change").optionalStrings("files")).contains(List.of("1.sst"));
        assertThat(host.node.delete("/changed-files/" + LONG_NAME + at + "&version=" + record.string("version")))
                .startsWith("204 ");
        assertThat(backupsAfterCleanup()).containsOnly("b30");
    }

    private void load(String name) throws IOException {
        TarArchives.unpack(Releases.DIRECTORY.resolve("2eafda76/records.tar.gz"), directory);
        sample = directory.resolve(name);
        host = new ConfiguredNode(sample);
        Path bucket = sample.resolve("bucket");
        operator = new Operator(
                host.node, Location.parse(bucket.toUri().toString()).toString());

        Path state = sample.resolve("ops/replacement.json");
        Files.writeString(
                state, Files.readString(state).replace("file:///var/backups/" + name + "/bucket", operator.location()));
        for (Path file : TestFiles.list(bucket)) {
            if (file.toString().endsWith("-cluster-metadata.json")) {
                String written = JsonReader.object(Files.readAllBytes(file), Integer.MAX_VALUE)
                        .string("timestamp");
                Files.setLastModifiedTime(file, FileTime.from(Instant.parse(written)));
            }
        }
        Instant stopped = Instant.parse(Files.readString(sample.resolve("time")).strip());
        host.node.clock.jump(Duration.between(host.node.clock.instant(), stopped));
    }

    private void start(String... settings) throws Exception {
        TestNode node = host.node;
        host.start(
                replaced -> Backups.builder("node-1", "kv-node", "1.0", node.tables, node.tables, sample.resolve("ops"))
                        .root(operator.location())
                        .policy(BackupPolicy.at(operator.location()).keepLast(1))
                        .settings(ConfiguredNode.settings(settings))
                        .clock(node.clock)
                        .nanoTime(node.clock));
    }

    /** The sample has no jobs, so the node takes its state directory for new. Its hold would keep backups too. */
    private void endHold() throws IOException {
        operator.run("/gc");
        assertThat(host.node.delete("/replacement")).startsWith("20");
        operator.run("/gc");
        assertThat(TestFiles.list(sample.resolve("bucket")))
                .noneMatch(file -> file.toString().contains("~hold~"));
    }

    private Set<String> backupsAfterCleanup() {
        assertThat(operator.run("/gc").string("state")).isEqualTo("completed");
        return operator.listed("status").keySet();
    }
}
