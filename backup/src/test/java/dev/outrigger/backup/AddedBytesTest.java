package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the list, the jobs and the metrics say about incremental backups agrees with the store. */
@Tag("integration")
class AddedBytesTest {

    private static final String AT = "location=" + TEST_LOCATION;
    private static final String BODY = "{\"location\":\"" + TEST_LOCATION + "\"}";
    private static final String LABEL = "{location=\"" + TEST_LOCATION + "\"} ";
    private static final String PIECE_BYTES = "outrigger_backup_piece_bytes ";

    private static final Pattern EMBEDDED = Pattern.compile("\"content\":\"([^\"]*)\"");

    private TestNode node;

    private BackupPolicy policy = BackupPolicy.at(TEST_LOCATION).keepLast(3).incremental(2);

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        node = new TestNode(directory, builder -> builder.policy(policy));
        node.tables.put("orders", Map.of("0/data/log", "a line\n".repeat(160_000)));
        node.start();
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    /** Also waits for the retention job that follows. */
    private JsonObject backUp(String id) {
        node.clock.advance(Duration.ofMinutes(1));
        JsonObject result =
                json(awaitResponse(node.send(Method.POST, "/backup", backupRequest(id, "\"rule\":\"default\""))));
        awaitCollections();
        return result;
    }

    private void awaitCollections() {
        await().until(() ->
                node.jobs("gc").stream().allMatch(job -> job.string("state").equals("completed")));
    }

    private JsonObject complete(String response) {
        return node.await(jobIdOf(response), "completed").object("result");
    }

    private JsonObject listed(String id) {
        return json(node.get("/backups?" + AT)).objects("backups").stream()
                .filter(backup -> backup.string("backup_id").equals(id))
                .findFirst()
                .orElseThrow();
    }

