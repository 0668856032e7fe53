package dev.outrigger.backup.internal.operation.create;

import static dev.outrigger.backup.TestRepository.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.StoredBackup;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.BackupSource;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Two small tables, and a store in memory to which several processes back them up, one after another. */
final class BackupFixture {

    static final Map<String, String> ORDERS = Map.of("0/log", "first\n", "0/data/a", "1,2,3", "1/log", "");
    static final Map<String, String> USERS = Map.of("0/log", "ann\nbob\n");
    static final Map<TableName, Map<String, String>> ALL =
            Map.of(new TableName("orders"), ORDERS, new TableName("users"), USERS);
    static final Set<String> FILES = new TreeSet<>(Set.of(
            "b1-cluster-metadata.json",
            "orders-b1-metadata.json",
            "shard-0-orders-b1.tar.zst",
            "shard-1-orders-b1.tar.zst",
            "users-b1-metadata.json",
            "shard-0-users-b1.tar.zst"));

    final MemoryStore sharedStore = new MemoryStore();
    final TestTables tables;
    final StoredBackup backup;
    private final BackupId id;

    private int boots;

    BackupFixture(Path directory) throws IOException {
        this(directory, "b1");
    }

    BackupFixture(Path directory, String id) throws IOException {
        this.id = new BackupId(id);
        tables = new TestTables(directory);
        tables.put("orders", ORDERS);
        tables.put("users", USERS);
        backup = new StoredBackup(sharedStore, this.id);
    }

    BackupRequest request(String... wanted) {
        List<TableName> names = Stream.of(wanted).map(TableName::new).toList();
        return new BackupRequest(
                id,
                TestRepository.MEMORY,
                names,
                "token-of-" + id,
                Instant.parse("2026-11-01T02:03:04.567Z"),
                Optional.empty(),
                BackupRequest.Requester.OPERATOR);
    }

    static BackupContext context(BackupSource source, int parallelShards, String boot) {
        return new BackupContext(
                "node-1",
                new WriterName("node-1"),
                boot,
                new HostProduct("kv-node", "1.2.3"),
                source,
                Throttle.NONE,
                parallelShards,
                Compression.DEFAULT,
                InstantSource.system(),
                ManualTicker.slowTables(),
                Seeds.newRandom(),
                PieceSettings.NONE,
                AdminApi::withoutPrefix,
                new KnownFiles(),
                BackupOwnership.OF_ALL);
    }

    /** Creates an attempt of a new process. */
    BackupAttempt newProcess(FaultInjector injector) {
        return newProcess(injector, request(), new RecordingControl());
    }

    BackupAttempt newProcess(FaultInjector injector, BackupRequest order, JobControl control) {
        MemoryStore store = sharedStore.newClient();
        store.setHook(injector);
        tables.setListener(injector);
        return new BackupAttempt(
                context(tables, 1, "boot-" + ++boots),
                new LocalTableWriter(),
                order,
                repository(store),
                new StoreCapabilities(true, true),
                "job-1",
                control,
                AttemptGuards.NONE);
    }

    /** Stops the faults. */
    void clearFaults() {
        tables.setListener(StepListener.NONE);
    }

    /** Checks that the complete backup exists, and nothing else. */
    void assertCompleteWithoutLeftovers(String when) throws Exception {
        clearFaults();
        assertThat(backup.names()).as(when).isEqualTo(FILES);
        assertThat(backup.unfinished()).as(when).isZero();
        assertThat(backup.contents()).as(when).isEqualTo(ALL);
    }

    /** Checks that the location is empty, except for the tombstone that keeps the backup from being committed. */
    void assertEmpty(String when) throws Exception {
        assertThat(backup.namesWithoutTombstone()).as(when).isEmpty();
        assertThat(backup.unfinished()).as(when).isZero();
    }
}
