package dev.outrigger.backup.internal.repository.series;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.PlainNames;
import dev.outrigger.backup.TestKey;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.TestPieces;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.create.CrossAttemptState;
import dev.outrigger.backup.internal.operation.create.EmbeddingBudget;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.repository.BackupCommit;
import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Piece lists and metadata that stand in the manifest of an incremental backup. */
class EmbeddedFilesTest {

    private static final String CONTENT = "the content of a large file. ".repeat(100);

    @TempDir
    Path directory;

    private TestLocation location;

    @BeforeEach
    void open() throws IOException {
        location = new TestLocation(directory);
        location.pieces = TestPieces.embedding(ManifestCodec.MAX_EMBEDDED_BYTES, 5, directory);
        location.tables.put("users", Map.of("0/data", CONTENT, "1/data", "small"));
    }

    @Test
    void unchangedShardsAndTablesCostNoRequest() throws Exception {
        location.backup("b1");
        List<String> few = requestsOfBackup("b2");
        for (int i = 0; i < 20; i++) {
            location.tables.put("more" + i, Map.of("0/data", CONTENT, "1/data", "small"));
        }
        location.backup("b3");

        assertThat(requestsOfBackup("b4")).hasSameSizeAs(few);
        assertThat(manifest("b4").files()).hasSize(65).allMatch(BackupFile::isEmbedded);
        assertThat(location.manifest("b4")).startsWith("{\"format_version\":3,\"min_reader_version\":3,");
        assertThat(location.verify("b4").isFine()).isTrue();
    }

    @Test
    void whatExceedsTheBudgetGoesIntoFiles() throws Exception {
        location.pieces = TestPieces.embedding(1_500, 5, directory);

        location.backup("b1");

        List<BackupFile> files = manifest("b1").files().toList();
        assertThat(files).anyMatch(BackupFile::isEmbedded).anyMatch(file -> !file.isEmbedded());
        assertThat(files.stream().mapToLong(BackupFile::embeddedBytes).sum()).isLessThanOrEqualTo(1_500);
        for (BackupFile file : files) {
            assertThat(location.store.stat(file.name()).isEmpty()).isEqualTo(file.isEmbedded());
        }
        assertThat(location.verify("b1").isFine()).isTrue();
        delete("b1");
        assertThat(location.names()).noneMatch(name -> name.startsWith("shard-") || name.startsWith("users-"));
        assertThat(pieces()).isEmpty();
    }

    @Test
    void aLongListIsAFileThatTheMetadataRecordsFirst() throws Exception {
        location.tables.put("users", Map.of("0/data", "small", "1/data", CONTENT.repeat(10)));
        location.crashAfter("COMMIT shard-1-users-b1.pieces", "node-1", "b1");
        assertThat(location.names()).anyMatch(name -> name.startsWith("users-b1"));

        location.cleanUp();

        assertThat(location.names()).noneMatch(name -> name.startsWith("shard-") || name.startsWith("users-"));
        assertThat(pieces()).isEmpty();
    }

    @Test
    void aSeriesWithListFilesContinues() throws Exception {
        PieceSettings embedding = location.pieces;
        location.pieces = TestPieces.withoutEmbedding(5, directory);
        location.backup("b1");
        assertThat(location.manifest("b1")).startsWith("{\"format_version\":2,");
        location.pieces = embedding;

        location.backup("b2");
        delete("b1");

        assertThat(manifest("b2").shards())
                .filteredOn(ManifestShard::hasAddedPieces)
                .hasSize(1);
        assertThat(location.verify("b2").isFine()).isTrue();
    }

