package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static dev.outrigger.backup.TestNode.problem;
import static dev.outrigger.backup.TestNode.responseText;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.http.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** No restore, deletion or garbage collection that is one typing error away from a harmless request destroys data. */
@Tag("integration")
class DestructiveRequestTest {

    @TempDir
    Path directory;

    private TestNode node;

    /** Requests that destroy data as they are. */
    private enum Call {
        RESTORE(Method.POST, "/restore?", backupRequest("b1", "\"restore_mode\":\"overwrite\"")),
        DELETE(Method.DELETE, "/backups/b1?last=true&location=" + TEST_LOCATION, ""),
        UNFINISHED(Method.DELETE, "/backups/b1?unfinished=true&location=" + TEST_LOCATION, ""),
        WRITER(Method.DELETE, "/backups?writer=node-1&own=true&last=true&location=" + TEST_LOCATION, ""),
        GC(Method.POST, "/gc?", "{\"location\":\"" + TEST_LOCATION + "\"}");

        private final Method method;
        private final String target;
        private final String body;

        Call(Method method, String target, String body) {
            this.method = method;
            this.target = target;
            this.body = body;
        }

        String body(String fields) {
            return fields.isEmpty() ? body : "{" + fields + (body.isEmpty() ? "}" : "," + body.substring(1));
        }
    }

    @BeforeEach
    void open() throws Exception {
        node = new TestNode(directory).start();
        assertThat(node.backUp("b1")).startsWith("200 ");
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private String send(Call call, String query, String fields) {
        return responseText(node.send(call.method, call.target + "&" + query, call.body(fields)));
    }

    private void assertNothingBegan() throws Exception {
        assertThat(node.stored("b1").manifest().orElseThrow().status().isBackup())
                .isTrue();
        assertThat(node.jobs("restore")).isEmpty();
        assertThat(node.jobs("gc")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "WRITER", "GC"})
    void aDryRunInTheQueryOrInTheBodyRemovesNothing(Call call) throws Exception {
        leaveGarbage();
        Set<String> before = node.stored("b1").names();

        for (String response : List.of(
                send(call, "dry_run=true", ""),
                send(call, "", "\"dry_run\":true"),
                send(call, "", "\"dry_run\":\"true\""),
                send(call, "dry_run=true", "\"dry_run\":true"))) {
            assertThat(response).startsWith("202 ").contains("\"status\":\"running\"");
            node.await(jobIdOf(response), "completed");
            assertThat(node.stored("b1").names()).isEqualTo(before);
        }
        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION)).startsWith("200 ");

