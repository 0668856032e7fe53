package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.context.TestRestorePreemption;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.create.AttemptGuards;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.LocalTableWriter;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A backup of two tables, and a host on which several processes restore it. */
public final class RestoreFixture {

    static final BackupId ID = new BackupId("b1");
    public static final RestoreId RESTORE = new RestoreId("r-1");
    public static final TableName ORDERS = new TableName("orders");
    public static final TableName USERS = new TableName("users");
    static final TableName OTHER = new TableName("other");

    final MemoryStore sharedStore;
    final MemoryPlanStore plans = new MemoryPlanStore();
    final TestTables tables;
    final Map<TableName, Map<String, String>> before;

    /** Creates a host with a different table {@code orders}, and a table that is not in the backup. */
    RestoreFixture(MemoryStore place, Path directory) throws IOException {
        this.sharedStore = place;
        tables = new TestTables(directory);
        tables.put("orders", Map.of("0/log", "old", "2/log", "old"));
        tables.put("other", Map.of("0/log", "other"));
        before = tables.contents();
    }

    /** Makes the backup, and returns its content. */
    public static Map<TableName, Map<String, String>> backUp(MemoryStore place, Path directory, ManifestSigner signer)
            throws Exception {
        return backUp(place, directory, signer, PieceSettings.NONE);
    }

    /** Makes the backup for a rule if the settings are not those of full backups. */
    public static Map<TableName, Map<String, String>> backUp(
            MemoryStore place, Path directory, ManifestSigner signer, PieceSettings pieces) throws Exception {
        TestTables tables = new TestTables(directory);
        tables.put(
                ORDERS,
                new TableDescription("all of them", "{\"a\": [1, 2.50]}", "null", "[ ]"),
                Map.of("0/log", "first\n", "0/data/a", "1,2,3", "1/log", ""));
        tables.put("users", Map.of("0/log", "ann\nbob\n"));
        BackupContext context = new BackupContext(
                "node-1",
                new WriterName("node-1"),
                "boot-1",
                new HostProduct("kv-node", "1.2.3"),
                tables,
                Throttle.NONE,
                1,
                Compression.DEFAULT,
                InstantSource.system(),
                ManualTicker.slowTables(),
                Seeds.newRandom(),
                pieces,
                AdminApi::withoutPrefix,
                new KnownFiles(),
                BackupOwnership.OF_ALL);
        BackupRequest request = new BackupRequest(
                ID,
                TestRepository.MEMORY,
                List.of(),
                "token",
                Instant.parse("2026-11-01T02:03:04.567Z"),
                pieces.equals(PieceSettings.NONE) ? Optional.empty() : Optional.of(new RuleName("default")),
                BackupRequest.Requester.OPERATOR);
        StoreCapabilities capabilities = new StoreCapabilities(true, true);
        new BackupAttempt(
                        context,
                        new LocalTableWriter(),
                        request,
                        repository(place, signer),
                        capabilities,
                        "job-1",
                        new RecordingControl(),
                        AttemptGuards.NONE)
                .run();
        return tables.contents();
    }

    /** Makes a backup with further small tables, so that it has the given number, and returns its content. */
    public static Map<TableName, Map<String, String>> backUpMany(MemoryStore place, Path directory, int count)
            throws Exception {
        TestTables tables = new TestTables(directory);
        for (int i = 2; i < count; i++) {
            tables.put("small" + i, Map.of("0/log", "row " + i));
        }
        return backUp(place, directory, ManifestSigner.NONE);
    }

    public static RestoreContext context(RestoreTarget target, PlanStore plans, int parallelShards) {
        return new RestoreContext(
                "kv-node",
                target,
                plans,
                Throttle.NONE,
                Throttle.NONE,
                parallelShards,
                (location, backup, file, reason) -> {},
                new TestRestorePreemption(),
                new KnownFiles(),
                SetAsideTables.NONE,
                new Leftovers());
    }

    /** Returns the context of a node that has no plans. */
    public static RestoreContext context(RestoreTarget target) {
        return context(target, new MemoryPlanStore(), 1);
    }

    public static RestoreRequest request(RestoreMode mode) {
        return new RestoreRequest(ID, TestRepository.MEMORY, List.of(), mode, Map.of());
    }

    /** Runs one process. It continues an existing plan, or creates one. */
    List<TableRestoreOutcome> run(FaultInjector faults) throws Exception {
        return run(faults, request(RestoreMode.OVERWRITE), new RecordingControl());
    }

    List<TableRestoreOutcome> run(FaultInjector faults, RestoreRequest request, JobControl control) throws Exception {
        MemoryStore store = sharedStore.newClient();
        store.setHook(faults);
        tables.setListener(faults);
        plans.setListener(faults);
        RestoreContext site = context(tables, plans, 1);
        if (plans.read(RESTORE).isEmpty()) {
            RestorePlan plan = new RestorePlanner(site, repository(store), (table, shard) -> true)
                    .plan(RESTORE, request, DryRunDepth.METADATA);
            plans.write(RESTORE, PlanStore.ABSENT, plan.encode());
        }
        return new SingleNodeRestore(site, RESTORE, location -> repository(store)).run(control);
    }

    /** Ends the restore without another attempt. */
    List<TableRestoreOutcome> abort() throws IOException {
        clearFaults();
        RestoreContext site = context(tables, plans, 1);
        return new SingleNodeRestore(site, RESTORE, location -> repository(sharedStore.newClient())).abort("canceled");
    }

    RestorePlan plan() throws IOException {
        return RestorePlan.decode(plans.read(RESTORE).orElseThrow().content());
    }

    PlannedTable plannedTable(TableName target) throws IOException {
        return plan().table(target).orElseThrow();
    }

    /** Removes all injected faults. */
    void clearFaults() {
        tables.setListener(StepListener.NONE);
        plans.setListener(StepListener.NONE);
    }

    /** Returns the files of a table, without those that only a restore writes. */
    Map<String, String> contents(TableName table) throws IOException {
        Map<String, String> contents = new TreeMap<>(tables.contents(table).orElse(Map.of()));
        contents.keySet().removeIf(file -> file.startsWith("about/shard-"));
        return contents;
    }

    /** Checks that each table is either as before or as in the backup. */
    void assertOldOrNew(String when, Map<TableName, Map<String, String>> backup) throws IOException {
        clearFaults();
        for (TableName table : List.of(ORDERS, USERS)) {
            assertThat(contents(table))
                    .as("%s: %s", when, table)
                    .isIn(backup.get(table), before.getOrDefault(table, Map.of()));
        }
        assertThat(contents(OTHER)).as(when).isEqualTo(before.get(OTHER));
    }

    /** Checks that everything is restored, and that no other files are left. */
    void assertRestored(String when, Map<TableName, Map<String, String>> backup) throws IOException {
        clearFaults();
        assertThat(contents(ORDERS)).as(when).isEqualTo(backup.get(ORDERS));
        assertThat(contents(USERS)).as(when).isEqualTo(backup.get(USERS));
        assertOldOrNew(when, backup);
        assertSettled(when);
    }

    /** Checks that nothing is staged, and that all tables of the plan are settled. */
    void assertSettled(String when) throws IOException {
        clearFaults();
        assertThat(tables.leftovers()).as(when).isEmpty();
        assertThat(tables.staged()).as(when).isEmpty();
        assertThat(plan().tables()).as(when).allMatch(table -> table.state().isSettled());
    }
}
