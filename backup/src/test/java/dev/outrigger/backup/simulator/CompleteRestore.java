package dev.outrigger.backup.simulator;

import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.context.TestRestorePreemption;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.operation.restore.DryRunDepth;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.RestoreRequest;
import dev.outrigger.backup.internal.operation.restore.SingleNodeRestore;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Restores tables of a backup to a directory, from the plan to the end, without faults. Stateless. */
final class CompleteRestore {

    private static final RestoreId ID = new RestoreId("0".repeat(32));

    private CompleteRestore() {}

    /**
     * Checks that the restored tables are those that were backed up.
     *
     * @param tables that are undamaged in the backup
     * @param source knows what each shard had when it was committed
     */
    static void check(Manifest backup, List<TableName> tables, ContentChecks source, BackupRepository repository)
            throws IOException {
        Path directory = TestFiles.directoryInMemory("simulator");
        try {
            restore(backup, tables, source, repository, new TestTables(directory));
        } catch (Exception e) {
            throw new Violation("a backup cannot be restored", backup.id() + ": " + e);
        } finally {
            TestFiles.remove(directory);
        }
    }

    private static void restore(
            Manifest backup,
            List<TableName> tables,
            ContentChecks source,
            BackupRepository repository,
            TestTables target)
            throws Exception {
        MemoryPlanStore plans = new MemoryPlanStore();
        RestoreContext context = new RestoreContext(
                backup.product().name(),
                target,
                plans,
                Throttle.NONE,
                Throttle.NONE,
                1,
                (location, id, file, reason) -> {
                    throw new Violation("a restore finds a damaged file", file + ": " + reason);
                },
                new TestRestorePreemption(),
                new KnownFiles(),
                SetAsideTables.NONE,
                new Leftovers());
        RestoreRequest request = new RestoreRequest(
                backup.id(), Location.parse(backup.location()), tables, RestoreMode.FAIL_IF_EXISTS, Map.of());
        new RestorePlans(plans)
                .create(new RestorePlanner(context, repository, (table, shard) -> true)
                        .plan(ID, request, DryRunDepth.METADATA));
        new SingleNodeRestore(context, ID, location -> repository).run(JobControl.NONE);
        for (TableName table : tables) {
            requireContents(backup, table, source, target);
        }
    }

    private static void requireContents(Manifest backup, TableName table, ContentChecks source, TestTables restored)
            throws Exception {
        Map<String, String> expected = new TreeMap<>();
        for (ManifestShard shard : backup.table(table).orElseThrow().shards()) {
            source.of(shard).forEach((path, text) -> expected.put("shards/" + shard.id() + "/" + path, text));
        }
        Map<String, String> found = new TreeMap<>(restored.contents(table).orElse(Map.of()));
        found.keySet().removeIf(path -> !path.startsWith("shards/"));
        if (!found.equals(expected)) {
            throw new Violation("a restored table is wrong", table + " of " + backup.id() + ": " + found.keySet());
        }
    }
}
