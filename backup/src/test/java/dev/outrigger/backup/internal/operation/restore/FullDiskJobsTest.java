package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StoredBackup;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.context.TestRestorePreemption;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.create.AttemptGuards;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.LocalTableWriter;
import dev.outrigger.backup.internal.repository.ObjectStoreFactory;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.testing.Seeds;
import dev.outrigger.testing.TmpfsMount;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on disks of 2 MiB, if this process may mount them: the error is clear, existing data is unchanged, and no files are left. */
@EnabledOnOs(OS.LINUX)
class FullDiskJobsTest {

    private static final BackupId ID = new BackupId("b1");
    private static final StoreCapabilities CAPABILITIES = new StoreCapabilities(true, true);
    private static final String LARGE = incompressible(3_000_000);

    @TempDir
    private Path data;

    @TempDir
    private Path small;

    @Test
    void aBackupThatDoesNotFitIsPartialOrFails() throws Exception {
        TestTables tables = new TestTables(data);
        tables.put("large", Map.of("0/log", LARGE, "1/log", "x"));
        tables.put("little", Map.of("0/log", "fits"));
        try (TmpfsMount disk = TmpfsMount.mount(small, "size=2m")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            Location location = Location.parse("file://" + small.toRealPath());
            AllowedLocations roots = AllowedLocations.of(List.of(location));
            try (ObjectStoreFactory stores = new ObjectStoreFactory(
                            roots, S3Settings.builder().build(), data.resolve("parts"), System::nanoTime);
                    ObjectStore store = stores.open(location)) {
                BackupOutcome outcome =
                        attempt(tables, store, location, List.of()).run();

                assertThat(outcome.status()).isEqualTo("partial");
                assertThat(outcome.tables())
                        .extracting(ManifestTable::status)
                        .containsExactly(TableStatus.FAILED, TableStatus.COMPLETED);
                assertThat(outcome.tables().get(0).error().orElseThrow())
                        .contains("shard-0-large-b1.tar.zst: the disk is full. Enlarge the disk");
                assertThat(new StoredBackup(store, ID).names())
                        .containsExactly(
                                "b1-cluster-metadata.json", "little-b1-metadata.json", "shard-0-little-b1.tar.zst");
                assertThat(store.removeUnfinished("", true)).isZero();
            }
        }
    }

    @Test
    void aBackupWithoutAnyTableThatFitsFails() throws Exception {
        TestTables tables = new TestTables(data);
        tables.put("large", Map.of("0/log", LARGE));
        try (TmpfsMount disk = TmpfsMount.mount(small, "size=2m")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            Location location = Location.parse("file://" + small.toRealPath());
            try (ObjectStoreFactory stores = new ObjectStoreFactory(
                            AllowedLocations.of(List.of(location)),
                            S3Settings.builder().build(),
                            data.resolve("parts"),
                            System::nanoTime);
                    ObjectStore store = stores.open(location)) {
                assertThat(attempt(tables, store, location, List.of()).run().status())
                        .isEqualTo("failed");
                assertThat(new StoredBackup(store, ID).namesWithoutTombstone()).isEmpty();
            }
        }
    }

    @Test
    void aRestoreThatDoesNotFitLeavesTheOldTables() throws Exception {
        MemoryStore store = new MemoryStore();
        TestTables origin = new TestTables(data);
        origin.put("large", Map.of("0/log", LARGE));
        origin.put("little", Map.of("0/log", "new"));
        attempt(origin, store, Location.parse("file:///memory"), List.of()).run();
        try (TmpfsMount disk = TmpfsMount.mount(small, "size=2m")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            TestTables target = new TestTables(small.resolve("data"));
            target.put("large", Map.of("0/log", "old"));
            target.put("little", Map.of("0/log", "old"));
            Map<String, String> before = target.contents(new TableName("large")).orElseThrow();

            // On the same disk: the failure can be recorded only when there is space again.
            List<TableRestoreOutcome> restored;
            try (FilePlanStore plans = FilePlanStore.open(small.resolve("plans"))) {
                restored = restore(target, plans, store);
            }

            assertThat(restored).extracting(TableRestoreOutcome::status).containsExactly("failed", "completed");
            assertThat(restored.get(0).error()).isPresent();
            assertThat(target.contents(new TableName("large"))).contains(before);
            assertThat(target.contents(new TableName("little")).orElseThrow()).containsEntry("shards/0/log", "new");
            assertThat(target.staged()).isEmpty();
            assertThat(target.leftovers()).isEmpty();
        }
    }

    private static List<TableRestoreOutcome> restore(TestTables target, PlanStore plans, MemoryStore store)
            throws Exception {
        RestoreId id = new RestoreId("r-1");
        RestoreContext context = new RestoreContext(
                "kv-node",
                target,
                plans,
                Throttle.NONE,
                Throttle.NONE,
                2,
                (location, backup, file, reason) -> {},
                new TestRestorePreemption(),
                new KnownFiles(),
                SetAsideTables.NONE,
                new Leftovers());
        RestoreRequest request =
                new RestoreRequest(ID, TestRepository.MEMORY, List.of(), RestoreMode.OVERWRITE, Map.of());
        RestorePlan plan = new RestorePlanner(context, repository(store), (table, shard) -> true)
                .plan(id, request, DryRunDepth.METADATA);
        plans.write(id, PlanStore.ABSENT, plan.encode());
        return new SingleNodeRestore(context, id, location -> repository(store)).run(new RecordingControl());
    }

    private static BackupAttempt attempt(
            TestTables tables, ObjectStore store, Location location, List<TableName> wanted) {
        BackupContext context = new BackupContext(
                "node-1",
                new WriterName("node-1"),
                "boot-1",
                new HostProduct("kv-node", "1.2.3"),
                tables,
                Throttle.NONE,
                2,
                Compression.DEFAULT,
                InstantSource.system(),
                ManualTicker.slowTables(),
                Seeds.newRandom(),
                PieceSettings.NONE,
                AdminApi::withoutPrefix,
                new KnownFiles(),
                BackupOwnership.OF_ALL);
        BackupRequest request = new BackupRequest(
                ID,
                location,
                wanted,
                "token",
                Instant.parse("2026-11-01T02:03:04.567Z"),
                Optional.empty(),
                BackupRequest.Requester.OPERATOR);
        return new BackupAttempt(
                context,
                new LocalTableWriter(),
                request,
                repository(store),
                CAPABILITIES,
                "job-1",
                new RecordingControl(),
                AttemptGuards.NONE);
    }

    /** Returns text that zstd cannot compress. */
    private static String incompressible(int length) {
        return new Random(7)
                .ints(length, 0x100, 0x800)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
