package dev.outrigger.backup;

import static dev.outrigger.backup.TestKey.OFFLINE;
import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestKey.encryptingTo;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incremental backups as an operator uses them, with pieces of the real size. */
class IncrementalBackupsTest {

    private static final String LOCATION = "{\"location\":\"" + TEST_LOCATION + "\"}";
    private static final BackupPolicy POLICY = BackupPolicy.at(TEST_LOCATION).incremental(3);
    private static final String LARGE = text(1, 1_200_000);
    private static final TableName USERS = new TableName("users");

    @TempDir
    Path directory;

    private TestNode node;

    private static String text(long seed, int length) {
        byte[] bytes = new byte[length / 4 * 3];
        new Random(seed).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        node.tables.allowTestRestores();
        node.tables.put("users", Map.of("0/large", LARGE, "0/small", "first"));
    }

    @AfterEach
    void close() throws Exception {
        if (node.sidecar != null) {
            node.close();
        }
    }

    private void start(UnaryOperator<BackupsBuilder> keys) throws Exception {
        close();
        node.install(new TestSidecar(), builder -> keys.apply(builder).policy(POLICY));
        node.sidecar.start();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterBackupAddsWhatHasChangedAndOutlivesTheFirst(boolean encrypted) throws Exception {
        start(encrypted ? ONLINE.withPrivateKey() : builder -> builder);
        Manifest first = backUp("b1");
        node.tables.put("users", Map.of("0/renamed", LARGE, "0/small", "other"));
        Manifest second = backUp("b2");

        assertThat(first.addedBytes()).isEqualTo(first.sizeBytes()).isGreaterThan(800_000);
        assertThat(second.series()).isEqualTo(first.series()).isPresent();
        assertThat(second.addedBytes()).isLessThan(10_000);
        assertThat(second.sizeBytes()).isGreaterThan(800_000);
        assertThat(pieces()).allMatch(piece -> piece.name().value().endsWith(encrypted ? ".zst.age" : ".zst"));

        delete("b1", "");
        assertThat(run("/backups/b2/prove").string("proven_by")).isEqualTo("restore");
        node.tables.put("users", Map.of("0/none", ""));
        node.await(jobIdOf(restore("b2")), "completed");
        assertThat(node.tables.contents(USERS).orElseThrow())
                .containsEntry("shards/0/renamed", LARGE)
                .containsEntry("shards/0/small", "other");

        delete("b2", "&last=true");
        assertThat(pieces()).isEmpty();
    }

    @Test
    void equalNamesAndLengthsDecideNothing() throws Exception {
        start(builder -> builder);
        backUp("b1");
        String changed = "!" + LARGE.substring(1);
        node.tables.put("users", Map.of("0/large", changed, "0/small", "first"));

        assertThat(backUp("b2").addedBytes()).isGreaterThan(800_000);
        node.await(jobIdOf(restore("b2")), "completed");
        assertThat(node.tables.contents(USERS).orElseThrow()).containsEntry("shards/0/large", changed);
    }

    @Test
    void aSeriesEndsAtItsLengthAndWithOtherRecipients() throws Exception {
        start(encryptingTo(ONLINE));
        List<Manifest> backups = List.of(backUp("b1"), backUp("b2"), backUp("b3"), backUp("b4"));
        start(encryptingTo(ONLINE, OFFLINE));
        Manifest last = backUp("b5");

        assertThat(backups.subList(0, 3))
                .extracting(Manifest::series)
                .containsOnly(backups.get(0).series());
        assertThat(List.of(backups.get(0).series(), backups.get(3).series(), last.series()))
                .doesNotHaveDuplicates();
        assertThat(List.of(backups.get(3), last)).allMatch(backup -> backup.addedBytes() == backup.sizeBytes());
    }

    @Test
    void aBackupWithoutTheRuleIsWholeAndDoesNotEndTheSeries() throws Exception {
        start(builder -> builder);
        Manifest first = backUp("b1");
        node.backUp("manual");

        assertThat(manifest("manual").series()).isEmpty();
        assertThat(backUp("b2").series()).isEqualTo(first.series());
    }

    @Test
    void theDryRunOfADeletionTellsWhatIsFreed() throws Exception {
        start(BackupsBuilder::withoutEmbedding);
        backUp("b1");
        backUp("b2");
        node.tables.put("users", Map.of("0/other", text(2, 1_200_000)));
        backUp("b3");

        for (String id : List.of("b1", "b2", "b3")) {
            long before = dataBytes();
            long announced = delete(id, "&last=true&dry_run=true").longValue("bytes");
            assertThat(dataBytes()).isEqualTo(before);
            assertThat(delete(id, "&last=true").longValue("bytes"))
                    .isEqualTo(announced)
                    .isEqualTo(before - dataBytes());
            assertThat(announced < 10_000).as("b2 has the large piece of b1").isEqualTo(id.equals("b1"));
        }
    }

    @Test
    void theDryRunOfADeletionCountsThePiecesOfABackupWithAnUnreadableManifest() throws Exception {
        start(builder -> builder);
        backUp("b1");
        node.tables.put("users", Map.of("0/other", text(2, 1_200_000)));
        backUp("b2");
        node.store().replace(new ObjectName("b2-cluster-metadata.json"), "{".getBytes(UTF_8));
        long before = dataBytes();

        long announced = delete("b2", "&last=true&dry_run=true").longValue("bytes");
        delete("b2", "&last=true");

        assertThat(announced).isEqualTo(before - dataBytes()).isGreaterThan(800_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"clear", "with key", "without key"})
    void aDamagedPieceMarksEveryBackupThatHasItAndEndsTheSeries(String keys) throws Exception {
        start(
                keys.equals("clear")
                        ? builder -> builder
                        : keys.equals("with key") ? ONLINE.withPrivateKey() : encryptingTo(ONLINE));
        Manifest first = backUp("b1");
        backUp("b2");
        ObjectName piece = largest();
        byte[] content = node.store()
                .pieces()
                .read(piece, Integer.MAX_VALUE)
                .orElseThrow()
                .clone();
        content[300] ^= 1;
        node.store().pieces().changeUnnoticed(piece, content);

        JsonObject result = run("/backups/b2/verify");
        JsonObject finding = result.objects("findings").get(0);
        Manifest next = backUp("b3");

        assertThat(result.optionalStrings("warnings").orElseThrow())
                .singleElement()
                .asString()
                .startsWith(
                        "Backup b2 is damaged (missing files: 0, corrupt files: 1). Make a new backup, or put back");
        assertThat(PlainNames.of(finding.string("file"))).isEqualTo("shard-0-users-b2.pieces");
        assertThat(finding.string("reason")).startsWith("piece: pieces/" + piece + " has changed since it was written");
        assertThat(statuses()).isEqualTo(Map.of("b1", "damaged", "b2", "damaged", "b3", "completed"));
        assertThat(next.series()).isNotEqualTo(first.series());
        assertThat(run("/backups/b3/verify").string("status")).isEqualTo("fine");
    }

    @Test
    void aMissingPieceIsSentAgainAndARestoreIsRefusedBeforeItBegins() throws Exception {
        start(builder -> builder);
        backUp("b1");
        backUp("b2");
        ObjectName piece = largest();
        node.store().pieces().delete(piece);

        assertThat(backUp("b3").addedBytes()).isGreaterThan(800_000);
        assertThat(restore("b1")).startsWith("422 ").contains("The file pieces/" + piece + " of backup b1 is missing");
        assertThat(statuses()).isEqualTo(Map.of("b1", "damaged", "b2", "damaged", "b3", "completed"));
        node.await(jobIdOf(restore("b3")), "completed");
    }

    @Test
    void aDamagedListCostsOnlyItsBackup() throws Exception {
        start(BackupsBuilder::withoutEmbedding);
        backUp("b1");
        backUp("b2");
        node.store()
                .replace(PlainNames.find(node.store(), "shard-0-users-b2.pieces"), "pieces/other 1\n".getBytes(UTF_8));

        assertThat(backUp("b3").addedBytes()).isGreaterThan(800_000);
        assertThat(run("/backups/b2/verify").longValue("corrupt")).isEqualTo(1);
        assertThat(statuses()).isEqualTo(Map.of("b1", "completed", "b2", "damaged", "b3", "completed"));
    }

    /** The remedies for a full location. */
    @Test
    void backupsAreDeletedAfterTheirListsOrAllPiecesOfTheirSeriesWereRemovedByHand() throws Exception {
        start(BackupsBuilder::withoutEmbedding);
        String series = backUp("b1").series().orElseThrow().value();
        List<Manifest> later = List.of(backUp("b2"), backUp("b3"), backUp("b4"));

        node.store().delete(PlainNames.find(node.store(), "shard-0-users-b1.pieces"));
        delete("b1", "");
        assertThat(run("/backups/b2/verify").string("status")).isEqualTo("fine");
        for (StoredObject piece : pieces()) {
            if (piece.name().value().startsWith(series + "~")) {
                node.store().pieces().delete(piece.name());
            }
        }
        assertThat(run("/backups/b4/verify").string("status")).isEqualTo("fine");
        delete("b2", "");
        delete("b3", "");

        assertThat(statuses()).isEqualTo(Map.of("b4", "completed"));
        assertThat(dataBytes()).isEqualTo(later.get(2).sizeBytes());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void openWarnsUnlessMoreBackupsAreKeptThanASeriesHas(int kept) throws Exception {
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            node.install(new TestSidecar(), builder -> builder.policy(POLICY.keepLast(kept)));

            assertThat(log.events())
                    .filteredOn(event -> event.getFormattedMessage().contains("Keep more backups than a series has"))
                    .hasSize(kept == 3 ? 1 : 0);
        }
    }

    /** On the first of a month, the backups of two months follow each other. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void openWarnsUnlessThePeriodsReachBeyondASeries(int months) throws Exception {
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            node.install(
                    new TestSidecar(),
                    builder ->
                            builder.policy(POLICY.keepLast(1).backupAt("02:00").keepMonthly(months)));

            assertThat(log.events())
                    .filteredOn(event -> event.getFormattedMessage().contains("Keep more backups than a series has"))
                    .hasSize(months == 2 ? 1 : 0);
        }
    }

    @Test
    void aPolicyTakesTwoToAHundredBackupsAndKeepsTheNumber() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> POLICY.incremental(1))
                .withMessage("incremental: 1 (expected: 2 to 1000 backups in a series)");
        assertThatIllegalArgumentException().isThrownBy(() -> POLICY.incremental(1_001));
        Duration day = Duration.ofDays(1);
        assertThat(POLICY.rule("other")
                        .backupEvery(day, day)
                        .verifyEvery(day)
                        .proveEvery(day)
                        .keepLast(1)
                        .keepFor(day)
                        .seriesLength())
                .hasValue(3);
        assertThat(BackupPolicy.at(TEST_LOCATION).seriesLength()).isEmpty();
    }

    private Manifest backUp(String id) throws Exception {
        assertThat(awaitResponse(node.send(Method.POST, "/backup", backupRequest(id, "\"rule\":\"default\""))))
                .contains("\"status\":\"completed\"");
        await().until(() ->
                node.jobs("gc").stream().allMatch(job -> job.string("state").equals("completed")));
        return manifest(id);
    }

    private Manifest manifest(String id) throws Exception {
        return new StoredManifests(node.store(), ManifestSigner.NONE)
                .read(new BackupId(id))
                .orElseThrow();
    }

    private String restore(String id) {
        return node.post("/restore", backupRequest(id, "\"restore_mode\":\"overwrite\""));
    }

    private JsonObject run(String path) {
        return node.await(jobIdOf(node.post(path, LOCATION)), "completed").object("result");
    }

    private JsonObject delete(String id, String options) {
        return node.await(jobIdOf(node.delete("/backups/" + id + "?location=" + TEST_LOCATION + options)), "completed")
                .object("result");
    }

    private Map<String, String> statuses() {
        return json(node.get("/backups?location=" + TEST_LOCATION)).objects("backups").stream()
                .collect(Collectors.toMap(backup -> backup.string("backup_id"), backup -> backup.string("status")));
    }

    private List<StoredObject> pieces() throws IOException {
        return node.store().pieces().list("", "", 1_000).stream()
                .filter(object -> PieceName.parse(object.name()).isPresent())
                .toList();
    }

    private ObjectName largest() throws IOException {
        return Collections.max(pieces(), Comparator.comparingLong(StoredObject::bytes))
                .name();
    }

    private long dataBytes() throws IOException {
        return Stream.concat(
                        pieces().stream(),
                        node.store().list("", "", 1_000).stream()
                                .filter(object -> DataFileName.of(object.name()).isPresent()))
                .mapToLong(StoredObject::bytes)
                .sum();
    }
}
