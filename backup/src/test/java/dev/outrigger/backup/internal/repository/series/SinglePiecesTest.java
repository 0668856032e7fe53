package dev.outrigger.backup.internal.repository.series;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.PlainNames;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestKey;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.TestPieces;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.operation.deletion.CleanupResult;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sweep removes single pieces of a run. Each table has four files with pieces of their own, and each backup replaces one. */
class SinglePiecesTest {

    private static final Location AT = Location.parse(TestLocation.LOCATION);
    private static final WriterName WRITER = new WriterName(TestLocation.NODE);

    private final Map<String, String> files = new TreeMap<>();
    private final RecordingControl control = new RecordingControl();
    private final SweepReadPolicy.History history = new SweepReadPolicy.History();
    private TestLocation location;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        location = new TestLocation(directory);
        location.pieces = TestPieces.withoutEmbedding(100, directory);
        for (int file = 0; file < 4; file++) {
            replace(file, "first");
        }
    }

    @Test
    void aDeletionLeavesExactlyThePiecesThatOtherBackupsName() throws Exception {
        backUp("b1", "b2", "b3", "b4");

        delete("b1");
        assertThat(stored()).isEqualTo(named("b2", "b3", "b4"));
        delete("b3");
        assertThat(stored()).isEqualTo(named("b2", "b4"));
        delete("b2");
        assertThat(stored()).isEqualTo(named("b4")).anyMatch(name -> name.contains("~b1~"));
        assertThat(location.verify("b4").isFine()).isTrue();
    }

    @Test
    void runsWithGapsAreNeitherDamageNorOrphansAndTheNextBackupSharesThem() throws Exception {
        backUp("b1", "b2");
        delete("b1");

        backUp("b3");

        assertThat(named("b3")).anyMatch(name -> name.contains("~b1~"));
        assertThat(location.cleanUp().orphans()).isZero();
        assertThat(location.repository(location.store).verifications().damaged())
                .isEmpty();
        assertThat(location.verify("b3").isFine()).isTrue();
    }

    @Test
    void aLaterSweepTakesThePiecesOfTheListsFromTheCache() throws Exception {
        backUp("b1", "b2", "b3", "b4");
        List<String> reads = new CopyOnWriteArrayList<>();
        BackupRepository repository = location.repository(recording(reads));
        markDeleted("b1");
        new PieceSweep(location.context(), repository, control, SweepReadPolicy.ALWAYS).runAll(Set.of());
        assertThat(reads).contains(listOf("b3"), listOf("b4"));

        reads.clear();
        markDeleted("b2");
        new PieceSweep(location.context(), repository, control, SweepReadPolicy.ALWAYS).runAll(Set.of());

        assertThat(reads).doesNotContain(listOf("b3"), listOf("b4"));
        assertThat(stored()).isEqualTo(named("b3", "b4"));
    }

    @Test
    void aDryRunCountsWhatTheDeletionRemoves() throws Exception {
        backUp("b1", "b2");
        Set<String> before = stored();

        CleanupResult dry = deletion().dryRun(new BackupId("b1"), JobControl.NONE);
        assertThat(stored()).isEqualTo(before);
        CleanupResult real = delete("b1");

        assertThat(real.files()).isEqualTo(2 + before.size() - stored().size()).isEqualTo(dry.files());
        assertThat(real.bytes()).isEqualTo(dry.bytes());
    }

    @Test
    void marksThatDoNotFitIntoMemoryAreTakenInSeveralPassesWithTheSameResult() throws Exception {
        backUp("b1", "b2", "b3", "b4");
        markDeleted("b1");
        markDeleted("b2");
        PieceSweep once = new PieceSweep(
                location.context(), location.repository(location.store).dryRun(), control, SweepReadPolicy.ALWAYS);
        once.runAll(Set.of());
        List<String> reads = new CopyOnWriteArrayList<>();

        PieceSweep inParts = new PieceSweep(
                location.context(), location.repository(recording(reads)), control, SweepReadPolicy.ALWAYS, 1);
        inParts.runAll(Set.of());

        assertThat(reads).as("only the first pass reads the lists").containsExactly(listOf("b3"), listOf("b4"));
        assertThat(stored()).isEqualTo(named("b3", "b4"));
        assertThat(inParts.files()).isEqualTo(once.files()).isPositive();
        assertThat(inParts.keptBytes()).isEqualTo(once.keptBytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "unreadable", "cut", "empty", "another list", "other numbers"})
    void anUnusableListKeepsItsRunsWholeAndNoOthers(String fault) throws Exception {
        backUp("b1", "b2", "b3", "b4");
        String intact = textOf("b2");
        Set<String> expected = named("b1", "b2", "b4");
        markDeleted("b1");
        markDeleted("b3");
        MemoryStore store = fault.equals("unreadable") ? location.refusingToRead(listOf("b2")) : location.store;
        switch (fault) {
            case "missing" -> location.store.delete(new ObjectName(listOf("b2")));
            case "cut" -> write("b2", intact.substring(0, intact.indexOf('\n') + 1));
            case "empty" -> write("b2", "");
            case "another list" -> write("b2", textOf("b4"));
            case "other numbers" -> write("b2", intact.replaceAll("-[0-9]\\.zst", "-0.zst"));
            default -> assertThat(fault).isEqualTo("unreadable");
        }

        sweep(store, SweepReadPolicy.ALWAYS);

        assertThat(stored()).isEqualTo(expected);
        assertThat(control.messages())
                .singleElement()
                .asString()
                .contains("may stay: a piece list of backup b2 is unusable");
    }

    @Test
    void aForgedListWithAForgedManifestRemovesNothing() throws Exception {
        use(location.withKey(ManifestSigner.with(SigningKey.of(new byte[16]))));
        backUp("b1", "b2");
        markDeleted("b1");
        Set<String> before = stored();
        String forged = textOf("b2").replaceAll("-[0-9]\\.zst", "-0.zst");
        String manifest = location.manifest("b2").replace(hashOf(textOf("b2")), hashOf(forged));
        write("b2", forged);
        location.write(TestLocation.manifestName("b2"), manifest.getBytes(US_ASCII));

        sweep(location.store, SweepReadPolicy.ALWAYS);

        assertThat(stored()).isEqualTo(before);
    }

    @Test
    void encryptedPiecesAreRemovedWithoutThePrivateKey() throws Exception {
        use(location.withKeys(EncryptionKeys.of(TestKey.ONLINE.recipients(), Identities.NONE)));
        backUp("b1", "b2");

        delete("b1");

        assertThat(stored()).isEqualTo(named("b2")).allMatch(name -> name.endsWith(".age"));
    }

    @Test
    void aStoreThatFailsForTheMomentFailsTheSweepBeforeItRemovesAnything() throws Exception {
        backUp("b1", "b2");
        markDeleted("b1");
        Set<String> before = stored();
        MemoryStore failing = location.store.newClient();
        failing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (name.equals(listOf("b2"))) {
                    throw new StoreException(StoreException.Kind.WAIT, "slow down");
                }
            }
        });

        assertThatThrownBy(() -> sweep(failing, SweepReadPolicy.ALWAYS)).isInstanceOf(StoreException.class);

        assertThat(stored()).isEqualTo(before);
    }

    /** The sweep pauses after its second listing of members: before it reads the manifest again, or before it reads the list. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBaseThatIsDeletedAfterTheSecondListingKeepsItsPiecesForTheWriterThatHasBegunSince(boolean beforeList)
            throws Exception {
        backUp("b1", "b2");
        markDeleted("b1");
        Step overtake = () -> {
            backUp("b3");
            markDeleted("b2");
            location.store.delete(new ObjectName(listOf("b2")));
        };

        sweep(
                beforeList
                        ? before(Operation.READ, listOf("b2")::equals, 1, overtake)
                        : before(Operation.READ, TestLocation.manifestName("b2")::equals, 2, overtake),
                SweepReadPolicy.ALWAYS);

        assertThat(named("b3")).anyMatch(name -> name.contains("~b1~")).anyMatch(name -> name.contains("~b2~"));
        assertThat(location.verify("b3").isFine()).isTrue();
        location.cleanUp();
        assertThat(stored()).isEqualTo(named("b3"));
    }

    /** An empty mount point lists no new member either. */
    @Test
    void aSecondListingThatLacksTheKnownMembersStopsTheSweep() throws Exception {
        backUp("b1", "b2");
        markDeleted("b1");
        Set<String> before = stored();
        PieceStore pieces = location.repository(location.store).pieces();
        SeriesId series =
                PieceName.parsePath(before.iterator().next()).orElseThrow().series();
        Step hideMembers = () -> {
            for (SeriesMarkName.Member member : pieces.members(List.of(series))) {
                location.store.pieces().delete(member.file());
            }
        };

        sweep(before(Operation.LIST, name -> name.endsWith("-member~"), 2, hideMembers), SweepReadPolicy.ALWAYS);

        assertThat(stored()).isEqualTo(before);
        assertThat(control.messages())
                .singleElement()
                .asString()
                .contains("has just lost the file that adds it to its series");
    }

    @Test
    void aSweepThatPausesBeforeItsRemovalsHarmsNoLaterBackupEvenIfOldContentReturns() throws Exception {
        backUp("b1");
        Map<String, String> first = Map.copyOf(files);
        backUp("b2");
        markDeleted("b1");

        sweep(
                before(Operation.DELETE, name -> true, 1, () -> {
                    location.tables.put("users", first);
                    location.backup("b3", "users");
                }),
                SweepReadPolicy.ALWAYS);

        assertThat(stored()).isEqualTo(named("b2", "b3"));
    }

    @Test
    void aVerificationOfABackupThatLosesPiecesByItsDeletionFindsNoDamage() throws Exception {
        backUp("b1", "b2");
        MemoryStore paused = before(Operation.READ, name -> name.startsWith("pieces/"), 1, () -> delete("b1"));
        BackupVerifier verifier = new BackupVerifier(location.context(), location.repository(paused), control);

        assertThatThrownBy(() -> verifier.verify(new BackupId("b1"))).isInstanceOf(RejectedRequestException.class);

        assertThat(location.repository(location.store).verifications().damaged())
                .isEmpty();
    }

    @Test
    void noListIsReadInASeriesWithoutADeletionOrWithAnUnfinishedBackup() throws Exception {
        backUp("b1", "b2");
        assertThat(listsReadBy(SweepReadPolicy.ALWAYS)).isEmpty();

        markDeleted("b1");
        location.crashAfter("COMMIT shard-0-users-b3.pieces", "node-1", "b3", "users");
        assertThat(listsReadBy(SweepReadPolicy.ALWAYS)).isEmpty();
    }

    @Test
    void aRoutineSweepReadsEachListOnceAfterADeletionAndThenNoMore() throws Exception {
        SweepReadPolicy routine = history.routine(AT, WRITER);
        backUp("b1", "b2", "b3");
        markDeleted("b1");

        new PieceSweep(location.context(), location.repository(location.store).dryRun(), control, routine)
                .runAll(Set.of());
        assertThat(listsReadBy(routine)).containsExactlyInAnyOrder(listOf("b2"), listOf("b3"));
        backUp("b4");
        assertThat(listsReadBy(routine)).isEmpty();
        assertThat(stored()).isEqualTo(named("b2", "b3", "b4"));

        markDeleted("b2");
        assertThat(listsReadBy(routine)).hasSize(2);
        assertThat(listsReadBy(history.onRequest(AT))).hasSize(2);
    }

    @Test
    void aRoutineSweepTriesAgainAfterAListWasUnreadable() throws Exception {
        backUp("b1", "b2");
        markDeleted("b1");

        sweep(location.refusingToRead(listOf("b2")), history.routine(AT, WRITER));
        sweep(location.store, history.routine(AT, WRITER));

        assertThat(stored()).isEqualTo(named("b2"));
    }

    @Test
    void aRoutineSweepRemovesOnlyWholeRunsOfAnotherWriter() throws Exception {
        backUp("b1", "b2", "b3");
        markDeleted("b1");
        markDeleted("b3");

        assertThat(listsReadBy(history.routine(AT, new WriterName("node-2")))).isEmpty();

        assertThat(stored()).isEqualTo(named("b1", "b2"));
    }

    @Test
    void theSweepAfterABackupLeavesManyListsToTheDailyCleanup() throws Exception {
        backUp("b1", "b2");
        markDeleted("b1");
        assertThat(listsReadBy(history.afterBackup(AT, WRITER))).hasSize(1);

        for (int shard = 1; shard <= 256; shard++) {
            files.put(shard + "/small", "x");
        }
        backUp("b3");
        markDeleted("b2");

        assertThat(listsReadBy(history.afterBackup(AT, WRITER))).isEmpty();
        assertThat(listsReadBy(history.routine(AT, WRITER))).hasSize(257);
    }

    private void use(TestLocation other) {
        other.pieces = location.pieces;
        location = other;
    }

    private void replace(int file, String word) {
        files.put("0/file-" + file, (word + " " + file + " ").repeat(2_000).substring(0, 3_000));
    }

    private void backUp(String... ids) throws Exception {
        for (String id : ids) {
            replace(Integer.parseInt(id.substring(1)) - 1, id);
            location.tables.put("users", files);
            location.backup(id, "users");
        }
    }

    private BackupDeletion deletion() {
        return new BackupDeletion(location.context(), location.repository(location.store));
    }

    private void markDeleted(String id) throws Exception {
        deletion().begin(new BackupId(id), true);
    }

    private CleanupResult delete(String id) throws Exception {
        markDeleted(id);
        return deletion().finish(List.of(new BackupId(id)), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE);
    }

    /** On one thread, so that a pause stops all of it. */
    private void sweep(MemoryStore store, SweepReadPolicy reading) throws IOException {
        new PieceSweep(
                        location.context(TestLocation.NODE, location.context().throttle(), 1),
                        location.repository(store),
                        control,
                        reading)
                .runAll(Set.of());
    }

    private List<String> listsReadBy(SweepReadPolicy reading) throws IOException {
        List<String> reads = new CopyOnWriteArrayList<>();
        sweep(recording(reads), reading);
        return reads;
    }

    private MemoryStore recording(List<String> lists) {
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void after(Operation operation, String name) {
                if (operation == Operation.READ && name.endsWith(".pieces")) {
                    lists.add(name);
                }
            }
        });
        return store;
    }

    @FunctionalInterface
    private interface Step {
        void run() throws Exception;
    }

    /** Returns a store whose user is paused before its nth such operation, while another process takes a step. */
    private MemoryStore before(Operation when, Predicate<String> file, int nth, Step step) {
        AtomicInteger count = new AtomicInteger();
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == when && file.test(name) && count.incrementAndGet() == nth) {
                    assertThatCode(step::run).doesNotThrowAnyException();
                }
            }
        });
        return store;
    }

    private String listOf(String id) throws IOException {
        return PlainNames.find(location.store, "shard-0-users-" + id + ".pieces")
                .value();
    }

    private String textOf(String id) throws IOException {
        return new String(location.content(listOf(id)), US_ASCII);
    }

    private void write(String id, String list) throws IOException {
        location.write(listOf(id), list.getBytes(US_ASCII));
    }

    private static String hashOf(String text) {
        return Sha256.of(text.getBytes(US_ASCII)).hex();
    }

    private Set<String> named(String... ids) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String id : ids) {
            textOf(id).lines().forEach(line -> names.add(line.substring(0, line.indexOf(' '))));
        }
        return names;
    }

    private Set<String> stored() throws IOException {
        Set<String> names = new TreeSet<>();
        location.store
                .pieces()
                .forEach(object -> PieceName.parse(object.name()).ifPresent(name -> names.add(name.toString())));
        return names;
    }
}
