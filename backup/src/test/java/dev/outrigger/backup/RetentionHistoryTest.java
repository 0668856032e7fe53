package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static dev.outrigger.backup.TestNode.problem;
import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.repository.ObjectStoreFactory;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ordinary histories of several nodes at one location, after which good backups must still exist. */
@Tag("slow")
class RetentionHistoryTest {

    private static final String DEFAULT_RULE = "\"rule\":\"default\"";
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    Path directory;

    private Path backups;
    private String location;
    private ObjectStoreFactory stores;
    private final List<TestNode> nodes = new ArrayList<>();

    @BeforeEach
    void createLocation() throws IOException {
        backups = Files.createDirectory(directory.resolve("backups")).toRealPath();
        location = fileUrl(backups);
        stores = new ObjectStoreFactory(
                AllowedLocations.of(List.of(Location.parse(location))),
                S3Settings.builder().build(),
                directory.resolve("parts"),
                System::nanoTime);
    }

    @AfterEach
    void close() throws Exception {
        for (TestNode node : nodes) {
            node.close();
        }
        stores.close();
    }

    private TestNode start(String writer, UnaryOperator<BackupPolicy> policy) throws IOException {
        TestNode node = new TestNode(
                directory.resolve(writer),
                writer,
                builder -> builder.root(location)
                        .policy(policy.apply(BackupPolicy.at(location)))
                        .opener(stores::open));
        nodes.add(node);
        return node.start();
    }

    /** Makes a backup, and waits until retention has been applied. */
    private void backUp(TestNode node, String id, String... more) {
        String fields = more.length == 0 ? "" : "," + String.join(",", more);
        String body = "{\"backup_id\":\"" + id + "\",\"location\":\"" + location + "\"" + fields + "}";
        assertThat(awaitResponse(node.send(Method.POST, "/backup", body))).startsWith("200 ");
        cleanUp(node);
    }

    private void cleanUp(TestNode node) {
        String job = jobIdOf(node.post("/gc", "{\"location\":\"" + location + "\"}"));
        node.await(job, "completed");
        Awaitility.await()
                .until(() -> node.jobs("gc").stream()
                        .allMatch(gc -> gc.optionalString("finished_at").isPresent()));
    }

