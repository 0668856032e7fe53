package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.context.TestRestorePreemption;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that are rejected before anything is changed, and the effect of modes and new names. */
class RestorePlannerTest {

    private static final ObjectName MANIFEST = new ObjectName("b1-cluster-metadata.json");

    @TempDir
    Path directory;

    private final MemoryStore sharedStore = new MemoryStore();
    private Map<TableName, Map<String, String>> backup;
    private RestoreFixture fixture;

    @BeforeEach
    void backUp() throws Exception {
        backup = RestoreFixture.backUp(sharedStore, directory.resolve("source"), ManifestSigner.NONE);
        fixture = new RestoreFixture(sharedStore, directory.resolve("host"));
    }

    @AfterEach
    void whatIsNotAskedForIsNeverTouched() throws Exception {
        assertThat(fixture.contents(RestoreFixture.OTHER)).isEqualTo(fixture.before.get(RestoreFixture.OTHER));
        assertThat(fixture.tables.leftovers()).isEmpty();
    }

    private static RestoreRequest request(RestoreMode mode, Map<String, String> renamed, String... tables) {
        Map<TableName, TableName> names = new HashMap<>();
        renamed.forEach((from, to) -> names.put(new TableName(from), new TableName(to)));
        List<TableName> asked = Stream.of(tables).map(TableName::new).toList();
        return new RestoreRequest(RestoreFixture.ID, TestRepository.MEMORY, asked, mode, names);
    }

    private static RestoreRequest overwrite() {
        return RestoreFixture.request(RestoreMode.OVERWRITE);
    }

    private void assertRefused(RestoreRequest request, Reason reason, String message) throws Exception {
        assertThatThrownBy(() -> fixture.run(FaultInjector.none(), request, new RecordingControl()))
                .isInstanceOfSatisfying(
                        RejectedRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(reason))
                .hasMessage(message);
        assertThat(fixture.tables.contents()).isEqualTo(fixture.before);
        assertThat(fixture.plans.list()).isEmpty();
    }

    private List<String> run(RestoreRequest request) throws Exception {
        return fixture.run(FaultInjector.none(), request, new RecordingControl()).stream()
                .map(table -> table.name() + " " + table.status())
                .toList();
    }

    private void edit(String from, String to) throws Exception {
        String manifest = new String(sharedStore.read(MANIFEST).orElseThrow().readAllBytes(), UTF_8);
        assertThat(manifest).contains(from);
        sharedStore.replace(MANIFEST, manifest.replace(from, to).getBytes(UTF_8));
    }

    @Test
    void anExistingTableRejectsTheWholeRestore() throws Exception {
        assertRefused(
                RestoreFixture.request(RestoreMode.FAIL_IF_EXISTS),
                Reason.CONFLICT,
                "Nothing was restored. Table 'orders' exists already, so it was not restored."
                        + " To leave it as it is, set restore_mode to skip_if_exists."
                        + " To replace it and lose its present data, set restore_mode to overwrite."
                        + " To get the backup's data as well, restore the table under another name, if the application"
                        + " allows further tables. The field rename of the request maps old names to new ones.");
    }

    @Test
    void anExistingTableIsSkipped() throws Exception {
        assertThat(run(RestoreFixture.request(RestoreMode.SKIP_IF_EXISTS)))
                .containsExactly("orders skipped", "users completed");
        assertThat(fixture.contents(RestoreFixture.ORDERS)).isEqualTo(fixture.before.get(RestoreFixture.ORDERS));
        assertThat(fixture.contents(RestoreFixture.USERS)).isEqualTo(backup.get(RestoreFixture.USERS));
    }

    @Test
    void anExistingTableIsReplaced() throws Exception {
        assertThat(run(overwrite())).containsExactly("orders completed", "users completed");
        fixture.assertRestored("overwritten", backup);
    }

    @Test
    void tablesAreListedOnceInTheRequestedOrder() throws Exception {
        assertThat(run(request(RestoreMode.OVERWRITE, Map.of(), "users", "orders", "users")))
                .containsExactly("users completed", "orders completed");
    }

    @Test
    void aTableIsRestoredUnderAnotherName() throws Exception {
        assertThat(run(request(RestoreMode.FAIL_IF_EXISTS, Map.of("orders", "orders/2", "users", "orders.2"))))
                .containsExactly("orders/2 completed", "orders.2 completed");
        assertThat(fixture.contents(new TableName("orders/2"))).isEqualTo(backup.get(RestoreFixture.ORDERS));
        assertThat(fixture.contents(new TableName("orders.2"))).isEqualTo(backup.get(RestoreFixture.USERS));
        assertThat(fixture.contents(RestoreFixture.ORDERS)).isEqualTo(fixture.before.get(RestoreFixture.ORDERS));
    }

