package dev.outrigger.backup.internal.repository.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.PlainNames;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.TestPieces;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.operation.deletion.BackupExpiration;
import dev.outrigger.backup.internal.operation.deletion.CleanupResult;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sweeps, attempts and retention in a series, with tiny pieces, and other processes at chosen steps. */
class SeriesTest {

    private static final String CONTENT = "the content of a large file. ".repeat(200);

    private TestLocation location;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        location = new TestLocation(directory);
        location.pieces = TestPieces.withoutEmbedding(5, directory);
        location.tables.put("users", Map.of("0/data", CONTENT));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupWhoseReusedPiecesAreLostAfterItsListingCompletesInANewSeries(boolean areReplaced) throws Exception {
        location.backup("b1");
        List<StoredObject> reused = pieces();
        Step loss = () -> {
            for (StoredObject piece : reused) {
                location.store.pieces().delete(piece.name());
                if (areReplaced) {
                    location.store.pieces().replace(piece.name(), new byte[(int) piece.bytes()]);
                }
            }
        };

        location.attempt(before(Operation.READ, "shard-0-users-b1.pieces", loss), "node-1", "b2", "users")
                .run();

        assertThat(manifest("b2").series()).isNotEqualTo(manifest("b1").series());
        assertThat(location.verify("b2").isFine()).isTrue();
    }