    @Test
    void aBackupWritesAPieceOfItsOwnAlthoughItsFirstTableFails() throws Exception {
        location.backup("b1");
        location.tables.put("empty", Map.of("0/none", "changed"));
        AtomicBoolean isFull = new AtomicBoolean(true);
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (name.endsWith(".zst") && name.contains("~b2~") && isFull.getAndSet(false)) {
                    throw new StoreFullException("full", Location.parse(TestLocation.LOCATION), null);
                }
            }
        });

        assertThat(location.attempt(store, "node-1", "b2").run().status()).isEqualTo("partial");

        assertThat(manifest("b2").shards())
                .filteredOn(ManifestShard::hasAddedPieces)
                .hasSize(1);
    }

    @Test
    void theOwnPieceProtectsABackupThatHasLostItsMembershipFile() throws Exception {
        location.backup("b1");
        location.backup("b2");
        location.store
                .pieces()
                .delete(new SeriesMarkName.Member(manifest("b2").series().orElseThrow(), new BackupId("b2")).file());

        delete("b1");

        assertThat(location.verify("b2").isFine()).isTrue();
    }

    @Test
    void aShardThatRepeatsItsListHasAnotherIdentityInEachBackup() throws Exception {
        List<ManifestShard> last = new ArrayList<>();
        for (String id : List.of("b1", "b2", "b3")) {
            location.backup(id);
            last.add(manifest(id).shards().toList().getLast());
        }

        assertThat(last.stream().map(shard -> shard.file().sha256()).distinct()).hasSize(1);
        assertThat(last).extracting(ManifestShard::identity).doesNotHaveDuplicates();
    }

    @Test
    void aPieceThatIsRemovedBeforeTheCommitFailsTheBackup() throws Exception {
        MemoryStore store = before(
                (operation, name) -> operation == Operation.STAT && name.endsWith("-damaged"),
                () -> location.store.pieces().delete(pieces().getLast().name()));

        assertThatThrownBy(() -> location.attempt(store, "node-1", "b1").run())
                .isInstanceOf(BackupConflictException.class)
                .hasMessageContaining("was removed from or changed at the location");
        assertThat(location.listedIds()).isEmpty();
    }

    @Test
    void anArchivedListDoesNotHideThatAnEmbeddedListAfterItHasLostItsPieces() throws Exception {
        location.tables.remove(new TableName("empty"));
        location.tables.put("users", Map.of("0/data", CONTENT.repeat(10), "1/data", "small"));
        AtomicBoolean isLost = new AtomicBoolean();
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.READ && name.endsWith(".pieces")) {
                    throw new ArchivedObjectsException(List.of(new ObjectName(name)));
                }
                if (operation == Operation.STAT && name.endsWith("-damaged") && !isLost.getAndSet(true)) {
                    for (StoredObject piece : pieces()) {
                        location.store.pieces().delete(piece.name());
                    }
                }
            }
        });

        assertThatThrownBy(() -> location.attempt(store, "node-1", "b1").run())
                .isInstanceOf(BackupConflictException.class)
                .hasMessageContaining("was removed from or changed at the location");
        assertThat(location.listedIds()).isEmpty();
    }

    @Test
    void onlyEmbeddedFilesMayTakeANewManifestBeyondTheLimitOfItsEntries() throws Exception {
        location.backup("b1");
        Manifest backup = manifest("b1");
        BackupCommit commit = location.repository(location.store).commitOf(backup.id(), location.context());
        long embedded = backup.files().mapToLong(BackupFile::embeddedBytes).sum();
        long entries = ManifestSigner.NONE.codec().encode(padded(backup, 0)).length - embedded;
        int room = Math.toIntExact(ManifestCodec.MAX_BYTES_OF_ENTRIES - entries);

        assertThat(embedded).isPositive();
        assertThatCode(() -> commit.requireReadable(padded(backup, room))).doesNotThrowAnyException();
        assertThatThrownBy(() -> commit.requireReadable(padded(backup, room + 1)))
                .isInstanceOf(BadManifestException.class)
                .hasMessageContaining("more than the limit of " + ManifestCodec.MAX_BYTES_OF_ENTRIES);
    }

    @Test
    void aResumedBackupKeepsItsCompleteTables() throws Exception {
        location.tables.put("writers", Map.of("0/data", "last"));
        stopBeforeTheCommit("b1");
        List<StoredObject> written = pieces();

        location.attempt(location.store, "node-1", "b1").run();

        assertThat(pieces()).isEqualTo(written);
        assertThat(manifest("b1").files()).allMatch(BackupFile::isEmbedded);
        assertThat(location.verify("b1").isFine()).isTrue();
    }

    @Test
    void aResumedBackupWritesAPieceOfItsOwnAlthoughItsFirstTableWasDropped() throws Exception {
        location.backup("b1");
        stopBeforeTheCommit("b2");
        location.tables.remove(new TableName("empty"));

        location.attempt(location.store, "node-1", "b2").run();

        assertThat(manifest("b2").shards()).anyMatch(ManifestShard::hasAddedPieces);
    }

    @Test
    void aBackupThatHasLostItsOwnPieceWritesAnotherAlthoughTheNextAttemptFailsToo() throws Exception {
        location.backup("b1");
        location.areTablesSlow = false;
        try (CrossAttemptState kept = new CrossAttemptState()) {
            failAtWriteOf(kept, TestLocation.manifestName("b2"));
            location.tables.remove(new TableName("empty"));
            failAtWriteOf(kept, ".zst");

            location.attempt(location.store, "node-1", "b2").run(kept);
        }

        assertThat(manifest("b2").shards()).anyMatch(ManifestShard::hasAddedPieces);
    }

    @Test
    void aBackupThatHasLostItsOwnPieceWritesAnotherAlthoughNoShardIsMissing() throws Exception {
        // This metadata is too large for the manifest, so it is written after the shards.
        TableDescription large = new TableDescription("x".repeat(EmbeddingBudget.MAX_FILE_BYTES), "{}", "null", "null");
        location.tables.put(new TableName("users"), large, Map.of("0/data", CONTENT, "1/data", "small"));
        location.backup("b1");
        try (CrossAttemptState kept = new CrossAttemptState()) {
            failAtWriteOf(kept, "users-b2-metadata.json");
            location.tables.remove(new TableName("empty"));

            location.attempt(location.store, "node-1", "b2").run(kept);
        }

        assertThat(manifest("b2").shards()).anyMatch(ManifestShard::hasAddedPieces);
        assertThat(location.verify("b2").isFine()).isTrue();
    }

    /** Runs an attempt at b2 until it writes a file whose name has the given end. */
    private void failAtWriteOf(CrossAttemptState kept, String end) {
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation != Operation.READ
                        && operation != Operation.STAT
                        && PlainNames.of(name).endsWith(end)) {
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
            }
        });
        assertThatThrownBy(() -> location.attempt(store, "node-1", "b2").run(kept))
                .hasMessageContaining("no answer");
    }

    /** The first is still Base64. */
    @ParameterizedTest
    @ValueSource(strings = {"AAAA", "!!!!"})
    void damageInAnEmbeddedListCostsOnlyItsShard(String start) throws Exception {
        location.backup("b1");
        BackupFile list = manifest("b1").shards().toList().getLast().file();
        String content = list.content().orElseThrow();
        location.write(
                TestLocation.manifestName("b1"),
                location.manifest("b1")
                        .replace(content, start + content.substring(start.length()))
                        .getBytes(UTF_8));

        assertThat(location.verify("b1").findings()).singleElement().satisfies(finding -> {
            assertThat(finding.file()).isEqualTo(list.name());
            assertThat(finding.damage().reason()).contains("is embedded in the manifest, and has changed there");
        });
        location.backup("b2");
        assertThat(location.verify("b2").isFine()).isTrue();
    }

    @Test
    void encryptedMetadataIsEmbeddedOnlyAsAnAgeFile() throws Exception {
        PieceSettings pieces = location.pieces;
        location = location.withKeys(new EncryptionKeys(TestKey.ONLINE.recipients(), TestKey.ONLINE::identities));
        location.pieces = pieces;

        location.backup("b1");

        assertThat(manifest("b1").tables())
                .extracting(table -> table.metadata().orElseThrow().content().orElseThrow())
                .allSatisfy(content -> assertThat(new String(Base64.getDecoder().decode(content), UTF_8))
                        .startsWith("age-encryption.org/v1\n")
                        .doesNotContain("schema"));
        assertThat(location.verify("b1").isFine()).isTrue();
    }

    @Test
    void aFullBackupWithAnEmbeddedFileIsRefused() throws Exception {
        location.pieces = PieceSettings.NONE;
        location.backup("b1");
        assertThat(location.manifest("b1")).startsWith("{\"format_version\":1,");

        location.write(
                TestLocation.manifestName("b1"),
                location.manifest("b1")
                        .replace("\"sha256\":", "\"content\":\"AAAA\",\"sha256\":")
                        .getBytes(UTF_8));

        assertThatThrownBy(() -> manifest("b1")).hasMessageContaining("of a full backup has an embedded file");
    }

    /** Leaves out listings, whose pages are short in memory, and the records of progress, since each table seems to take long. */
    private List<String> requestsOfBackup(String id) throws Exception {
        List<String> requests = new CopyOnWriteArrayList<>();
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation != Operation.LIST && operation != Operation.REPLACE) {
                    requests.add(operation + " " + name);
                }
            }
        });
        location.attempt(store, "node-1", id).run();
        return requests;
    }

    /** Returns a copy with a failed table whose error has the given length. */
    private static Manifest padded(Manifest backup, int bytes) {
        List<ManifestTable> tables = new ArrayList<>(backup.tables());
        tables.add(ManifestTable.failed(new TableName("padding"), "x".repeat(bytes)));
        return new Manifest(
                backup.id(),
                backup.timestamp(),
                backup.origin(),
                backup.product(),
                backup.token(),
                backup.status(),
                backup.capabilities(),
                backup.location(),
                tables,
                backup.lockedUntil(),
                backup.deletion());
    }

    private void stopBeforeTheCommit(String id) {
        MemoryStore dying = location.store.newClient();
        dying.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.PUT_IF_ABSENT && name.equals(TestLocation.manifestName(id))) {
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
            }
        });
        assertThatThrownBy(location.attempt(dying, "node-1", id)::run).isInstanceOf(StoreException.class);
    }

    private interface Step {
        void run() throws Exception;
    }

    /** Returns a store whose user is paused once, while another process takes a step. */
    private MemoryStore before(BiPredicate<Operation, String> request, Step step) {
        AtomicBoolean done = new AtomicBoolean();
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (request.test(operation, name) && !done.getAndSet(true)) {
                    assertThatCode(step::run).doesNotThrowAnyException();
                }
            }
        });
        return store;
    }

    private void delete(String id) throws Exception {
        BackupDeletion deletion = new BackupDeletion(location.context(), location.repository(location.store));
        deletion.begin(new BackupId(id), true);
        deletion.finish(List.of(new BackupId(id)), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE);
    }

    private Manifest manifest(String id) throws Exception {
        return location.repository(location.store)
                .manifests()
                .read(new BackupId(id))
                .orElseThrow();
    }

    private List<StoredObject> pieces() throws IOException {
        return location.store.pieces().list("", "", 1_000).stream()
                .filter(object -> PieceName.parse(object.name()).isPresent())
                .toList();
    }
}
