package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client empties a table, and the node goes on making backups. */
class ShrunkTableTest {

    private static final String SHRUNK = "{\"reasons\":[\"shrunk-table\"]";

    @TempDir
    Path directory;

    private ConfiguredNode host;

    @BeforeEach
    void create() throws IOException {
        host = new ConfiguredNode(directory);
        host.node.store().setClock(host.node.clock);
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    private void fill(String table, int kilobytes) throws IOException {
        host.node.tables.put(table, Map.of("0/data/a", "x".repeat(1_000 * kilobytes)));
    }

    /** Returns the warnings of the backup. */
    private List<String> backUp(String id) {
        host.advance(Duration.ofDays(1));
        JsonObject job = host.operator.run("/backup?wait=0", backupRequest(id, "\"rule\":\"default\""));
        return job.object("result").optionalStrings("warnings").orElse(List.of());
    }

    private void emptyTheOrders() throws IOException {
        fill("orders", 2_000);
        backUp("real");
        fill("orders", 0);
        List.of("e1", "e2", "e3").forEach(this::backUp);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep-last=1", "keep-daily=1", "keep-last=1 keep-for=1h", "keep-last=1 incremental=10"})
    void theLastRealBackupStaysUnderEveryRuleUntilAnAcknowledgement(String lines) throws Exception {
        host.start(lines.split(" "));
        emptyTheOrders();
        host.start(lines.split(" "));

        assertThat(host.backups()).containsOnly("real", "e3");
        assertThat(host.operator.listed("retention").get("real"))
                .startsWith("stays: it is from before table orders shrank to under a tenth of 2.0 MB")
                .contains(SHRUNK);
        assertThat(host.node.get("/retention")).contains("it is from before table orders shrank");
        assertThat(host.operator.upkeep())
                .contains("Table orders has shrunk", "That keeps the backup real,", "\"table_names\":[\"orders\"]");

        assertThat(host.operator.acknowledge("shrunk-table")).hasSize(1);
        assertThat(host.backups()).containsOnly("e3");
        assertThat(host.operator.upkeep()).isEmpty();
        assertThat(backUp("e4")).isEmpty();
    }

    @Test
    void theFirstSmallBackupWarnsBeforeAnyCheckFails() throws Exception {
        host.start("keep-last=3");
        fill("orders", 2_000);
        assertThat(backUp("real")).isEmpty();
        fill("orders", 0);

        assertThat(backUp("empty"))
                .singleElement()
                .asString()
                .contains("Table orders has shrunk to under a tenth of the 2.0 MB that it has in backup real", SHRUNK);
        assertThat(host.operator.upkeep()).isEmpty();
        assertThat(host.node.get("/acknowledgements")).contains("\"reason\":\"shrunk-table\"", "\"table\":\"orders\"");
    }

    @Test
    void aNodeWithoutARuleWarnsToo() throws Exception {
        host.start();
        emptyTheOrders();

        assertThat(backUp("e4")).hasSize(1);
        assertThat(host.operator.upkeep()).isEmpty();
    }

    @Test
    void theBackupGoesOnceTheTableHasRegainedHalf() throws Exception {
        host.start("keep-last=1");
        emptyTheOrders();

        fill("orders", 900);
        assertThat(backUp("filling")).isEmpty();
        backUp("still-filling");
        assertThat(host.backups()).containsOnly("real", "e3", "still-filling");

        fill("orders", 1_100);
        backUp("filled");
        assertThat(host.backups()).containsOnly("filled");
        assertThat(host.operator.upkeep()).isEmpty();
    }

    @Test
    void aRequestNeedsAConfirmationToDeleteTheBackupsAroundAFall() throws Exception {
        host.start("keep-last=1");
        emptyTheOrders();
        fill("orders", 900);
        backUp("filling");

        for (String id : List.of("real", "e3")) {
            assertThat(host.node.delete("/backups/" + id + "?location=" + TEST_LOCATION))
                    .startsWith("409 ")
                    .contains("table orders", "last=true");
        }
        host.operator.delete("real", "&last=true");
        assertThat(host.backups()).doesNotContain("real");
    }

    @Test
    void aFindingDescribesEachFallThatItsAcknowledgementEnds() throws Exception {
        host.start("keep-last=1");
        fill("orders", 21_000);
        backUp("before-the-purge");
        emptyTheOrders();

        assertThat(host.operator.upkeep())
                .contains("21.0 MB that it has in backup before-the-purge", "2.0 MB that it has in backup real");
    }

    @Test
    void manyShrunkTablesHideNoDamage() throws Exception {
        host.start("keep-last=1");
        List<String> tables = List.of("t1", "t2", "t3", "t4", "t5", "t6");
        for (String table : tables) {
            fill(table, 2_000);
        }
        backUp("real");
        for (String table : tables) {
            fill(table, 0);
        }
        backUp("empty");
        host.node.backUp("newest");
        host.node.store().delete(new ObjectName("shard-0-users-newest.tar.zst"));
        host.operator.verify("newest");

        assertThat(host.operator.upkeep())
                .contains("Backup newest at", "has shrunk", "The details name further problems.");
        assertThat(host.node
                        .sidecar
                        .checks
                        .get("backup-upkeep")
                        .check()
                        .details()
                        .get("further_problems"))
                .asString()
                .contains("Table t6 has shrunk");
    }

    @Test
    void acceptingALowerRuleDoesNotGiveUpAShrunkTable() throws Exception {
        host.start("keep-last=9");
        emptyTheOrders();
        host.start("keep-last=1");
        assertThat(host.operator.listed("retention").get("real")).contains("has become stricter", "orders shrank");

        host.operator.acknowledge("stricter-rule");

        assertThat(host.backups()).containsOnly("real", "e3");
        assertThat(host.operator.upkeep()).contains("has shrunk").doesNotContain("stricter");
    }

    @Test
    void aRequestCanNameOneOfSeveralTablesOrAnotherLocation() throws Exception {
        host.start("keep-last=1");
        fill("users", 2_000);
        backUp("with-users");
        fill("users", 0);
        emptyTheOrders();

        assertThat(host.node.post("/acknowledgements", SHRUNK + ",\"location\":\"s3://bucket/other\"}"))
                .contains("\"acknowledged\":[]");
        host.node.post("/acknowledgements", SHRUNK + ",\"table_names\":[\"orders\"]}");
        host.operator.awaitIdle();

        assertThat(host.backups()).containsOnly("with-users", "e3");
    }

    @Test
    void aDryRunNamesTheBackupAndChangesNothing() throws Exception {
        host.start("keep-last=1");
        emptyTheOrders();

        JsonObject answer = json(host.node.post("/acknowledgements?dry_run=true", SHRUNK + "}"));
        host.operator.run("/gc");

        assertThat(answer.optionalBoolean("dry_run")).contains(true);
        assertThat(answer.objects("acknowledged").get(0).string("message")).contains("the backup real,");
        assertThat(host.backups()).containsOnly("real", "e3");
    }

    @Test
    void aRequestThatMayMeanLessIsRefused() throws Exception {
        host.start("keep-last=1");
        emptyTheOrders();

        for (String body : List.of(
                "{}",
                "{\"reasons\":[]}",
                "{\"reasons\":\"shrunk-table\"}",
                "{\"reasons\":[\"all\"]}",
                SHRUNK + ",\"dryrun\":true}",
                SHRUNK + ",\"table\":\"users\"}",
                SHRUNK + ",\"only\":\"users\"}",
                SHRUNK + ",\"table_names\":[]}",
                SHRUNK + ",\"table_names\":null}",
                SHRUNK + ",\"location\":null}",
                SHRUNK + ",\"location\":\"\"}")) {
            assertThat(host.node.post("/acknowledgements", body)).as(body).startsWith("400 ");
        }
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("real", "e3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theHostOrASettingExemptsATableThatDrainsByDesign(boolean bySetting) throws Exception {
        BackupPolicy policy = BackupPolicy.at(TEST_LOCATION).keepLast(1);
        host.start(builder -> bySetting
                ? builder.policy(policy).settings(settings("may-shrink=queue, orders"))
                : builder.policy(policy.mayShrink("queue", "orders")));
        emptyTheOrders();

        assertThat(backUp("e4")).isEmpty();
        assertThat(host.backups()).containsOnly("e4");
        assertThat(host.operator.upkeep()).isEmpty();
    }

    /** The sample of version 2 of the keep record, beside that in {@link StricterRuleTest}. */
    @Test
    void anAcknowledgementHasItsFormat() throws Exception {
        host.start();
        emptyTheOrders();
        host.operator.acknowledge("shrunk-table");
        host.start();

        assertThat(host.node
                        .store()
                        .read(new ObjectName("node-1~keep~default~000000000002.json"), 1_000)
                        .orElseThrow())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"format_version\":2,\"widest\":null,\"accepted_sizes\":{\"orders\":4}}");
        assertThat(backUp("e4")).isEmpty();
    }

    @Test
    void aNewTableWithTheNameOfADroppedOneHasNotShrunk() throws Exception {
        host.start("keep-last=1");
        fill("orders", 2_000);
        backUp("real");
        host.node.tables.remove(new TableName("orders"));
        host.node.backups.tableDropped(new TableName("orders"));
        host.operator.awaitIdle();
        fill("orders", 0);

        assertThat(backUp("new")).isEmpty();
        assertThat(host.backups()).containsOnly("new");
    }
}