    private List<String> listedIds() {
        return json(node.get("/backups?" + AT)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    private static List<StoredObject> objects(ObjectStore store) throws IOException {
        return store.list("", "", 1_000);
    }

    private long pieceBytes() throws IOException {
        return objects(node.store().pieces()).stream()
                .mapToLong(StoredObject::bytes)
                .sum();
    }

    /** Returns the size of the lists and the metadata of the tables. */
    /** Counts the embedded files too. */
    private long fileBytes() throws IOException {
        long bytes = 0;
        for (StoredObject object : objects(node.store())) {
            if (object.name().value().matches("shard-.*|(orders|users)-.*")) {
                bytes += object.bytes();
            }
            byte[] content = node.store().read(object.name(), Integer.MAX_VALUE).orElseThrow();
            bytes += EMBEDDED.matcher(new String(content, UTF_8))
                    .results()
                    .mapToLong(found -> Base64.getDecoder().decode(found.group(1)).length)
                    .sum();
        }
        return bytes;
    }

    @Test
    void theListAndTheJobTellWhatABackupHasAdded() throws IOException {
        JsonObject first = backUp("b1");
        long before = pieceBytes() + fileBytes();
        JsonObject second = backUp("b2");

        assertThat(first.longValue("size_bytes"))
                .isEqualTo(first.longValue("added_bytes"))
                .isEqualTo(before);
        assertThat(second.longValue("added_bytes"))
                .isEqualTo(pieceBytes() + fileBytes() - before)
                .isLessThan(second.longValue("size_bytes"));
        assertThat(listed("b2").longValue("added_bytes")).isEqualTo(second.longValue("added_bytes"));
        assertThat(listed("b2").string("series")).isEqualTo(first.string("series"));
        assertThat(listed("b2").longValue("size_bytes")).isEqualTo(second.longValue("size_bytes"));
    }

    @Test
    void theCounterOfBytesSaysThatItCountsUnchangedOnesToo() {
        backUp("b1");
        long first = bytesTotal();
        backUp("b2");

        assertThat(bytesTotal()).isEqualTo(2 * first).isPositive();
        assertThat(MetricsText.of(node))
                .anyMatch(line -> line.matches("# HELP outrigger_backup_bytes_total .* read.* changed or not\\."));
    }

    private long bytesTotal() {
        return MetricsText.of(node).stream()
                .filter(line -> line.startsWith("outrigger_backup_bytes_total "))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    @Test
    void theDryRunOfARestoreCountsThePieces() throws IOException {
        backUp("b1");

        assertThat(json(node.post("/restore?dry_run=true", backupRequest("b1", "\"restore_mode\":\"overwrite\"")))
                        .longValue("download_bytes"))
                .isBetween(pieceBytes(), listed("b1").longValue("size_bytes"));
    }

    @Test
    void aWholeBackupHasNoSeriesAndAddsAllItsBytes() {
        assertThat(node.backUp("whole")).doesNotContain("series", "_bytes");

        assertThat(node.get("/backups?" + AT)).contains("\"series\":null");
        assertThat(listed("whole").longValue("added_bytes"))
                .isEqualTo(listed("whole").longValue("size_bytes"));
        assertThat(MetricsText.of(node)).noneMatch(line -> line.contains(LABEL));
    }

    @Test
    void theSizesOfTheLastIncrementalBackupSurviveARestart() throws Exception {
        backUp("b1");
        JsonObject last = backUp("b2");
        node.backUp("whole");
        List<String> expected = List.of(
                "outrigger_backup_last_incremental_added_bytes" + LABEL + last.longValue("added_bytes"),
                "outrigger_backup_last_incremental_size_bytes" + LABEL + last.longValue("size_bytes"));

        assertThat(MetricsText.of(node)).containsAll(expected);
        assertThat(MetricsText.of(node.restart())).containsAll(expected);
    }

    @Test
    void theGaugesOfPiecesAndFilesFollowEachBackupWithItsRetention() throws IOException {
        for (int i = 1; i <= 6; i++) {
            backUp("b" + i);

            assertThat(MetricsText.of(node))
                    .as("after b" + i)
                    .contains(
                            PIECE_BYTES + pieceBytes(),
                            "outrigger_backup_stored_bytes{writer=\"node-1\",rule=\"default\"} " + fileBytes());
        }
    }

    @Test
    void theGaugeOfPiecesFollowsEachBackupWithoutARetentionRule() throws Exception {
        policy = BackupPolicy.at(TEST_LOCATION).incremental(2);
        node.restart();

        for (String id : List.of("b1", "b2", "b3")) {
            backUp(id);

            assertThat(MetricsText.of(node)).as("after " + id).contains(PIECE_BYTES + pieceBytes());
        }
        assertThat(listedIds()).containsExactly("b3", "b2", "b1");
    }

    @Test
    void afterARestartTheGaugeOfPiecesIsAbsentUntilTheyAreCounted() throws Exception {
        List.of("b1", "b2", "b3").forEach(this::backUp);
        CountDownLatch release = new CountDownLatch(1);
        node.store().setHook(StoreHooks.blockingReads("b1", release));
        try {
            assertThat(MetricsText.of(node.restart())).noneMatch(line -> line.startsWith(PIECE_BYTES));
        } finally {
            release.countDown();
        }

        awaitCollections();

        assertThat(MetricsText.of(node)).contains(PIECE_BYTES + pieceBytes());
    }

    @Test
    void piecesThatASweepMustLeaveAreCountedAndNotAnnouncedAsFreed() throws IOException {
        String series = backUp("b1").string("series");
        node.store().pieces().putIfAbsent(new ObjectName(series + "-member~lost"), new byte[0]);
        long pieces = pieceBytes();
        long files = fileBytes();

        for (String dryRun : List.of("true", "false")) {
            assertThat(complete(node.delete("/backups/b1?last=true&dry_run=" + dryRun + "&" + AT))
                            .longValue("bytes"))
                    .isEqualTo(files);
        }

        assertThat(pieceBytes()).isEqualTo(pieces).isPositive();
        assertThat(MetricsText.of(node)).contains(PIECE_BYTES + pieces);
    }

    @Test
    void aDryRunTellsWhatADeletionFreesAndChangesNoGauge() throws IOException {
        backUp("b1");
        backUp("b2");

        for (String id : List.of("b2", "b1")) {
            long pieces = pieceBytes();
            long files = fileBytes();
            String deletion = "/backups/" + id + "?last=true&" + AT;
            long announced = complete(node.delete(deletion + "&dry_run=true")).longValue("bytes");
            complete(node.delete("/backups?writer=node-1&own=true&last=true&dry_run=true&" + AT));
            assertThat(MetricsText.of(node)).contains(PIECE_BYTES + pieces);

            complete(node.delete(deletion));

            assertThat(announced).isEqualTo(pieces + files - pieceBytes() - fileBytes());
            assertThat(MetricsText.of(node)).contains(PIECE_BYTES + pieceBytes());
        }
        assertThat(pieceBytes()).isZero();
    }

    @Test
    void aGarbageCollectionForgetsPiecesThatAnotherNodeHasRemoved() throws IOException {
        backUp("b1");
        for (ObjectStore store : List.of(node.store(), node.store().pieces())) {
            for (StoredObject object : objects(store)) {
                store.delete(object.name());
            }
        }

        complete(node.post("/gc", BODY));

        assertThat(MetricsText.of(node)).contains(PIECE_BYTES + 0);
    }

    /** Only b4 has the piece. But in its series b3 counts only after a verification. */
    @Test
    void theListSaysWhatRetentionDoesInADamagedSeries() throws IOException {
        List.of("b1", "b2", "b3", "b4").forEach(this::backUp);
        assertThat(listed("b2").string("retention")).contains("2 good backups of this rule are newer");
        for (StoredObject piece : objects(node.store().pieces())) {
            if (piece.name().value().contains("~b4~")) {
                node.store().pieces().delete(piece.name());
            }
        }

        complete(node.post("/backups/b4/verify", BODY));
        assertThat(listed("b3").string("status")).isEqualTo("completed");
        assertThat(listed("b2").string("retention")).contains("no good backup of this rule is newer");

        List.of("b5", "b6").forEach(this::backUp);
        assertThat(listed("b2").string("retention")).startsWith("stays");
        assertThat(listedIds()).contains("b2");

        complete(node.post("/backups/b3/verify", BODY));
        List<String> kept = listedIds().stream()
                .filter(id -> listed(id).string("retention").startsWith("stays"))
                .toList();
        complete(node.post("/gc", BODY));

        assertThat(listedIds()).isEqualTo(kept).contains("b3").doesNotContain("b2");
    }
}