    private List<String> ids() {
        return json(nodes.get(0).get("/backups?location=" + location)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .sorted()
                .toList();
    }

    @Test
    void manualBackupsOfOneTableDoNotPushOutThoseOfAllTables() throws Exception {
        TestNode node = start("n1", policy -> policy.keepLast(2));
        backUp(node, "full-1", DEFAULT_RULE);
        backUp(node, "full-2", DEFAULT_RULE);
        backUp(node, "users-1", "\"table_names\":[\"users\"]");
        backUp(node, "users-2", "\"table_names\":[\"users\"]");
        assertThat(ids()).containsExactly("full-1", "full-2", "users-1", "users-2");
        backUp(node, "full-3", DEFAULT_RULE);
        assertThat(ids()).containsExactly("full-2", "full-3", "users-1", "users-2");
    }

    /** All files have the same date, as after a copy of the directory. */
    @Test
    void monthsKeepTheirBackupsByTheTimesInTheManifests() throws Exception {
        TestNode node = start("n1", policy -> policy.keepMonthly(2));
        Instant copied = Instant.parse("2001-06-15T00:00:00Z");
        for (String day : List.of("2030-09-30", "2030-10-31", "2030-11-29", "2030-11-30", "2030-12-01")) {
            node.clock.jump(Duration.between(node.clock.instant(), Instant.parse(day + "T02:00:00Z")));
            backUp(node, day, DEFAULT_RULE);
            Files.setLastModifiedTime(backups.resolve(TestLocation.manifestName(day)), FileTime.from(copied));
        }
        cleanUp(node);
        assertThat(json(node.get("/backups?location=" + location)).objects("backups"))
                .extracting(backup -> backup.string("backup_id") + " " + backup.string("retention"))
                .containsExactly(
                        "2030-12-01 stays: backup-keep-monthly=2 (2030-12)",
                        "2030-11-30 stays: backup-keep-monthly=2 (2030-11)");
    }

    @Test
    void aTableThatFailsFromSomeDayOnKeepsItsLastCopy() throws Exception {
        TestNode node = start("n1", policy -> policy.keepLast(1));
        backUp(node, "january", DEFAULT_RULE);
        backUp(node, "february", DEFAULT_RULE);
        node.tables.remove(new TableName("orders"));
        for (String id : List.of("march", "april", "may")) {
            backUp(node, id, DEFAULT_RULE);
        }
        assertThat(ids()).containsExactly("february", "may");
    }

    @Test
    void aNodeThatLostItsDataKeepsTheBackupsOfTheTimeBefore() throws Exception {
        TestNode node = start("n1", policy -> policy.keepLast(1));
        backUp(node, "good", DEFAULT_RULE);
        node.tables.remove(new TableName("orders"));
        node.tables.remove(new TableName("users"));
        node.tables.put("new", Map.of("0/log", "x"));
        backUp(node, "empty-1", DEFAULT_RULE);
        backUp(node, "empty-2", DEFAULT_RULE);
        assertThat(ids()).containsExactly("empty-2", "good");
    }

    @Test
    void theListTellsWhenARuleMayDeleteABackupOfThisNode() throws Exception {
        Duration week = Duration.ofDays(7);
        TestNode node = start("n1", policy -> policy.keepLast(1).keepFor(week));
        TestNode other = start("n2", policy -> policy);
        for (String id : List.of("b1", "b2")) {
            backUp(node, id, DEFAULT_RULE);
        }
        backUp(other, "other", DEFAULT_RULE);
        assertThat(json(node.get("/backups?location=" + location)).objects("backups").stream()
                        .map(backup -> backup.string("backup_id") + ": "
                                + backup.optionalString("retention").orElse("unknown")))
                .containsExactlyInAnyOrder(
                        "b1: retention rule default may delete it once the newest backup is 7d newer (backup-keep-for=7d)",
                        "b2: stays: backup-keep-last=1 (no good backup of this rule is newer)",
                        "other: unknown");
        assertThat(json(node.get("/backups/b1?location=" + location)).string("retention"))
                .isEqualTo(
                        "retention rule default may delete it once the newest backup is 7d newer (backup-keep-for=7d)");
        assertThat(json(node.get("/backups/other?location=" + location)).optionalString("retention"))
                .isEmpty();
    }

    @Test
    void nodesAtOneLocationDeleteOnlyTheirOwnBackups() throws Exception {
        TestNode one = start("n1", policy -> policy.keepLast(1));
        TestNode other = start("n2", policy -> policy.keepLast(1));
        backUp(one, "one-1", DEFAULT_RULE);
        backUp(other, "other-1", DEFAULT_RULE);
        backUp(other, "other-2", DEFAULT_RULE);
        cleanUp(one);
        assertThat(ids()).containsExactly("one-1", "other-2");
        backUp(one, "one-2", DEFAULT_RULE);
        assertThat(ids()).containsExactly("one-2", "other-2");
    }

    @Test
    void backupsOfAClockThatWasWrongOnceDoNotPushOutLaterOnes() throws Exception {
        TestNode node = start("n1", policy -> policy.keepLast(1));
        node.clock.jump(YEAR);
        backUp(node, "wrong", DEFAULT_RULE);
        node.clock.jump(YEAR.negated());
        backUp(node, "right-1", DEFAULT_RULE);
        assertThat(ids()).containsExactly("right-1");
        backUp(node, "right-2", DEFAULT_RULE);
        assertThat(ids()).containsExactly("right-2");
    }

    @Test
    void aDryRunTellsWhichRuleWouldDeleteWhichBackup() throws Exception {
        TestNode node = start("n1", policy -> policy.keepLast(1).keepFor(Duration.ofDays(7)));
        backUp(node, "b1", DEFAULT_RULE);
        backUp(node, "b2", DEFAULT_RULE);
        Files.setLastModifiedTime(
                backups.resolve("b1-cluster-metadata.json"),
                FileTime.from(Instant.now().minus(YEAR)));
        String job = jobIdOf(node.post("/gc?dry_run=true", "{\"location\":\"" + location + "\"}"));
        assertThat(node.await(job, "completed").object("result").objects("expired"))
                .singleElement()
                .satisfies(expired -> assertThat(expired.string("backup_id") + " " + expired.string("rule"))
                        .isEqualTo("b1 default"));
        assertThat(ids()).containsExactly("b1", "b2");
        cleanUp(node);
        assertThat(ids()).containsExactly("b2");
    }

    private List<String> deleteSelected(TestNode node, String selection) {
        String job = jobIdOf(node.delete("/backups?location=" + location + selection));
        return node.await(job, "completed").object("result").objects("expired").stream()
                .map(expired -> expired.string("backup_id"))
                .toList();
    }

    @Test
    void anOperatorDeletesTheBackupsOfAWriterThatDoesNotExistAnyMore() throws Exception {
        TestNode node = start("n1", policy -> policy);
        TestNode gone = start("gone", policy -> policy);
        backUp(node, "own");
        backUp(gone, "b1");
        backUp(gone, "b2", DEFAULT_RULE);
        backUp(gone, "b3");
        gone.close();
        Files.setLastModifiedTime(
                backups.resolve("b1-cluster-metadata.json"), FileTime.from(Instant.parse("2020-01-01T00:00:00Z")));

        assertThat(deleteSelected(node, "&writer=gone&rule=default&dry_run=true"))
                .containsExactly("b2");
        assertThat(deleteSelected(node, "&writer=gone&older_than=2020-01-02T00:00:00Z&dry_run=true"))
                .containsExactly("b1");
        assertThat(ids()).containsExactly("b1", "b2", "b3", "own");
        assertThat(deleteSelected(node, "&writer=gone")).containsExactly("b2", "b1");
        assertThat(ids()).containsExactly("b3", "own");
        assertThat(deleteSelected(node, "&writer=gone&last=true")).containsExactly("b3");
        assertThat(ids()).containsExactly("own");
        assertThat(indexEntries()).containsExactly("gone~000000000003~b3.index", "n1~000000000001~own.index");
    }

    @Test
    void theBackupsOfThisNodeAreDeletedTogetherOnlyIfTheRequestSaysSo() throws Exception {
        TestNode node = start("n1", policy -> policy);
        backUp(node, "b1");
        String path = "/backups?last=true&location=" + location;
        assertThat(node.delete(path))
                .isEqualTo(problem(
                        400, "The query parameter writer is missing. Add the writer that the list of backups shows."));
        assertThat(node.delete(path + "&writer=n1&older_than=yesterday"))
                .isEqualTo(problem(400, "older_than: malformed (expected: a time such as 2026-01-31T00:00:00Z)"));
        assertThat(node.delete(path + "&writer=n1"))
                .isEqualTo(
                        problem(
                                409,
                                "Nothing is deleted, since 'n1' is the writer name of this node's own backups."
                                        + " Check the parameter writer. Add own=true only if this node's backups are to be deleted for good."));
        assertThat(ids()).containsExactly("b1");
        assertThat(deleteSelected(node, "&writer=n1&own=true&last=true")).containsExactly("b1");
        assertThat(ids()).isEmpty();
    }

    @Test
    void aClockThatJumpsForwardExpiresNothing() throws Exception {
        Duration week = Duration.ofDays(7);
        TestNode node = start("n1", policy -> policy.keepLast(1).keepFor(week));
        backUp(node, "b1", DEFAULT_RULE);
        backUp(node, "b2", DEFAULT_RULE);
        node.clock.jump(YEAR);
        backUp(node, "b3", DEFAULT_RULE);
        assertThat(ids()).containsExactly("b1", "b2", "b3");
        // The clock of the store counts.
        Files.setLastModifiedTime(
                backups.resolve("b1-cluster-metadata.json"),
                FileTime.from(Instant.now().minus(week.plusMinutes(1))));
        cleanUp(node);
        assertThat(ids()).containsExactly("b2", "b3");
    }

    @Test
    void aManifestThatCannotBeReadStopsAllRules() throws Exception {
        TestNode node = start("n1", policy -> policy.keepLast(1));
        backUp(node, "b1", DEFAULT_RULE);
        Path manifest = backups.resolve("b1-cluster-metadata.json");
        byte[] content = Files.readAllBytes(manifest);
        Files.write(manifest, new byte[] {'{'});
        backUp(node, "b2", DEFAULT_RULE);
        backUp(node, "b3", DEFAULT_RULE);
        assertThat(ids()).containsExactly("b1", "b2", "b3");
        Files.write(manifest, content);
        cleanUp(node);
        assertThat(ids()).containsExactly("b3");
    }

    @Test
    void entriesOfBackupsThatDoNotExistAreRemovedFromTheIndexButForTheLast() throws Exception {
        TestNode node = start("n1", policy -> policy);
        for (String id : List.of("b1", "b2", "b3")) {
            backUp(node, id);
        }
        for (String id : List.of("b1", "b3")) {
            node.await(jobIdOf(node.delete("/backups/" + id + "?last=true&location=" + location)), "completed");
        }
        cleanUp(node);
        assertThat(indexEntries()).containsExactly("n1~000000000002~b2.index", "n1~000000000003~b3.index");
        backUp(node, "b4");
        assertThat(indexEntries()).containsExactly("n1~000000000002~b2.index", "n1~000000000004~b4.index");
    }

    private List<String> indexEntries() throws IOException {
        try (var files = Files.list(backups)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".index"))
                    .sorted()
                    .toList();
        }
    }
}
