package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.repository.BackupCache.Mark;
import dev.outrigger.backup.internal.repository.BackupSummary.Detail;
import dev.outrigger.backup.internal.repository.ManifestBatchReader.Entry;
import dev.outrigger.backup.internal.repository.ObjectVersionMap.Key;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCacheTest {

    private static final Location LOCATION = Location.parse(TestLocation.LOCATION);
    private static final BackupId ID = new BackupId("b1");

    private final ManualClock clock = new ManualClock();
    private final BackupCache cache = new BackupCache(Duration.ZERO, clock, 16 << 20);

    private TestLocation location;
    private BackupRepository repository;
    private BackupSummary summary;

    @BeforeEach
    void backUp(@TempDir Path directory) throws Exception {
        location = new TestLocation(directory);
        location.backup("b1", "empty");
        repository = location.repository(location.store).knowing(cache);
        summary = read(list(), Detail.TABLES).orElseThrow();
    }

    private Entry list() throws IOException {
        return repository.listedManifests().list(List.of(ID)).get(0);
    }

    private Optional<BackupSummary> read(Entry listed, Detail detail) throws Exception {
        return repository.summaries().read(listed, VerificationHistory.NONE, detail);
    }

    private Optional<BackupSummary> cached(BackupRepository reader, Detail detail) throws IOException {
        return reader.summaries().cached(list(), VerificationHistory.NONE, detail);
    }

    private static Key key(int number) {
        return new Key((number + 1) * 0x9e3779b97f4a7c15L);
    }

    private static List<TableName> tables(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new TableName(prefix + number))
                .toList();
    }

    private void put(int number, List<TableName> tables) {
        cache.put(key(number), summary.withTables(cache.share(tables), TableSizes.NEGLIGIBLE));
    }

    private long cached(int backups) {
        return IntStream.range(0, backups)
                .filter(number -> cache.summary(key(number), Detail.CONTENTS).isPresent())
                .count();
    }

    @Test
    void aSummaryCountsOnlyForTheListedVersion() throws Exception {
        repository.summaries().keep(summary);
        assertThat(cached(repository, Detail.TABLES)).contains(summary);

        repository.commitOf(ID, location.context()).finishDeletion(Optional.empty());

        assertThat(cached(repository, Detail.TABLES)).isEmpty();
        assertThat(repository
                        .summaries()
                        .cached(new Entry(ID, Optional.empty()), VerificationHistory.NONE, Detail.TABLES))
                .isEmpty();
    }

    @Test
    void nothingCountsForAReaderWithOtherKeys() throws Exception {
        ManifestSigner first = ManifestSigner.with(SigningKey.of(new byte[16]));
        SigningKey other = SigningKey.of(new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16});
        repository = with(first.acceptingUnsigned());
        repository.summaries().keep(read(list(), Detail.TABLES).orElseThrow());

        assertThat(cached(with(first.acceptingUnsigned()), Detail.TABLES)).isPresent();
        for (ManifestSigner signer : List.of(
                first,
                ManifestSigner.with(other).acceptingUnsigned(),
                first.acceptingUnsigned().accepting(List.of(other)))) {
            assertThat(cached(with(signer), Detail.TABLES)).isEmpty();
            assertThat(with(signer).listedManifests().knownReferences(list())).isEmpty();
            assertThat(with(signer)
                            .summaries()
                            .known(list(), VerificationHistory.NONE)
                            .timestamp())
                    .isEmpty();
        }
    }

    private BackupRepository with(ManifestSigner signer) {
        return new BackupRepository(LOCATION, location.store, signer, EncryptionKeys.NONE).knowing(cache);
    }

    @Test
    void aTombstoneThatIsReadInPlaceOfTheListedManifestDoesNotHideIt() throws Exception {
        Entry before = list();
        repository.commitOf(ID, location.context()).finishDeletion(Optional.empty());

        assertThat(read(before, Detail.CONTENTS)).isEmpty();

        assertThat(repository
                        .summaries()
                        .known(before, VerificationHistory.NONE)
                        .isTombstone())
                .isFalse();
    }

    @Test
    void aReaderGetsAtLeastTheDetailThatItNeeds() throws Exception {
        repository.summaries().keep(summary);
        repository.summaries().keep(read(list(), Detail.CONTENTS).orElseThrow());

        assertThat(cached(repository, Detail.CONTENTS)).contains(summary);
        assertThat(cached(repository, Detail.STORED_AT)).isEmpty();
    }

    @Test
    void aFailedReadEndsTheEntry() throws Exception {
        repository.summaries().keep(summary);
        BackupRepository refused = location.repository(
                        location.refusingToRead(new BackupNames(ID).manifest().value()))
                .knowing(cache);

        assertThatThrownBy(() -> refused.summaries().read(list(), VerificationHistory.NONE, Detail.TABLES))
                .isInstanceOf(StoreException.class);

        assertThat(cached(repository, Detail.CONTENTS)).isEmpty();
        assertThat(repository.listedManifests().knownReferences(list())).isEmpty();
    }

    @Test
    void allContentIsForgottenWhenItIsOld() throws Exception {
        repository.summaries().keep(summary);

        clock.advance(BackupCache.MAX_AGE.minusSeconds(1));
        assertThat(cached(repository, Detail.TABLES)).isPresent();
        assertThat(repository.listedManifests().knownReferences(list())).isPresent();

        clock.advance(Duration.ofSeconds(1));
        assertThat(repository.listedManifests().knownReferences(list())).isEmpty();
        assertThat(cached(repository, Detail.TABLES)).isEmpty();
    }

    @Test
    void referencesGetOnlyTheRoomThatSummariesLeave() throws Exception {
        BackupReferences large = repository
                .listedManifests()
                .knownReferences(list())
                .orElseThrow()
                .withPieces(new long[125_000]); // A million bytes.
        IntStream.range(100, 120).forEach(number -> cache.put(key(number), large));
        assertThat(IntStream.range(100, 120)
                        .filter(number -> cache.references(key(number)).isPresent()))
                .containsExactlyElementsOf(IntStream.range(100, 116).boxed().toList());

        IntStream.range(0, 16).forEach(number -> put(number, tables(number + "x".repeat(85), 5_750)));

        assertThat(cached(16)).isEqualTo(16);
        assertThat(IntStream.range(100, 120))
                .allMatch(number -> cache.references(key(number)).isEmpty());
    }

    @Test
    void aYearOfHourlyBackupsIsCachedIfTheTablesStayTheSame() {
        int backups = 365 * 24;
        for (List<TableName> tables : List.of(tables("a".repeat(90), 1_000), tables("b".repeat(90), 1_000))) {
            IntStream.range(0, backups).forEach(number -> put(number, tables));

            assertThat(cached(backups)).isEqualTo(backups);
        }
    }

    @Test
    void theLeastRecentlyUsedBackupIsRemovedFirst() {
        for (int number = 0; number < 20; number++) {
            put(number, tables(number + "x".repeat(85), 5_750)); // About a million bytes.
            assertThat(cache.summary(key(0), Detail.CONTENTS)).isPresent();
        }

        assertThat(cached(5)).isEqualTo(1);
        assertThat(cached(20)).isEqualTo(16);
    }

    @Test
    void listsThatDifferShareTheirNames() {
        List<TableName> first = cache.share(tables("t", 2));

        assertThat(cache.share(tables("t", 3)).get(1)).isSameAs(first.get(1));
        assertThat(cache.share(tables("t", 2))).isSameAs(first);
    }

    @Test
    void theNumberOfTimestampsIsLimited() {
        BackupCache empty = new BackupCache(Duration.ZERO);
        int limit = 200_000;
        IntStream.range(0, limit).forEach(number -> empty.putTimestamp(key(number), Instant.ofEpochSecond(number)));
        assertThat(IntStream.range(0, limit)
                        .allMatch(number ->
                                empty.timestamp(key(number)).orElseThrow().getEpochSecond() == number))
                .isTrue();

        empty.putTimestamp(key(limit), Instant.EPOCH);

        assertThat(empty.timestamp(key(0))).isEmpty();
        assertThat(empty.timestamp(key(limit))).contains(Instant.EPOCH);
    }

    @Test
    void aTimestampIsExactOrUnknown() {
        for (Instant exact : List.of(
                Instant.EPOCH.plusNanos(Long.MIN_VALUE + Mark.values().length),
                Instant.EPOCH.plusNanos(Long.MAX_VALUE),
                Instant.ofEpochSecond(-1, 1))) {
            cache.putTimestamp(key(0), exact);
            assertThat(cache.timestamp(key(0))).contains(exact);
        }
        for (Mark mark : Mark.values()) {
            cache.putMark(key(0), mark);
            assertThat(cache.mark(key(0))).isEqualTo(mark);
            assertThat(cache.timestamp(key(0))).isEmpty();
        }

        cache.putTimestamp(key(1), Instant.MAX);

        assertThat(cache.timestamp(key(1))).isEmpty();
    }

    @Test
    void objectsWithTheSameVersionHaveDifferentKeys() {
        assertThat(Key.of("here", new StoredObject(new ObjectName("a"), 1, "etag")))
                .isNotEqualTo(Key.of("here", new StoredObject(new ObjectName("b"), 1, "etag")));
    }
}
