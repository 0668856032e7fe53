package dev.outrigger.backup.internal.operation.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.PlainNames;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.RecordingThrottle;
import dev.outrigger.backup.TestKey;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A verification of a series of three backups. All have one file, the first two share another, and each has one of its own. */
class SharedReadingTest {

    private static final String SHARES_NOTHING = "has damage, so each of its backups is read in full";

    private final List<String> reads = new CopyOnWriteArrayList<>();
    private final Map<String, Step> beforeFirstRead = new ConcurrentHashMap<>();
    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    private final List<String> order = new ArrayList<>();
    private final AtomicLong throttled = new AtomicLong();
    private final Progress control = new Progress();
    private TestLocation location;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        location = new TestLocation(directory);
        location.pieces = new PieceSettings((at, rule) -> 3, 2_048, directory.resolve("spool"));
    }

    @Test
    void eachPieceIsReadOnceAndOnlyTheNewestOfEachSeriesInFull() throws Exception {
        backUp("c", "b", "a", "x", "y");

        VerifyAll.Result result = verifyAll().run();

        assertThat(pieceReads()).doesNotHaveDuplicates().hasSameElementsAs(pathsOf("c", "b", "a", "x", "y"));
        assertThat(List.of("a", "y")).allSatisfy(id -> assertThat(outcomes(id)).containsExactly(Outcome.VERIFIED));
        assertThat(List.of("c", "b", "x"))
                .allSatisfy(id -> assertThat(outcomes(id)).containsExactly(Outcome.VERIFIED_STORED));
        assertThat(result.backups()).isEqualTo(5);
        assertThat(result.hashed()).isEqualTo(3);
        assertThat(result.decrypted()).isTrue();
        assertThat(result.unpackedBytes()).isEqualTo(rawBytes("a", "y"));
    }

    @Test
    void aHashedBackupIsNotProvenAndKeepsAnEarlierProof() throws Exception {
        backUp();
        verifier().verify(new BackupId("b2"));

        verifyAll().run();
        verifyAll().run();

        assertThat(outcomes("b1")).containsExactly(Outcome.VERIFIED_STORED);
        assertThat(entry("b1").checks().storedOnly()).isTrue();
        assertThat(entry("b1").checks().readAt()).isEmpty();
        assertThat(outcomes("b2")).containsExactlyInAnyOrder(Outcome.VERIFIED, Outcome.VERIFIED_STORED);
        assertThat(entry("b2").checks().readAt()).isPresent();
    }

    @Test
    void onlyAMissingKeyIsReportedAsOne() throws Exception {
        encryptWith(TestKey.ONLINE.identities());
        backUp();
        assertThat(verifyAll().run().decrypted()).isTrue();
        assertThat(outcomes("b1")).containsExactly(Outcome.VERIFIED_STORED);
        reads.clear();

        encryptWith(Identities.NONE);

        assertThat(verifyAll().run().decrypted()).isFalse();
        assertThat(pieceReads()).doesNotHaveDuplicates().hasSameElementsAs(pathsOf("b1", "b2", "b3"));
    }

    @Test
    void aVerificationOnRequestReadsEverything() throws Exception {
        backUp();
        verifyAll().run();
        reads.clear();

        new BackupVerifier(location.context(), watched(), control).verify(new BackupId("b1"));

        assertThat(pieceReads()).hasSameElementsAs(pathsOf("b1"));
        assertThat(outcomes("b1")).containsExactly(Outcome.VERIFIED);
    }

    @Test
    void theNextJobRemembersNothing() throws Exception {
        backUp();
        verifyAll().run();
        rot(piece("b1", "b2"));

        assertThat(damagedIn(verifyAll().run())).containsExactly("b1");
    }

    @Test
    void theListOfAHashedBackupIsChecked() throws Exception {
        backUp();
        location.write(list("b1"), new byte[location.content(list("b1")).length]);

        assertThat(damagedIn(verifyAll().run())).containsExactly("b1");
    }

    @Test
    void damageThatIsFoundMidwayEndsTheSharing() throws Exception {
        backUp();
        Set<Piece> ofOlderTwo = piecesOf("b1");
        ofOlderTwo.retainAll(piecesOf("b2"));
        ofOlderTwo.removeAll(piecesOf("b3"));
        rot(ofOlderTwo.iterator().next());

        VerifyAll.Result result = verifyAll().run();

        assertThat(result.damaged()).extracting(VerificationResult::decrypted).containsExactly(false, true);
        assertThat(outcomes("b1")).containsExactly(Outcome.DAMAGED);
        assertThat(outcomes("b2")).containsExactly(Outcome.DAMAGED);
        assertThat(outcomes("b3")).containsExactly(Outcome.VERIFIED);
        assertThat(control.messages()).anyMatch(line -> line.endsWith(SHARES_NOTHING));
    }

    @Test
    void aSeriesWithAMarkSharesNothing() throws Exception {
        backUp();
        repository().endSeries(manifest("b1").series().orElseThrow());

        assertThat(verifyAll().run().hashed()).isZero();

        assertThat(pieceReads())
                .hasSize(pathsOf("b1").size()
                        + pathsOf("b2").size()
                        + pathsOf("b3").size());
    }

    @Test
    void aDamagedResultWithoutAMarkIsClearedOnlyByAFullReading() throws Exception {
        backUp();
        storeDamage("b1");

        assertThat(verifyAll().run().hashed()).isZero();

        assertThat(outcomes("b1")).containsExactly(Outcome.VERIFIED);
    }

    @Test
    void damageThatAnotherNodeFindsDuringAPauseEndsTheSharing() throws Exception {
        backUp();
        Set<Piece> ofAll = piecesOf("b1");
        ofAll.retainAll(piecesOf("b3"));
        beforeFirstRead.put(list("b1"), () -> {
            rot(ofAll.iterator().next());
            verifier().verify(new BackupId("b3"));
        });

        assertThat(damagedIn(verifyAll().run())).contains("b2");

        assertThat(List.of("b1", "b2", "b3"))
                .allSatisfy(id -> assertThat(outcomes(id)).contains(Outcome.DAMAGED));
    }

    @Test
    void aResultThatIsStoredAfterTheFirstPieceWasReadIsNotReplaced() throws Exception {
        backUp();
        beforeFirstRead.put(piece("b3", "b2").name().toString(), () -> storeDamage("b2"));

        verifyAll().run();

        assertThat(outcomes("b2")).containsExactlyInAnyOrder(Outcome.DAMAGED, Outcome.VERIFIED_STORED);
    }

    @Test
    void aPieceThatCouldNotBeReadDoesNotCountAsRead() throws Exception {
        backUp();
        Set<Piece> ofOlderTwo = piecesOf("b1");
        ofOlderTwo.retainAll(piecesOf("b2"));
        ofOlderTwo.removeAll(piecesOf("b3"));
        failing.add(ofOlderTwo.iterator().next().name().toString());

        assertThatThrownBy(verifyAll()::run).isInstanceOf(IOException.class);

        assertThat(outcomes("b1")).isEmpty();
        assertThat(outcomes("b2")).isEmpty();
    }

    @Test
    void ifTheNewestIsDeletedMeanwhileTheNextIsReadInFull() throws Exception {
        backUp();
        beforeFirstRead.put(piece("b3", "b2").name().toString(), () -> delete("b3"));

        assertThat(verifyAll().run().damaged()).isEmpty();

        assertThat(outcomes("b2")).containsExactly(Outcome.VERIFIED);
        assertThat(outcomes("b1")).containsExactly(Outcome.VERIFIED_STORED);
    }

    @Test
    void piecesThatACleanupRemovesWithTheirBackupAreNoDamage() throws Exception {
        backUp();
        Piece own = piece("b1", "b2");
        beforeFirstRead.put(own.name().toString(), () -> {
            delete("b1");
            location.store.pieces().delete(own.name().file());
        });

        assertThat(verifyAll().run().damaged()).isEmpty();

        assertThat(repository().hasEnded(own.name().series())).isFalse();
        assertThat(outcomes("b2")).containsExactly(Outcome.VERIFIED_STORED);
        assertThat(pieceReads()).containsAll(pathsOf("b2"));
    }

    @Test
    void aResumedJobHashesAllThatItHasNotReadItself() throws Exception {
        backUp();
        verifier().verify(new BackupId("b3"));

        VerifyAll.Result result = verifyAll().resume(TestLocation.START, TestLocation.START);

        assertThat(result.backups()).isEqualTo(3);
        assertThat(order).containsExactly("b1", "b2");
        assertThat(pieceReads()).doesNotHaveDuplicates().hasSameElementsAs(pathsOf("b1", "b2"));
        assertThat(control.total).isEqualTo(rawBytes("b1", "b2", "b3"));
    }

    @Test
    void aResumedJobReadsAHashedBackupInFullIfItHasBecomeTheNewest() throws Exception {
        backUp();
        verifyAll().run();
        delete("b3");
        order.clear();

        verifyAll().resume(TestLocation.START, TestLocation.START);

        assertThat(order).containsExactly("b2");
        assertThat(outcomes("b2")).containsExactly(Outcome.VERIFIED);
    }

    @Test
    void theProgressReachesItsTotalAndTellsReadBytesFromSharedOnes() throws Exception {
        backUp();

        verifyAll().run();

        assertThat(control.bytes() + control.shared.get())
                .isEqualTo(control.total)
                .isEqualTo(rawBytes("b1", "b2", "b3"));
        assertThat(control.shared).hasPositiveValue();
        assertThat(control.shards()).isEqualTo(3);
    }

    @Test
    void aBackupThatIsDeletedBeforeItsTurnLeavesTheTotal() throws Exception {
        backUp();
        beforeFirstRead.put(list("b3"), () -> delete("b1"));

        verifyAll().run();

        assertThat(control.total).isEqualTo(rawBytes("b2", "b3"));
    }

    @Test
    void whatIsHashedPassesTheThrottleAndSharedPiecesDoNot() throws Exception {
        backUp();
        verifier().verify(new BackupId("b3"));
        Set<Piece> distinct = piecesOf("b1");
        distinct.addAll(piecesOf("b2"));

        verifyAll().resume(TestLocation.START, TestLocation.START);

        assertThat(throttled)
                .hasValue(distinct.stream().mapToLong(Piece::bytes).sum()
                        + manifest("b1").fileBytes()
                        + manifest("b2").fileBytes());
    }

    private void backUp() throws Exception {
        backUp("b1", "b2", "b3");
    }

    private void backUp(String... ids) throws Exception {
        for (int i = 0; i < ids.length; i++) {
            location.tables.put("users", Map.of("0/all", text(1), "0/two", text(10 + i / 2), "0/own", text(20 + i)));
            location.backup(ids[i], "users");
        }
    }

    private static String text(long seed) {
        byte[] bytes = new byte[3_000];
        new Random(seed).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private void encryptWith(Identities identities) {
        PieceSettings pieces = location.pieces;
        location = location.withKeys(EncryptionKeys.of(TestKey.ONLINE.recipients(), identities));
        location.pieces = pieces;
    }

    private VerifyAll verifyAll() {
        return new VerifyAll(
                location.context(RecordingThrottle.reportingTo(throttled::addAndGet)),
                watched(),
                verified -> order.add(verified.result().id().value()),
                control);
    }

    private BackupRepository watched() {
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation != Operation.READ) {
                    return;
                }
                reads.add(name);
                Step step = beforeFirstRead.remove(name);
                if (step != null) {
                    assertThatCode(step::run).doesNotThrowAnyException();
                }
                if (failing.contains(name)) {
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
            }
        });
        return location.repository(store);
    }

    private List<String> pieceReads() {
        return reads.stream().filter(name -> name.contains(".zst")).toList();
    }

    private BackupRepository repository() {
        return location.repository(location.store);
    }

    private BackupVerifier verifier() {
        return new BackupVerifier(location.context(), repository(), JobControl.NONE);
    }

    private Manifest manifest(String id) throws Exception {
        return repository().manifests().existing(new BackupId(id));
    }

    private long rawBytes(String... ids) throws Exception {
        long bytes = 0;
        for (String id : ids) {
            bytes += manifest(id).rawBytes();
        }
        return bytes;
    }

    private String list(String id) throws IOException {
        return PlainNames.find(location.store, "shard-0-users-" + id + ".pieces")
                .value();
    }

    private Set<Piece> piecesOf(String id) throws Exception {
        Set<Piece> pieces = new HashSet<>();
        repository().pieces().findDamage(manifest(id).tables().get(0).shards().get(0), piece -> {
            pieces.add(piece);
            return Optional.empty();
        });
        return pieces;
    }

    private Set<String> pathsOf(String... ids) throws Exception {
        Set<String> paths = new HashSet<>();
        for (String id : ids) {
            piecesOf(id).forEach(piece -> paths.add(piece.name().toString()));
        }
        return paths;
    }

    /** Returns a piece that one backup has, and another has not. */
    private Piece piece(String of, String notOf) throws Exception {
        Set<Piece> pieces = piecesOf(of);
        pieces.removeAll(piecesOf(notOf));
        return pieces.iterator().next();
    }

    private void rot(Piece piece) {
        location.store.pieces().changeUnnoticed(piece.name().file(), new byte[(int) piece.bytes()]);
    }

    /** As a node does that cannot write the mark. */
    private void storeDamage(String id) throws Exception {
        VerificationResult result = VerificationResult.of(
                new BackupId(id),
                manifest(id).token(),
                2,
                List.of(new DamagedFile(new ObjectName(list(id)), Damage.missing(new ObjectName(list(id))))));
        repository()
                .verifications()
                .add(new VerificationRecord(TestLocation.START, "node-2", result), Outcome.DAMAGED, Seeds.newRandom());
    }

    private void delete(String id) throws Exception {
        BackupDeletion deletion = new BackupDeletion(location.context(), repository());
        deletion.begin(new BackupId(id), true);
        deletion.finish(List.of(new BackupId(id)), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE);
    }

    private List<Outcome> outcomes(String id) throws IOException {
        return repository().verifications().of(new BackupId(id)).results().stream()
                .map(VerificationRecordName::outcome)
                .toList();
    }

    private BackupEntry entry(String id) throws Exception {
        return location.catalog().list(10, Optional.empty()).backups().stream()
                .filter(entry -> entry.id().value().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> damagedIn(VerifyAll.Result result) {
        return result.damaged().stream().map(damaged -> damaged.id().value()).toList();
    }

    @FunctionalInterface
    private interface Step {
        void run() throws Exception;
    }

    private static final class Progress extends RecordingControl {

        final AtomicLong shared = new AtomicLong();
        long total;

        @Override
        public void total(long bytes, int shards) {
            total = bytes;
        }

        @Override
        public void skipped(long bytes) {
            shared.addAndGet(bytes);
        }
    }
}
