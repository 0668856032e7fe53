package dev.outrigger.backup.internal.repository.retention;

import static dev.outrigger.backup.internal.repository.retention.DatedBackups.POLICY;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.deletion.BackupExpiration;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.BackupPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A calendar with real backups: what the job deletes, and what the list says. */
class CalendarExpirationTest {

    @TempDir
    Path directory;

    private TestLocation location;

    @BeforeEach
    void open() throws IOException {
        location = new TestLocation(directory);
    }

    @Test
    void theListNamesWhatTheJobKeepsByEitherClock() throws Exception {
        BackupPolicy policy = POLICY.keepDaily(3);
        backUp("b1", 1, 1);
        backUp("b2", 2, 2);
        backUp("b3", 2, 2, "users");
        backUp("b4", 2, 2, "users", "missing");
        backUp("b5", 3, 3);
        backUp("b6", 3, 4);
        backUp("b7", 4, 4);
        BackupCatalog catalog = catalog(policy, location.store);

        Map<String, String> listed = listed(catalog);

        assertThat(listed)
                .containsExactly(
                        entry("b1", "retention rule default may delete it"),
                        entry("b2", "stays: backup-keep-daily=3 (2026-01-02)"),
                        entry("b3", "stays: backup-keep-daily=3 (2026-01-02)"),
                        entry("b4", "retention rule default may delete it"),
                        entry("b5", "stays: backup-keep-daily=3 (2026-01-03 by the clock of the store)"),
                        entry("b6", "stays: backup-keep-daily=3 (2026-01-03)"),
                        entry("b7", "stays: backup-keep-daily=3 (2026-01-04)"));
        for (Map.Entry<String, String> each : listed.entrySet()) {
            assertThat(catalog.retention(new BackupId(each.getKey()))).contains(each.getValue());
        }
        assertThat(expire(policy, location.store)).containsExactly("b1", "b4");
    }

    @Test
    void aListAsksForTheTimeOfABackupOnceAndOnlyForACalendar() throws Exception {
        backUpOnDays(1, 2, 3);
        List<String> asked = new CopyOnWriteArrayList<>();
        MemoryStore store = beforeEachTime(asked::add);
        listed(catalog(POLICY.keepLast(2), store));
        assertThat(asked).isEmpty();

        BackupCatalog catalog = catalog(POLICY.keepDaily(2), store);
        Map<String, String> first = listed(catalog);
        assertThat(listed(catalog)).isEqualTo(first);
        assertThat(asked).hasSize(3);
    }

    @Test
    void aTimeKeepsItsBackupsBesideThePeriods() throws Exception {
        backUpOnDays(30, 31, 32, 40, 40, 41, 41);
        assertThat(expire(POLICY.backupAt("02:00").keepFor(Duration.ofDays(2)).keepMonthly(2), location.store))
                .containsExactly("b1", "b3");
    }

    @Test
    void theTombstoneOfAnotherProcessFillsNoPlace() throws Exception {
        BackupPolicy policy = POLICY.keepDaily(2);
        backUp("b1", 1, 1);
        backUp("b2", 1, 1);
        backUp("b3", 1, 2);
        backUp("b4", 1, 2);
        location.store.setClock(() -> day(3));

        expire(policy, beforeEachTime(name -> {
            if (name.equals(TestLocation.manifestName("b3"))) {
                expire(policy, location.store);
            }
        }));

        assertThat(location.listedIds()).containsExactlyInAnyOrder("b1", "b2", "b4");
    }

    @Test
    void nothingIsDeletedIfTheStoreDoesNotTellATime() throws Exception {
        backUpOnDays(1, 2, 3);
        MemoryStore store = beforeEachTime(name -> {
            if (name.equals(TestLocation.manifestName("b2"))) {
                throw MemoryStore.refusal("permission denied");
            }
        });
        assertThatThrownBy(() -> expire(POLICY.keepDaily(1), store)).isInstanceOf(StoreException.class);
        assertThat(location.listedIds()).hasSize(3);
    }

    @Test
    void theBackupOfAMonthOutlastsTheOthersOfItsSeries() throws Exception {
        location.pieces = new PieceSettings((at, rule) -> 4, 2_048, directory.resolve("spool"));
        for (int day = 29; day <= 38; day++) {
            location.tables.put("users", Map.of("0/data", "a line of a growing log. ".repeat(day * 10)));
            backUp("b" + day, day, day);
            expire(POLICY.keepMonthly(2), location.store);
            location.cleanUp();
        }
        assertThat(location.listedIds()).containsExactly("b38", "b31");
        assertThat(location.verify("b31").isFine()).isTrue();
        assertThat(location.catalog().list(2, Optional.empty()).backups())
                .extracting(BackupEntry::series)
                .doesNotHaveDuplicates();
    }

    private static Instant day(int ofYear) {
        return TestLocation.START.plus(Duration.ofDays(ofYear - 1L));
    }

    private void backUpOnDays(int... days) throws Exception {
        for (int i = 0; i < days.length; i++) {
            backUp("b" + (i + 1), days[i], days[i]);
        }
    }

    private void backUp(String id, int requested, int stored, String... tables) throws Exception {
        location.requestedAt = Optional.of(day(requested));
        location.store.setClock(() -> day(stored));
        location.backup(id, tables);
    }

    private List<String> expire(BackupPolicy policy, MemoryStore store) throws IOException {
        return new BackupExpiration(location.context(), location.repository(store), new RecordingControl())
                .run(RetentionRule.of(policy)).stream().map(BackupId::value).toList();
    }

    private BackupCatalog catalog(BackupPolicy policy, MemoryStore store) {
        return new BackupCatalog(location.context(), RetentionRule.of(policy), location.repository(store));
    }

    private static Map<String, String> listed(BackupCatalog catalog) throws Exception {
        Map<String, String> texts = new TreeMap<>();
        catalog.list(100, Optional.empty())
                .backups()
                .forEach(backup ->
                        texts.put(backup.id().value(), backup.retention().orElseThrow()));
        return texts;
    }

    private interface Listener {
        void accept(String name) throws IOException;
    }

    /** Returns a store that tells a listener before it looks up the time of an object. */
    private MemoryStore beforeEachTime(Listener listener) {
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.STAT) {
                    listener.accept(name);
                }
            }
        });
        return store;
    }
}
