package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.json;
import static dev.outrigger.backup.TestNode.problem;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ChangedFiles;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What an operator reads about the record of a changed file, and how it is removed. */
@Tag("slow")
class ChangedFileReportTest {

    private static final BackupPolicy POLICY = BackupPolicy.at(TEST_LOCATION);
    private static final String AT = "?location=" + TEST_LOCATION;
    private static final String LIST = "/changed-files" + AT;

    @TempDir
    Path directory;

    private final Random random = new Random(1);
    private Recipients recipients = Recipients.NONE;
    private TestNode node;
    private Operator operator;

    private void start(BackupPolicy policy) throws IOException {
        node = new TestNode(directory, builder -> builder.policy(policy)).start();
        node.store().setClock(node.clock);
        operator = new Operator(node, TEST_LOCATION);
        operator.backUp("b1");
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    /** Writes what the backup {@code b2} would, before it is made. */
    private void record(String table, int shard, String... paths) throws IOException {
        new BackupRepository(
                        Location.parse(TEST_LOCATION),
                        node.store().newClient(),
                        ManifestSigner.NONE,
                        EncryptionKeys.of(recipients, Identities.NONE))
                .changes()
                .add(
                        new ChangedFiles(
                                new WriterName("node-1"),
                                new TableName(table),
                                shard,
                                List.of(paths),
                                new BackupId("b1"),
                                new BackupId("b2"),
                                "node-1",
                                TestLocation.START),
                        random);
    }

    private void findChange() throws IOException {
        start(POLICY.keepLast(1));
        record("orders", 0, "data/a");
        operator.backUp("b2");
    }

    private JsonObject firstRecord() {
        return json(node.get(LIST)).objects("records").get(0);
    }

    private String followAdvice() throws Exception {
        return node.delete(operator.upkeep().replaceFirst(".*? send DELETE /api/v1(\\S+)\\. .*", "$1"));
    }

    @Test
    void theCheckNamesFileBackupAndRemedyAlsoAfterARestartUntilItsAdviceIsFollowed() throws Exception {
        findChange();
        String report =
                "The immutable file data/a of table orders, shard 0, has changed on node node-1, as backup b2 at "
                        + TEST_LOCATION + " has found. Retention keeps backup b1, which has the earlier content."
                        + " Check the disk and the files of table orders that GET /api/v1" + LIST + " lists."
                        + " If they are damaged, get them back from a replica or an earlier backup."
                        + " If the host has changed them, it must not declare them immutable."
                        + " Then make a new backup, and send DELETE /api/v1/changed-files/orders" + AT + "&version="
                        + firstRecord().string("version")
                        + ". That lets retention delete the earlier backups, which may have the only intact copy."
                        + " Until then, each backup reads the whole table.";
        assertThat(operator.upkeep()).isEqualTo(report);
        node.restart();
        assertThat(operator.upkeep()).isEqualTo(report);

        assertThat(followAdvice()).isEqualTo("204 ");
        assertThat(operator.upkeep()).isEmpty();
        assertThat(node.get(LIST)).isEqualTo("200 {\"records\":[],\"next\":null}");
    }

    static Stream<BackupPolicy> rules() {
        return Stream.of(POLICY.keepLast(1), POLICY.keepLast(1).keepFor(Duration.ofHours(1)), POLICY.keepDaily(1));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void everyKindOfRuleKeepsTheEarlierBackupAndTheListSaysWhy(BackupPolicy policy) throws Exception {
        start(policy);
        record("orders", 0, "data/a");
        for (String id : List.of("b2", "b3")) {
            operator.advance(Duration.ofDays(2));
            operator.backUp(id);
        }
        String reason = "stays: it has the earlier content of immutable files of table orders that have changed."
                + " It stays until you remove their records, which GET /api/v1" + LIST + " lists";
        assertThat(operator.listed("retention")).containsOnlyKeys("b1", "b3").containsEntry("b1", reason);
        assertThat(json(node.get("/backups/b1" + AT)).string("retention")).isEqualTo(reason);

        followAdvice();
        operator.run("/gc");
        assertThat(operator.listed("retention")).containsOnlyKeys("b3");
    }

    @Test
    void theListShowsEachRecord() throws Exception {
        findChange();
        assertThat(node.get(LIST))
                .isEqualTo("200 {\"records\":[{\"name\":\"" + firstRecord().string("name")
                        + "\",\"table\":\"orders\",\"version\":\""
                        + firstRecord().string("version")
                        + "\",\"kept_backups\":[\"b1\"],\"change\":{\"shard\":0,\"count\":1,\"files\":[\"data/a\"],"
                        + "\"earlier_backup\":\"b1\",\"found_by\":\"b2\",\"node\":\"node-1\","
                        + "\"time\":\"2026-01-01T00:00:00.000Z\"}}],\"next\":null}");
        assertThat(node.get(LIST + "&writer=node-2")).isEqualTo("200 {\"records\":[],\"next\":null}");
    }

    @Test
    void aBadRequestRemovesNothing() throws Exception {
        findChange();
        String version = "&version=" + firstRecord().string("version");
        assertThat(node.delete("/changed-files/orders" + AT)).startsWith("400 {\"error\":\"version: missing");
        assertThat(node.delete("/changed-files/orders" + AT + "&version=0")).startsWith("409 ");
        assertThat(node.delete("/changed-files/orders" + AT + version + "&dry_run=true"))
                .startsWith("400 ");
        assertThat(node.delete("/changed-files/orders" + AT + version + "&writer="))
                .startsWith("400 ");
        assertThat(node.delete("/changed-files/orders?location=s3://other/x" + version))
                .startsWith("403 ");
        assertThat(node.delete("/changed-files/users" + AT + version))
                .isEqualTo(
                        problem(
                                404,
                                "Writer node-1 has recorded no changed files of table 'users'. Check table, writer and location against the list of changed files."));
        assertThat(node.get("/changed-files")).isEqualTo(node.get(LIST));
        assertThat(json(node.get(LIST)).objects("records")).hasSize(1);
    }

    @Test
    void manyRecordsGiveAShortMessageAndAreListedInPages() throws Exception {
        start(POLICY.keepLast(1));
        for (int shard = 0; shard < 30; shard++) {
            for (String table : List.of("a", "a/b c", "d", "t".repeat(96), "users")) {
                record(table, shard, "1.sst", "2.sst", "3.sst", "4.sst", "5.sst");
            }
        }
        operator.backUp("b2");
        assertThat(operator.upkeep())
                .contains("files 1.sst, 2.sst, 3.sst and 2 more", "has 30 such records", "in 5 tables in all")
                .hasSizeLessThan(3_000);
        JsonObject first = json(node.get(LIST));
        JsonObject second =
                json(node.get(LIST + "&cursor=" + first.string("next").replace("%", "%25")));
        assertThat(first.objects("records")).hasSize(100);
        assertThat(second.objects("records")).hasSize(50);
        assertThat(second.optionalString("next")).isEmpty();

        for (int table = 0; table < 5; table++) {
            assertThat(followAdvice()).isEqualTo("204 ");
        }
        assertThat(operator.upkeep()).isEmpty();
    }

    @Test
    void theAdviceWorksForAnyNameOfATableThatNoBackupHas() throws Exception {
        start(POLICY);
        List<String> tables = List.of("..", "a%2Fb", "x?y&z#", "a+b~c", "{table}", "ü".repeat(16));
        for (String table : tables) {
            record(table, 0, "data/a");
        }
        operator.backUp("b2");
        for (int i = 0; i < tables.size(); i++) {
            assertThat(followAdvice()).isEqualTo("204 ");
        }
        assertThat(operator.upkeep()).isEmpty();
    }

    @Test
    void anUnreadableRecordIsReportedAndCanBeRemoved() throws Exception {
        findChange();
        String name = firstRecord().string("name");
        node.store().newClient().replace(new ObjectName(name), new byte[] {'{'});
        assertThat(operator.upkeep())
                .startsWith("Immutable files of table orders have changed, but their record " + name + " at "
                        + TEST_LOCATION + " cannot be read. Retention keeps backup b1,");
        assertThat(firstRecord().optionalObject("change")).isEmpty();
        assertThat(followAdvice()).isEqualTo("204 ");
    }

    @Test
    void aNodeWithoutAPrivateKeySaysWhereTheNamesAre() throws Exception {
        recipients = TestKey.OFFLINE.recipients();
        findChange();
        assertThat(operator.upkeep())
                .startsWith("An immutable file of table orders, shard 0, has changed on node node-1")
                .contains("that node has logged them at 2026-01-01 00:00:00 UTC. Retention keeps backup b1");
    }

    @Test
    void theCheckSaysWhatIsLeftWhenTheEarlierBackupIsDeleted() throws Exception {
        findChange();
        assertThat(node.delete("/backups/b1" + AT)).startsWith("409 ");
        operator.delete("b1", "&last=true");
        assertThat(operator.upkeep()).contains("No backup of the table from before the change is left");
    }

    @Test
    void anUnreadableManifestHidesNoRecord() throws Exception {
        findChange();
        node.store().newClient().replace(new ObjectName("b2-cluster-metadata.json"), new byte[] {'{'});
        assertThat(operator.upkeep()).contains("data/a", "Retention keeps all backups, since a manifest is unreadable");
        assertThat(node.get(LIST)).contains("\"kept_backups\":null");
    }
}
