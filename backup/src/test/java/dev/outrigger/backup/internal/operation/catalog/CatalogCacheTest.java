package dev.outrigger.backup.internal.operation.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.ObjectVersionMap.Key;
import dev.outrigger.backup.internal.repository.retention.TableSizes;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoredObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatalogCacheTest {

    private static final BackupEntry ENTRY =
            BackupEntry.withoutManifest(new BackupId("b1"), "file:///backups", Optional.empty());

    private final CatalogCache cache = new CatalogCache();

    private static Key key(int number) {
        return new Key((number + 1) * 0x9e3779b97f4a7c15L);
    }

    private void put(int number, String tables) {
        CachedBackup backup = new CachedBackup(ENTRY, tables, TableSizes.NEGLIGIBLE, Optional.of(""), Optional.empty());
        assertThat(cache.put(key(number), backup)).isEqualTo(backup);
    }

    private long cached(int backups) {
        return IntStream.range(0, backups)
                .filter(number -> cache.find(key(number)).isPresent())
                .count();
    }

    @Test
    void aYearOfHourlyBackupsIsCachedIfTheTablesStayTheSame() {
        int backups = 365 * 24;
        for (String tables : List.of("a".repeat(100_000), "b".repeat(100_000))) {
            IntStream.range(0, backups).forEach(number -> put(number, tables));
            assertThat(cached(backups)).isEqualTo(backups);
        }
    }

    @Test
    void theLeastRecentlyUsedBackupIsRemovedFirst() {
        for (int number = 0; number < 20; number++) {
            put(number, number + "x".repeat(1_000_000));
            assertThat(cache.find(key(0))).isPresent();
        }
        assertThat(cached(5)).isEqualTo(1);
        assertThat(cached(20)).isEqualTo(16);
    }

    @Test
    void theNumberOfTimestampsIsLimited() {
        int limit = 200_000;
        IntStream.range(0, limit).forEach(number -> cache.putTimestamp(key(number), Instant.ofEpochSecond(number)));
        assertThat(IntStream.range(0, limit)
                        .allMatch(number ->
                                cache.timestamp(key(number)).orElseThrow().getEpochSecond() == number))
                .isTrue();
        cache.putTimestamp(key(limit), Instant.EPOCH);
        assertThat(cache.timestamp(key(0))).isEmpty();
        assertThat(cache.timestamp(key(limit))).contains(Instant.EPOCH);
    }

    @Test
    void aTimestampIsExactOrUnknown() {
        for (Instant exact : List.of(CatalogCache.CORRUPT, CatalogCache.TOMBSTONE, Instant.ofEpochSecond(-1, 1))) {
            cache.putTimestamp(key(0), exact);
            assertThat(cache.timestamp(key(0))).contains(exact);
        }
        cache.putTimestamp(key(1), Instant.MAX);
        assertThat(cache.timestamp(key(1))).isEmpty();
    }

    @Test
    void objectsWithTheSameVersionHaveDifferentKeys() {
        assertThat(Key.of("here", new StoredObject(new ObjectName("a"), 1, "etag")))
                .isNotEqualTo(Key.of("here", new StoredObject(new ObjectName("b"), 1, "etag")));
    }

    @Test
    void anyNameOfATableSurvivesPacking() {
        List<String> names = List.of("a\n\0b", "x".repeat(96), "\uD83D\uDE00");
        String packed = CachedBackup.pack(names.stream().map(TableName::new).toList());
        assertThat(CachedBackup.unpack(packed)).isEqualTo(names);
    }
}