    @Test
    void aBackupThatMeetsDamageCompletesInANewSeriesEvenIfItsSearchFails() throws Exception {
        location.backup("b1");
        location.backup("b2");
        for (StoredObject piece : pieces()) {
            location.store.pieces().delete(piece.name());
        }
        MemoryStore failing = location.store.newClient();
        failing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.READ && PlainNames.of(name).equals("shard-0-users-b1.pieces")) {
                    throw StoreException.of(new IOException("no answer"));
                }
            }
        });

        location.attempt(failing, "node-1", "b3").run();

        assertThat(manifest("b3").series()).isNotEqualTo(manifest("b2").series());
        assertThat(location.verify("b3").isFine()).isTrue();
    }

    @Test
    void aLateRequestToAMemberTakesTheListingThatItsRepetitionUses() throws Exception {
        location.backup("b1");
        try (SeriesBasesCache cache = new SeriesBasesCache(true)) {
            FutureTask<SeriesBases> repetition = new FutureTask<>(() -> basesOfNextBackup(cache, location.store));

            SeriesBases late =
                    basesOfNextBackup(cache, before(Operation.READ, TestLocation.manifestName("b1"), repetition::run));

            assertThat(late.readable())
                    .isSameAs(repetition.get(0, TimeUnit.SECONDS).readable());
        }
    }

    @Test
    void aRequestToAMemberFindsItsBaseWhileAnEarlierOneHangsAtTheSameManifest() throws Exception {
        location.backup("b1", "users");
        location.backup("b2", "empty");
        TableName users = new TableName("users");
        ManifestShard base = manifest("b1").table(users).orElseThrow().shards().get(0);
        try (SeriesBasesCache cache = new SeriesBasesCache(true)) {
            FutureTask<Optional<ManifestShard>> later = new FutureTask<>(
                    () -> basesOfNextBackup(cache, location.store).of(users, 0));
            MemoryStore hanging = before(Operation.READ, TestLocation.manifestName("b1"), () -> {
                new Thread(later).start();
                later.get(30, TimeUnit.SECONDS);
            });

            assertThat(basesOfNextBackup(cache, hanging).of(users, 0)).contains(base);

            assertThat(later).isDone();
            assertThat(later.get()).contains(base);
        }
    }

    @Test
    void theTablesOfOneAttemptShareTheirBases() throws Exception {
        location.backup("b1");
        try (SeriesBasesCache cache = new SeriesBasesCache(false)) {
            SeriesBases first = basesOfNextBackup(cache, location.store);

            assertThat(basesOfNextBackup(cache, location.store)).isSameAs(first);
        }
    }

    @Test
    void aBackupCompletesInANewSeriesAlsoIfNoOtherOneHasItsLostPieces() throws Exception {
        location.backup("b1");
        List<StoredObject> reused = pieces();
        Step loss = () -> {
            delete("b1");
            for (StoredObject piece : reused) {
                location.store.pieces().delete(piece.name());
            }
        };

        location.attempt(before(Operation.COMMIT, "shard-0-users-b2.pieces", loss), "node-1", "b2")
                .run();

        assertThat(location.verify("b2").isFine()).isTrue();
    }

    @Test
    void piecesThatAreCopiedOntoThemselvesDuringABackupAreNoDamage() throws Exception {
        location.backup("b1");
        MemoryStore store = location.store.pieces();
        Step copy = () -> {
            for (StoredObject piece : pieces()) {
                store.replace(piece.name(), store.read(piece.name(), 1 << 20).orElseThrow());
            }
        };

        location.attempt(before(Operation.COMMIT, "shard-0-users-b2.pieces", copy), "node-1", "b2")
                .run();

        assertThat(manifest("b2").series()).isEqualTo(manifest("b1").series());
    }

    @Test
    void aListThatIsChangedBeforeTheCommitFailsTheBackup() {
        Step rot = () -> {
            ObjectName list = PlainNames.find(location.store, "shard-0-users-b1.pieces");
            location.store.changeUnnoticed(list, new byte[location.content(list.value()).length]);
        };
        MemoryStore store = before(Operation.STAT, "users-b1-metadata.json", rot);

        assertThatThrownBy(() -> location.attempt(store, "node-1", "b1").run())
                .hasMessageContaining(".pieces was removed from or changed at the location");
    }

    @Test
    void aTableThatTheLastBackupsLackHasItsBaseInAnOlderOne() throws Exception {
        location.backup("b1");
        location.attempt(location.store, "node-1", "b2", "empty").run();
        MemoryStore full = failingAt(
                Operation.CREATE,
                "shard-0-users",
                new StoreFullException("full", Location.parse("s3://bucket/full"), null));
        BackupAttempt partial = location.stampedAttempt(
                full,
                "b3",
                new LineageStamp("a", 1, 2, true, LineageStamp.Doubt.NONE, false, Optional.empty(), Optional.empty()));
        assertThat(partial.run().status()).isEqualTo("partial");

        location.attempt(location.store, "node-1", "b4", "users").run();

        assertThat(manifest("b4").groups())
                .containsAnyElementsOf(manifest("b1").groups().toList());
    }

    @Test
    void nothingIsRemovedWhileAMemberIsUnfinished() throws Exception {
        location.backup("b1");
        location.crashAfter("COMMIT shard-0-users-b2.pieces", "node-1", "b2");
        List<StoredObject> before = pieces();

        delete("b1");
        location.cleanUp("job-b2");
        assertThat(pieces()).isEqualTo(before);

        location.attempt(location.store, "node-1", "b2").run();
        location.cleanUp();
        assertThat(location.verify("b2").isFine()).isTrue();
        assertThatOnlyTheRunsRemainOf("b2");
    }

    @Test
    void theDryRunOfACollectionCountsThePiecesOfADeadWriter() throws Exception {
        location.crashAfter("COMMIT shard-0-users-b1.pieces", "node-1", "b1");

        CleanupResult dry = location.dryCollection().run(Optional.empty(), List.of(), SweepReadPolicy.ALWAYS);
        assertThat(pieces()).isNotEmpty();
        CleanupResult real = location.cleanUp();

        assertThat(dry).isEqualTo(real);
        assertThat(pieces()).isEmpty();
    }

    @Test
    void aWriterThatBeginsBetweenTheListingsKeepsThePiecesOfItsDeletedBase() throws Exception {
        location.backup("b1");
        MemoryStore paused = before(Operation.READ, TestLocation.manifestName("b1"), () -> {
            location.backup("b2");
            new BackupDeletion(location.context(), location.repository(location.store)).begin(new BackupId("b1"), true);
        });

        new PieceSweep(location.context(), location.repository(paused), JobControl.NONE, SweepReadPolicy.ALWAYS)
                .runAll(Set.of());

        assertThat(manifest("b2").addedBytes()).isLessThan(manifest("b2").sizeBytes());
        assertThat(location.verify("b2").isFine()).isTrue();
    }

    @Test
    void aBaseThatIsDeletedDuringABackupCostsOnlyAnUpload() throws Exception {
        location.backup("b1");

        location.attempt(before(Operation.READ, "shard-0-users-b1.pieces", () -> delete("b1")), "node-1", "b2", "users")
                .run();

        assertThat(manifest("b2").addedBytes()).isEqualTo(manifest("b2").sizeBytes());
        assertThat(location.verify("b2").isFine()).isTrue();
    }

    @Test
    void piecesWithoutAMemberFileStayAndCountAsOrphans() throws Exception {
        location.backup("b1");
        removeMemberFile("b1");
        List<StoredObject> before = pieces();

        delete("b1");

        assertThat(location.cleanUp().orphans()).isEqualTo(before.size());
        assertThat(pieces()).isEqualTo(before);
    }

    @Test
    void aBackupWhoseSeriesIsFoundDamagedMeanwhileBeginsAgainInAnother() throws Exception {
        location.backup("b1");

        location.attempt(before(Operation.COMMIT, "shard-0-users-b2.pieces", () -> damage("b1")), "node-1", "b2")
                .run();

        assertThat(manifest("b2").series()).isNotEqualTo(manifest("b1").series());
        assertThat(location.verify("b2").isFine()).isTrue();
        assertThatOnlyTheRunsRemainOf("b1", "b2");
    }

    @Test
    void retentionDoesNotCountOnABackupThatWasCommittedRightAfterDamageWasFound() throws Exception {
        PieceSettings incremental = location.pieces;
        location.pieces = PieceSettings.NONE;
        location.backup("good");
        location.pieces = incremental;
        location.backup("b1");

        location.attempt(
                        before(Operation.PUT_IF_ABSENT, TestLocation.manifestName("b2"), () -> damage("b1")),
                        "node-1",
                        "b2")
                .run();
        new BackupExpiration(location.context(), location.repository(location.store), JobControl.NONE)
                .run(Optional.of(new RetentionRule(
                        TestLocation.RULE, 1, 0, Optional.empty(), Optional.empty(), Optional.empty())));

        assertThat(location.verify("b2").isFine()).isFalse();
        assertThat(location.listedIds()).contains("good");
    }

    @Test
    void aPieceThatIsRemovedBeforeTheCommitFailsTheBackup() throws Exception {
        MemoryStore store = before(
                Operation.COMMIT,
                "shard-0-users-b1.pieces",
                () -> location.store.pieces().delete(pieces().get(0).name()));

        assertThatThrownBy(() -> location.attempt(store, "node-1", "b1").run())
                .isInstanceOf(BackupConflictException.class)
                .hasMessageContaining("was removed from or changed at the location");

        assertThat(location.listedIds()).isEmpty();
        assertThat(pieces()).isEmpty();
    }

    @Test
    void aResumedBackupWritesATableAgainIfOneOfItsPiecesHasRotted() throws Exception {
        location.crashAfter("COMMIT shard-0-empty-b1.pieces", "node-1", "b1", "users", "empty");
        for (StoredObject piece : pieces()) {
            location.store.pieces().changeUnnoticed(piece.name(), new byte[(int) piece.bytes()]);
        }

        location.attempt(location.store, "node-1", "b1", "users", "empty").run();

        assertThat(location.verify("b1").isFine()).isTrue();
    }

    @Test
    void aBaseThatIsOnlyAcceptedWithoutASignatureIsNotUsed() throws Exception {
        location.backup("b1");
        TestLocation signed = location.withKey(
                ManifestSigner.with(SigningKey.of(new byte[16])).acceptingUnsigned());
        signed.pieces = location.pieces;

        signed.backup("b2");

        assertThat(manifest("b2").series()).isNotEqualTo(manifest("b1").series());
    }

    @Test
    void aShardThatFillsTheStoreGivesItsSpaceBack() throws Exception {
        MemoryStore small = location.store.newClient();
        small.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (Set.of(Operation.CREATE, Operation.PUT_IF_ABSENT, Operation.REPLACE)
                                .contains(operation)
                        && pieces().size() >= 5) {
                    throw new StoreFullException("full", Location.parse("s3://bucket/full"), null);
                }
            }
        });

        BackupOutcome outcome =
                location.attempt(small, "node-1", "b1", "users", "empty").run();

        assertThat(outcome.status()).isEqualTo("partial");
        assertThatOnlyTheRunsRemainOf("b1");
    }

    @Test
    void aBackupThatHasLostItsMemberFileKeepsThePiecesThatItShares() throws Exception {
        location.backup("b1");
        location.backup("b2");
        removeMemberFile("b2");

        delete("b1");

        assertThat(location.verify("b2").isFine()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedPieceOfOneBackupDoesNotHideThoseThatItShares(boolean foundByRestore) throws Exception {
        location.backup("b1");
        List<StoredObject> ofFirst = pieces();
        location.backup("b2");
        for (StoredObject piece : ofFirst) {
            if (foundByRestore) {
                location.store.pieces().delete(piece.name());
            } else {
                location.store.pieces().changeUnnoticed(piece.name(), new byte[(int) piece.bytes()]);
            }
        }

        if (foundByRestore) {
            DamagedFile first = location.verify("b1").findings().get(1);
            verifier().recordDamage(new BackupId("b1"), first.file(), first.damage());
        } else {
            verifier().verify(new BackupId("b1"));
        }

        assertThat(location.repository(location.store)
                        .verifications()
                        .of(new BackupId("b2"))
                        .results())
                .extracting(VerificationRecordName::outcome)
                .containsExactly(VerificationRecordName.Outcome.DAMAGED);
    }

    @Test
    void aResultThatTheStoreRefusesCostsOnlyItselfAndIsReported() throws Exception {
        location.backup("b1");
        List<StoredObject> ofFirst = pieces();
        location.backup("b2");
        location.backup("b3");
        for (StoredObject piece : ofFirst) {
            location.store.pieces().delete(piece.name());
        }
        BackupRepository full = location.repository(failingAt(
                Operation.REPLACE, "b2-", new StoreFullException("full", Location.parse("s3://bucket"), null)));

        BackupVerifier.Verified verified =
                new BackupVerifier(location.context(), full, JobControl.NONE).verify(new BackupId("b1"));

        assertThat(verified.stored()).isFalse();
        assertThat(List.of("b1", "b3"))
                .allSatisfy(id -> assertThat(
                                full.verifications().of(new BackupId(id)).results())
                        .hasSize(1));
    }

    @Test
    void aDamagedBackupEndsItsSeriesEvenWithoutTheMark() throws Exception {
        location.backup("b1");
        damage("b1");
        location.store
                .pieces()
                .delete(new SeriesMarkName.DamageMark(manifest("b1").series().orElseThrow()).file());

        location.backup("b2");

        assertThat(location.verify("b2").isFine()).isTrue();
    }

    @Test
    void theNextAttemptAtADeletionRemovesThePiecesThatAreLeft() throws Exception {
        location.backup("b1");
        BackupId id = new BackupId("b1");
        MemoryStore failing =
                failingAt(Operation.DELETE, "pieces/", new StoreException(StoreException.Kind.WAIT, "slow down"));
        BackupDeletion first = new BackupDeletion(location.context(), location.repository(failing));
        first.begin(id, true);
        assertThatThrownBy(() -> first.finish(List.of(id), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE))
                .isInstanceOf(StoreException.class);

        new BackupDeletion(location.context(), location.repository(location.store))
                .finish(List.of(id), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE);

        assertThat(pieces()).isEmpty();
    }

    @Test
    void theFinishedShardsOfATableThatFillsTheStoreGiveTheirSpaceBack() throws Exception {
        location.tables.put("users", Map.of("0/data", CONTENT, "1/data", CONTENT));
        MemoryStore small = failingAt(
                Operation.CREATE,
                "shard-1-users",
                new StoreFullException("full", Location.parse("s3://bucket/full"), null));

        BackupOutcome outcome =
                location.attempt(small, "node-1", "b1", "users", "empty").run();

        assertThat(outcome.status()).isEqualTo("partial");
        assertThatOnlyTheRunsRemainOf("b1");
    }

    private MemoryStore failingAt(Operation when, String prefix, IOException failure) {
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == when && name.startsWith(prefix)) {
                    throw failure;
                }
            }
        });
        return store;
    }

    private void removeMemberFile(String id) throws Exception {
        SeriesMarkName member = new SeriesMarkName.Member(manifest(id).series().orElseThrow(), new BackupId(id));
        location.store.pieces().delete(member.file());
    }

    private BackupVerifier verifier() {
        return new BackupVerifier(location.context(), location.repository(location.store), JobControl.NONE);
    }

    @FunctionalInterface
    private interface Step {
        void run() throws Exception;
    }

    /** Returns a store whose user is paused once, while another process takes a step. */
    private MemoryStore before(Operation when, String file, Step step) {
        AtomicBoolean done = new AtomicBoolean();
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == when && PlainNames.of(name).equals(file) && !done.getAndSet(true)) {
                    assertThatCode(step::run).doesNotThrowAnyException();
                }
            }
        });
        return store;
    }

    /** Lets the pieces of the content of a backup rot, and a verification find that. */
    private void damage(String id) throws Exception {
        PieceGroupId run = manifest(id)
                .table(new TableName("users"))
                .orElseThrow()
                .shards()
                .get(0)
                .pieces()
                .orElseThrow()
                .groups()
                .get(0);
        for (StoredObject piece : pieces()) {
            PieceName name = PieceName.parse(piece.name()).orElseThrow();
            if (name.group().equals(run) && name.number() == 2) {
                location.store.pieces().changeUnnoticed(piece.name(), new byte[(int) piece.bytes()]);
            }
        }
        assertThat(verifier().verify(new BackupId(id)).newDamage()).isTrue();
    }

    private SeriesBases basesOfNextBackup(SeriesBasesCache cache, MemoryStore through) throws Exception {
        BackupRepository repository = location.repository(through);
        SeriesMarkName.Member next =
                new SeriesMarkName.Member(manifest("b1").series().orElseThrow(), new BackupId("next"));
        return cache.get(
                new SeriesBasesCache.Key(repository.location(), next, "attempt"),
                repository,
                location.context(),
                JobControl.NONE);
    }

    private void delete(String id) throws Exception {
        BackupDeletion deletion = new BackupDeletion(location.context(), location.repository(location.store));
        deletion.begin(new BackupId(id), true);
        deletion.finish(List.of(new BackupId(id)), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE);
    }

    private void assertThatOnlyTheRunsRemainOf(String... ids) throws Exception {
        Set<PieceGroupId> named = new HashSet<>();
        for (String id : ids) {
            manifest(id).groups().forEach(named::add);
        }
        assertThat(pieces().stream()
                        .map(piece ->
                                PieceName.parse(piece.name()).orElseThrow().group()))
                .hasSameElementsAs(named);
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