        node.await(jobIdOf(send(call, "dry_run=false", "\"dry_run\":false")), "completed");
        assertThat(node.stored("b1").names()).isNotEqualTo(before);
    }

    /** Deletes another backup, whose job does not get to remove the files. */
    private void leaveGarbage() {
        node.backUp("b0");
        node.store().setHook(StoreHooks.failing(Operation.DELETE, ".tar.zst"));
        String job = jobIdOf(node.delete("/backups/b0?location=" + TEST_LOCATION));
        Awaitility.await().until(() -> node.job(job).has("last_error"));
        node.store().setHook(StoreHooks.NONE);
    }

    @Test
    void trueMeansMetadataForARestore() throws Exception {
        String metadata = send(Call.RESTORE, "dry_run=metadata", "");
        assertThat(metadata).startsWith("200 ").contains("\"status\":\"checked\"");
        assertThat(List.of(
                        send(Call.RESTORE, "dry_run=true", ""),
                        send(Call.RESTORE, "", "\"dry_run\":true"),
                        send(Call.RESTORE, "", "\"dry_run\":\"metadata\""),
                        send(Call.RESTORE, "dry_run=metadata", "\"dry_run\":true")))
                .containsOnly(metadata);

        node.store().setHook(StoreHooks.failing(Operation.READ, "users-b1-metadata.json"));
        assertThat(send(Call.RESTORE, "", "\"dry_run\":\"files\"")).startsWith("200 ");
        assertThat(send(Call.RESTORE, "", "\"dry_run\":true")).startsWith("503 ");
        assertNothingBegan();
    }

    @ParameterizedTest
    @EnumSource
    void twoDifferentDryRunsAreRefused(Call call) throws Exception {
        assertThat(List.of(
                        send(call, "dry_run=false&dry_run=true", ""),
                        send(call, "dry_run=false", "\"dry_run\":true"),
                        send(call, "dry_run=true", "\"dry_run\":false")))
                .containsOnly(problem(400, "dry_run: different values (expected: one)"));
        assertNothingBegan();
    }

    @ParameterizedTest
    @EnumSource
    void aMisspeltOrMalformedDryRunIsRefused(Call call) throws Exception {
        for (String name : List.of("dryRun", "DRY-RUN", "dryrun", "dyr_run", "dr_ru", "dry.run")) {
            assertThat(List.of(send(call, name + "=true", ""), send(call, "", "\"" + name + "\":true")))
                    .containsOnly(problem(400, name + ": unknown (expected: dry_run)"));
        }
        assertThat(send(call, "dry_run:true", ""))
                .isEqualTo(problem(400, "dry_run:true: no value (expected: dry_run=…)"));
        assertThat(List.of(send(call, "dry_run", ""), send(call, "dry_run=ture", ""), send(call, "", "\"dry_run\":1")))
                .allSatisfy(response -> assertThat(response).startsWith("400 {\"error\":\"dry_run: "));
        assertThat(List.of(
                        send(call, "", "\"dry_run\":True"),
                        send(call, "", "\"dry_run\":false,\"dry_run\":true"),
                        responseText(node.send(call.method, call.target, "dry_run=true"))))
                .allSatisfy(response -> assertThat(response)
                        .startsWith("400 {\"error\":\"The body seems to ask for a dry run, so nothing was done."
                                + " Cannot read the body as JSON: "));
        assertNothingBegan();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RESTORE | dry_run=files | "dry_run":"data" | dry_run: different values (expected: one)
            RESTORE | restore_mode=skip_if_exists | '' | restore_mode: has no effect here (expected: restore_mode in the body)
            RESTORE | '' | "table":"users" | table: unknown (expected: table_names)
            WRITER | '' | "older_than":"2020-01-01T00:00:00Z" | older_than: has no effect here (expected: older_than in the query)
            WRITER | '' | "Rule":"daily" | Rule: has no effect here (expected: rule in the query)
            WRITER | olderThan=2020-01-01T00:00:00Z | '' | olderThan: unknown (expected: older_than)
            WRITER | rules=daily | '' | rules: unknown (expected: rule)
            WRITER | rlue=daily | '' | rlue: unknown (expected: rule)
            WRITER | ruledaily | '' | ruledaily: no value (expected: rule=…)
            WRITER | '' | "tables":["users"] | tables: unknown (expected: no tables, since this concerns all of them)
            DELETE | table=users | '' | table: unknown (expected: no tables, since this concerns all of them)
            DELETE | table_names=users | '' | table_names: unknown (expected: no tables, since this concerns all of them)
            DELETE | '' | "unfinished":true | unfinished: has no effect here (expected: unfinished in the query)
            GC | location=s3://bucket/other | '' | location: has no effect here (expected: location in the body)
            GC | '' | "Location":"s3://bucket/other" | Location: unknown (expected: location)
            GC | dry_run=metadata | '' | dry_run: unknown (expected: true or false)
            """)
    void aMisspeltOrMisplacedNameIsRefusedWithTheRightOne(Call call, String query, String field, String error)
            throws Exception {
        assertThat(send(call, query, field)).isEqualTo(problem(400, error));
        assertNothingBegan();
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTORE", "DELETE", "WRITER", "GC"})
    void otherUnknownNamesAreIgnoredAndListedInWarnings(Call call) {
        for (String query : List.of("dry_run=true&rate=1", "rate=1")) { // Two edits from "rule", which is short.
            String response = send(call, query, "\"comment\":\"drill\"");
            assertThat(response).startsWith("20");
            assertThat(json(response).optionalStrings("warnings"))
                    .contains(List.of("rate: unknown query parameter, ignored", "comment: unknown field, ignored"));
        }
    }

    @Test
    void warningsAreFewAndShort() {
        String names = IntStream.range(0, 50).mapToObj(i -> "x".repeat(150) + i).collect(joining("&"));
        assertThat(json(send(Call.GC, names, "")).optionalStrings("warnings").orElseThrow())
                .hasSize(20)
                .allMatch(warning -> warning.length() < 150);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            older_than=2020-01-01T00:00:00Z | older_than: has no effect here (expected: older_than in the query)
            comment=x&olderThan=2020 | olderThan: has no effect here (expected: older_than in the query)
            {"rule":"daily" | rule: has no effect here (expected: rule in the query)
            dyr_run=true | dyr_run: has no effect here (expected: dry_run in the query)
            """)
    void aFilterInABodyThatIsNoJsonIsRefused(String body, String error) throws Exception {
        assertThat(responseText(node.send(Method.DELETE, Call.WRITER.target, body)))
                .isEqualTo(problem(400, error));
        assertNothingBegan();
    }

    @Test
    void aFilterInABodyInUtf16IsRefused() throws Exception {
        String utf16 = new String("{\"rule\":\"daily\"}".getBytes(UTF_16), UTF_8);

        assertThat(responseText(node.send(Method.DELETE, Call.WRITER.target, utf16)))
                .isEqualTo(problem(400, "rule: has no effect here (expected: rule in the query)"));
        assertNothingBegan();
    }

    @Test
    void aDeletionIgnoresABodyThatIsNoJsonAndHasNoKnownName() {
        assertThat(responseText(node.send(Method.DELETE, Call.DELETE.target, "null")))
                .startsWith("202 ")
                .contains("\"status\":\"deleting\"", "body: no JSON object, ignored");
    }
}