    @Test
    void twoTablesCanSwapTheirNames() throws Exception {
        assertThat(run(request(RestoreMode.OVERWRITE, Map.of("orders", "users", "users", "orders"))))
                .containsExactly("users completed", "orders completed");
        assertThat(fixture.contents(RestoreFixture.ORDERS)).isEqualTo(backup.get(RestoreFixture.USERS));
        assertThat(fixture.contents(RestoreFixture.USERS)).isEqualTo(backup.get(RestoreFixture.ORDERS));
    }

    @Test
    void twoTablesCannotGetTheSameName() throws Exception {
        assertRefused(
                request(RestoreMode.OVERWRITE, Map.of("orders", "users")),
                Reason.MALFORMED,
                "rename: two tables to 'users' (expected: a name of its own for each)");
    }

    @Test
    void aNewNameMustNotExistEither() throws Exception {
        assertRefused(
                request(RestoreMode.FAIL_IF_EXISTS, Map.of("users", "other"), "users"),
                Reason.CONFLICT,
                "Nothing was restored. Table 'other' exists already, so it was not restored."
                        + " To leave it as it is, set restore_mode to skip_if_exists."
                        + " To replace it and lose its present data, set restore_mode to overwrite."
                        + " To get the backup's data as well, restore the table under another name, if the application"
                        + " allows further tables. The field rename of the request maps old names to new ones.");
    }

    @Test
    void aTableThatIsNotInTheBackupIsRejected() throws Exception {
        assertRefused(
                request(RestoreMode.OVERWRITE, Map.of(), "users", "other"),
                Reason.MALFORMED,
                "There is no table 'other' that is in the backup. Choose from: orders, users.");
    }

    @Test
    void aMissingBackupIsNotFound() throws Exception {
        RestoreRequest absent = new RestoreRequest(
                new BackupId("b2"), TestRepository.MEMORY, List.of(), RestoreMode.OVERWRITE, Map.of());
        assertRefused(
                absent,
                Reason.NOT_FOUND,
                "There is no backup 'b2' at this location. Check the location, and take the id from its list of backups.");
        edit("\"status\":\"completed\",\"storage\"", "\"status\":\"deleting\",\"storage\"");
        assertRefused(
                overwrite(),
                Reason.NOT_FOUND,
                "Backup 'b1' was deleted; the time and the reason were not recorded. Choose another one from the list of backups.");
    }

    @Test
    void aBackupOfAnotherProductIsRejected() throws Exception {
        edit("\"kv-node\",\"kv_node_version\"", "\"sql-node\",\"sql_node_version\"");
        assertRefused(
                overwrite(),
                Reason.UNUSABLE,
                "Backup 'b1' was made by the product 'sql-node', but this node is 'kv-node'. Choose a backup of this product, or check the location.");
    }

    @Test
    void aBackupOfANewerVersionIsRejected() throws Exception {
        edit("\"min_reader_version\":1", "\"min_reader_version\":4");
        assertRefused(
                overwrite(),
                Reason.UNUSABLE,
                "Backup b1 was made by a later version of Outrigger, in format 4. This version reads formats up to 3."
                        + " Upgrade to the version that has made the backup.");
    }

    @Test
    void aMissingOrTruncatedFileIsReported() throws Exception {
        ObjectName file = new ObjectName("shard-0-users-b1.tar.zst");
        sharedStore.delete(file);
        assertRefused(
                overwrite(), Reason.UNUSABLE, "The file " + file + " of backup b1 is missing. " + DamageText.REMEDY);
        sharedStore.putIfAbsent(file, new byte[3]);
        assertRefused(
                overwrite(), Reason.UNUSABLE, "The file " + file + " of backup b1 is damaged. " + DamageText.REMEDY);
    }

    @Test
    void aFileOfATableThatIsNotRestoredMayBeMissing() throws Exception {
        sharedStore.delete(new ObjectName("shard-0-users-b1.tar.zst"));
        assertThat(run(request(RestoreMode.OVERWRITE, Map.of(), "orders"))).containsExactly("orders completed");
    }

