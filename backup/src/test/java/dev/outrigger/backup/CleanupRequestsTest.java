package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.RequestRounds;
import dev.outrigger.backup.internal.store.RequestRounds.Request;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests of a node's cleanups: after a backup, and at a restart. */
@Tag("integration")
class CleanupRequestsTest {

    private static final String MANIFEST = "-cluster-metadata.json";

    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private BackupPolicy policy =
            BackupPolicy.at(TEST_LOCATION).keepLast(200).keepDaily(7).incremental(100);
    private TestNode node;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        node = new TestNode(directory, builder -> builder.policy(policy));
        node.start();
        awaitCleanups();
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    /** Returns the series. */
    private String backUp(int number) {
        node.clock.advance(Duration.ofMinutes(1));
        String body = TestNode.backupRequest("b" + number, "\"rule\":\"default\"");
        String answer = TestNode.awaitResponse(node.send(Method.POST, "/backup", body));
        awaitCleanups();
        return TestNode.json(answer).string("series");
    }

    private void awaitCleanups() {
        await().until(() ->
                node.jobs("gc").stream().allMatch(job -> job.string("state").equals("completed")));
    }

    /** The store takes one request at a time, so the job sends all on its own thread. */
    private List<Request> cleanupAfter(int backup) {
        requests.clear();
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (Stream.of(new Throwable().getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(CleanupTask.class.getName()))) {
                    requests.add(new Request(operation, name));
                }
            }
        });
        backUp(backup);
        node.store().setHook(StoreHooks.NONE);
        return List.copyOf(requests);
    }

    private static List<String> readManifests(List<Request> all) {
        return all.stream()
                .filter(request ->
                        request.operation() == Operation.READ && request.name().endsWith(MANIFEST))
                .map(request -> request.name().replace(MANIFEST, ""))
                .toList();
    }

    private void addTombstones(String series, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            BackupId id = new BackupId("gone" + i);
            Manifest tombstone = new Manifest(
                    id,
                    Instant.EPOCH,
                    Optional.empty(),
                    TestLocation.PRODUCT,
                    "token",
                    ManifestStatus.DELETED,
                    new StoreCapabilities(false, false),
                    "",
                    List.of(),
                    Optional.empty(),
                    Optional.empty());
            node.store()
                    .replace(
                            new ObjectName(id + MANIFEST),
                            ManifestSigner.NONE.codec().encode(tombstone));
            node.store().pieces().replace(new SeriesMarkName.Member(new SeriesId(series), id).file(), new byte[0]);
        }
    }

    @Test
    void aCleanupThatDeletesNothingCostsNoMoreAtPosition100ThanAt2() throws IOException {
        String series = backUp(1);
        List<Request> early = cleanupAfter(2);
        IntStream.rangeClosed(3, 9).forEach(this::backUp);
        addTombstones(series, 90);

        List<Request> late = cleanupAfter(10);
        assertThat(readManifests(late)).containsOnly("b10");
        assertThat(withoutPages(late))
                .hasSizeLessThanOrEqualTo(withoutPages(early).size())
                .noneMatch(request -> request.name().contains("-member"));
    }

    /** Leaves out further pages, which have only ten names here. */
    private static List<Request> withoutPages(List<Request> all) {
        return all.stream()
                .filter(request -> !request.toString().matches("LIST  after .*"))
                .toList();
    }

    @Test
    void aCleanupReadsEachManifestAfreshBeforeItDeletes() throws Exception {
        policy = BackupPolicy.at(TEST_LOCATION).keepLast(2).incremental(100);
        node.restart();
        backUp(1);
        backUp(2);
        node.store().changeUnnoticed(new ObjectName("b2" + MANIFEST), new byte[1]);

        backUp(3);

        assertThat(node.stored("b1").manifest().map(Manifest::status)).contains(ManifestStatus.COMPLETED);
    }

    @Test
    void piecesThatAnAttemptHasLeftAreRemovedAfterItsBackup() throws IOException {
        SeriesId series = new SeriesId(backUp(1));
        ObjectName left = node.store().pieces().list(PieceName.prefix(series), "", 1).stream()
                .map(piece -> PieceName.parse(piece.name()).orElseThrow())
                .map(piece -> piece.file()
                        .value()
                        .replace("~b1~", "~b2~")
                        .replace(piece.group().value(), "abcdefghijkm"))
                .map(ObjectName::new)
                .findFirst()
                .orElseThrow();
        node.store().pieces().replace(left, new byte[1]);

        backUp(2);

        assertThat(node.store().pieces().stat(left)).isEmpty();
    }

    @Test
    void aRestartAndTheFirstListReadEachTombstoneOnceAndInParallel() throws Exception {
        policy = BackupPolicy.at(TEST_LOCATION).keepLast(1).incremental(100);
        node.restart();
        new Operator(node, TEST_LOCATION).acknowledge("stricter-rule");
        backUp(1);
        addTombstones(backUp(2), 320); // The tombstone of b1 is still in the index.

        try (RequestRounds recorded = RequestRounds.at(node.store())) {
            node.restart();
            assertThat(TestNode.json(node.get("/backups?location=" + TEST_LOCATION))
                            .objects("backups"))
                    .extracting(backup -> backup.string("backup_id"))
                    .containsExactly("b2");
            awaitCleanups();
            assertThat(readManifests(recorded.requests()))
                    .filteredOn(id -> !id.equals("b2"))
                    .hasSize(321)
                    .doesNotHaveDuplicates();
            assertThat(recorded.rounds())
                    .filteredOn(round -> !readManifests(round).isEmpty())
                    .hasSizeLessThan(80);
        }
    }
}
