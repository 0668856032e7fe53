package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static dev.outrigger.backup.TestNode.problem;
import static dev.outrigger.backup.TestNode.responseText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table that is missing from later backups counts as lost, until the host or an operator says that it was dropped. */
@Tag("slow")
class DroppedTableTest {

    private static final TableName ORDERS = new TableName("orders");
    private static final String AT_LOCATION = "?location=" + TEST_LOCATION;
    private static final String DECLARED = "200 {\"table\":\"orders\",\"writer\":\"node-1\",\"backups\":[\"full\"],"
            + "\"retention\":\"retention rules may delete the copies of the table in these backups\"}";

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void loseATable() throws IOException {
        node = new TestNode(
                        directory,
                        builder -> builder.policy(BackupPolicy.at(TEST_LOCATION).keepLast(1)))
                .start();
        backUp("full");
        node.tables.remove(ORDERS);
        backUp("later-1");
        backUp("later-2");
        assertThat(ids()).containsExactly("full", "later-2");
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private void backUp(String id) {
        assertThat(awaitResponse(node.send(Method.POST, "/backup", backupRequest(id, "\"rule\":\"default\""))))
                .startsWith("200 ");
        cleanUp();
    }

    private void cleanUp() {
        node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}");
        awaitEnd("gc");
    }

    private void awaitEnd(String type) {
        Awaitility.await()
                .until(() -> node.jobs(type).stream()
                        .allMatch(job -> job.optionalString("finished_at").isPresent()));
    }

    private List<String> ids() {
        return json(node.get("/backups" + AT_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .sorted()
                .toList();
    }

    private String declare(String table, String more) {
        return responseText(node.send(Method.PUT, "/dropped-tables/" + table + AT_LOCATION + more, ""));
    }

    private String withdraw() {
        return node.delete("/dropped-tables/orders" + AT_LOCATION);
    }

    private List<String> declarations() throws IOException {
        return node.store().newClient().list("node-1~dropped~", "", 1_000).stream()
                .map(object -> object.name().value())
                .toList();
    }

    @Test
    void theListNamesTheRouteForATableThatWasDropped() {
        String reason = "stays: it has the last good copy of table orders. Newer backups do not have table orders."
                + " If it was dropped on purpose: PUT /api/v1/dropped-tables/orders" + AT_LOCATION;
        assertThat(json(node.get("/backups/full" + AT_LOCATION)).string("retention"))
                .isEqualTo(reason);
        assertThat(node.get("/backups" + AT_LOCATION)).contains(reason);
        String advised = reason.substring(reason.indexOf("/dropped-tables"));
        assertThat(responseText(node.send(Method.PUT, advised, ""))).isEqualTo(DECLARED);
        assertThat(json(node.get("/backups/full" + AT_LOCATION)).string("retention"))
                .isEqualTo("retention rule default may delete it");
        assertThat(node.get("/backups" + AT_LOCATION)).contains("retention rule default may delete it");
    }

    @Test
    void anOperatorSaysThatATableWasDropped() throws Exception {
        assertThat(declare("orders", "")).isEqualTo(DECLARED);
        assertThat(declare("orders", "&writer=node-1")).as("again").isEqualTo(DECLARED);
        assertThat(declarations()).singleElement().asString().startsWith("node-1~dropped~orders~");
        cleanUp();
        assertThat(ids()).containsExactly("later-2");
        cleanUp();
        assertThat(declarations()).as("when no copy is left").isEmpty();
    }

    @Test
    void anOperatorWithdrawsIt() throws Exception {
        declare("orders", "");
        assertThat(withdraw()).isEqualTo("204 ");
        assertThat(declarations()).isEmpty();
        assertThat(withdraw())
                .isEqualTo(problem(
                        404,
                        "Table 'orders' is not marked as dropped for the writer 'node-1' at " + TEST_LOCATION
                                + ", so there is nothing to undo. Check the name, the writer and the location."));
        cleanUp();
        assertThat(ids()).containsExactly("full", "later-2");
    }

    @Test
    void onlyATableThatDoesNotExistAndHasCopiesIsDeclaredDropped() throws Exception {
        assertThat(declare("users", ""))
                .isEqualTo(problem(
                        409,
                        "Table 'users' still exists, so it cannot be marked as dropped."
                                + " Check the name, or send the request after the table has been dropped."));
        assertThat(declare("order", ""))
                .isEqualTo(
                        problem(
                                404,
                                "No backup of writer node-1 has a table 'order'. Check table, writer and location against the list of backups."));
        assertThat(declare("orders", "&writer=node-2"))
                .isEqualTo(
                        problem(
                                404,
                                "No backup of writer node-2 has a table 'orders'. Check table, writer and location against the list of backups."));
        assertThat(declare("orders", "&writer=")).startsWith("400 {\"error\":\"writer: ");
        assertThat(responseText(node.send(Method.PUT, "/dropped-tables/orders", "")))
                .isEqualTo(problem(
                        400,
                        "The query parameter location is missing. Add the location that the list of backups shows."));
        assertThat(responseText(node.send(Method.PUT, "/dropped-tables/orders?location=s3://other/x", "")))
                .startsWith("403 ");
        assertThat(declarations()).isEmpty();
    }

    @Test
    void aLaterTableOfTheSameNameIsNotAffected() throws Exception {
        declare("orders", "");
        node.tables.put("orders", Map.of("0/data/new", "new"));
        backUp("new");
        node.tables.remove(ORDERS);
        backUp("later-3");
        backUp("later-4");
        assertThat(ids()).containsExactly("later-4", "new");
    }

    @Test
    void aRestoredTableIsNotDroppedAnyMore() throws Exception {
        declare("orders", "");
        String job = jobIdOf(node.post("/restore", backupRequest("full", "\"table_names\":[\"orders\"]")));
        node.await(job, "completed");
        assertThat(declarations()).isEmpty();
        node.tables.remove(ORDERS);
        node.clock.advance(AFTER_RESTORE);
        backUp("later-3");
        assertThat(ids()).containsExactly("full", "later-3");
    }

    @Test
    void theHostSaysThatATableWasDropped() {
        node.backups.tableDropped(ORDERS);
        awaitEnd("dropped-table");
        cleanUp();
        assertThat(ids()).containsExactly("later-2");
    }

    @Test
    void whatTheHostHasSaidSurvivesARestart() throws Exception {
        node.store().setHook(StoreHooks.failingAlways());
        node.backups.tableDropped(ORDERS);
        Awaitility.await()
                .until(() -> node.jobs("dropped-table").stream()
                        .anyMatch(job -> job.optionalString("last_error").isPresent()));
        node.close();
        node.store().setHook(StoreHooks.NONE);
        node.start();
        assertThat(declarations()).isEmpty();
        node.advance(Duration.ofMinutes(1));
        awaitEnd("dropped-table");
        cleanUp();
        assertThat(ids()).containsExactly("later-2");
    }

    @Test
    void theHostIsNotHeardWhereTheTableExistsAgain() throws Exception {
        node.tables.put("orders", Map.of("0/data/new", "new"));
        node.backups.tableDropped(ORDERS);
        awaitEnd("dropped-table");
        assertThat(node.jobs("dropped-table"))
                .singleElement()
                .satisfies(job -> assertThat(job.string("state")).isEqualTo("completed"));
        assertThat(declarations()).isEmpty();
    }
}
