package dev.outrigger.backup.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoredObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatalogCacheTest {

    private static final String LOCATION = "file:///backups";
    private static final int TABLES = 20;

    private final CatalogCache cache = new CatalogCache();

    private static StoredObject manifest(int number) {
        return new StoredObject(new ObjectName("manifest-" + number), 1, "version-" + number);
    }

    private static List<TableName> tables(String prefix) {
        return IntStream.range(0, TABLES)
                .mapToObj(i -> new TableName(prefix + i))
                .toList();
    }

    private void put(int number, List<TableName> tables) {
        BackupEntry entry =
                BackupEntry.corrupt(new BackupId("b" + number), LOCATION).withTables(tables);
        assertThat(cache.put(LOCATION, manifest(number), entry)).isEqualTo(entry);
    }

    private long cached(int backups) {
        return IntStream.range(0, backups)
                .filter(number -> cache.find(LOCATION, manifest(number)).isPresent())
                .count();
    }

    @Test
    void aYearOfHourlyBackupsIsCachedIfTheTablesStayTheSame() {
        int backups = 365 * 24;
        for (int number = 0; number < backups; number++) {
            put(number, tables("table"));
        }
        assertThat(cached(backups)).isEqualTo(backups);
        for (int number = 0; number < backups; number++) {
            put(number, tables("other"));
        }
        assertThat(cached(backups)).isEqualTo(backups);
    }

    @Test
    void theOldestBackupsAreRemovedIfEachHasOtherTables() {
        int backups = 1_000;
        for (int number = 0; number < backups; number++) {
            put(number, tables("table-" + number + "-"));
        }
        int kept = 10_000 / (TABLES + 1);
        assertThat(cached(backups)).isEqualTo(kept);
        assertThat(cached(backups - kept)).isZero();
    }
}