    @Test
    void aRestoreWithoutEnoughSpaceIsRejected() throws Exception {
        long raw = new RestorePlanner(context(fixture.plans), repository(sharedStore), (table, shard) -> true)
                .plan(new RestoreId("x"), overwrite(), DryRunDepth.METADATA)
                .tables()
                .size();
        assertThat(raw).isEqualTo(2);
        fixture.tables.usableBytes(100);
        assertThatThrownBy(() -> run(overwrite()))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessageMatching(
                        "The restore needs [\\d.]+ k?B, but the volume of this node's data has only 100 B free\\. Free [\\d.]+ k?B more .*");
        assertThat(fixture.tables.contents()).isEqualTo(fixture.before);
    }

    @Test
    void sizesThatOverflowAreRejected() throws Exception {
        String manifest = new String(sharedStore.read(MANIFEST).orElseThrow().readAllBytes(), UTF_8);
        sharedStore.replace(
                MANIFEST,
                manifest.replaceAll("\"raw_bytes\":\\d+", "\"raw_bytes\":" + Long.MAX_VALUE)
                        .getBytes(UTF_8));
        assertRefused(
                overwrite(),
                Reason.UNUSABLE,
                "The manifest b1-cluster-metadata.json of backup b1 is damaged (a number is malformed or too large)."
                        + " Put back an intact copy of that file, or use another backup.");
    }

    private RestoreContext context(PlanStore plans) {
        return new RestoreContext(
                "kv-node",
                fixture.tables,
                plans,
                Throttle.NONE,
                Throttle.NONE,
                1,
                (location, backup, file, reason) -> {},
                new TestRestorePreemption(),
                new KnownFiles(),
                SetAsideTables.NONE,
                new Leftovers());
    }

    @Test
    void aTableOfAnotherRestoreIsRejected() throws Exception {
        RestorePlan other = new RestorePlanner(context(fixture.plans), repository(sharedStore), (table, shard) -> true)
                .plan(new RestoreId("other"), overwrite(), DryRunDepth.METADATA);
        fixture.plans.write(other.restore(), PlanStore.ABSENT, other.encode());
        assertThatThrownBy(() -> run(overwrite()))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessage(
                        "Another restore of table 'orders' is still running. Wait for that restore, or cancel its job.");
    }

    @Test
    void anUnreadablePlanCausesNoConflict() throws Exception {
        fixture.plans.write(new RestoreId("rubbish"), PlanStore.ABSENT, "rubbish".getBytes(UTF_8));
        run(overwrite());
        fixture.assertRestored("beside rubbish", backup);
    }

    @Test
    void aTableThatAppearsBetweenCheckAndSwapIsNotReplaced() throws Exception {
        Map<String, String> appeared = Map.of("0/log", "appeared");
        RecordingControl control = new RecordingControl() {
            @Override
            public synchronized void phase(String name, long totalBytes, int totalShards) {
                try {
                    fixture.tables.put("users", appeared);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            }
        };
        RestoreRequest request = request(RestoreMode.FAIL_IF_EXISTS, Map.of(), "users");
        List<TableRestoreOutcome> tables = fixture.run(FaultInjector.none(), request, control);
        assertThat(tables).extracting(TableRestoreOutcome::status).containsExactly("failed");
        assertThat(tables.get(0).error())
                .contains("Table 'users' exists already, so it was not restored."
                        + " To leave it as it is, set restore_mode to skip_if_exists."
                        + " To replace it and lose its present data, set restore_mode to overwrite.");
        assertThat(fixture.contents(RestoreFixture.USERS)).containsEntry("shards/0/log", "appeared");
        fixture.assertSettled("a table appeared");
    }

    @Test
    void aRestoreStopsIfItsBackupWasDeletedOrReplaced() throws Exception {
        for (boolean gone : List.of(true, false)) {
            fixture = new RestoreFixture(sharedStore, directory.resolve("gone-" + gone));
            assertThatThrownBy(() -> fixture.run(FaultInjector.crashAfter(20)))
                    .isInstanceOf(FaultInjector.SimulatedCrash.class);
            byte[] manifest = sharedStore.read(MANIFEST).orElseThrow().readAllBytes();
            if (gone) {
                sharedStore.delete(MANIFEST);
            } else {
                edit("\"token\":\"token\"", "\"token\":\"another\"");
            }
            assertThat(fixture.run(FaultInjector.none()))
                    .allMatch(
                            table -> table.error()
                                    .equals(
                                            Optional.of(
                                                    "Backup b1 has been deleted or replaced since the restore began. Restore another backup.")));
            assertThat(fixture.contents(RestoreFixture.ORDERS)).isEqualTo(fixture.before.get(RestoreFixture.ORDERS));
            fixture.assertSettled("gone");
            sharedStore.replace(MANIFEST, manifest);
        }
    }
}
