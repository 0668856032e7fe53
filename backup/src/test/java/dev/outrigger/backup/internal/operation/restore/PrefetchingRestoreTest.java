package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static dev.outrigger.backup.internal.operation.restore.RestoreFixture.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.context.TestRestorePreemption;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.IoAction;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.repository.ParallelRequests;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tables of a restore share its manifest, and the first one fetches the small files of the next. */
class PrefetchingRestoreTest {

    private static final ObjectName MANIFEST = new BackupNames(RestoreFixture.ID).manifest();
    private static final ObjectName LAST_SHARD = new ObjectName("shard-0-users-b1.tar.zst");

    @TempDir
    Path directory;

    private final MemoryStore store = new MemoryStore();
    private final List<ObjectName> reported = new CopyOnWriteArrayList<>();
    private Map<TableName, Map<String, String>> backup;
    private RestoreFixture fixture;
    private SingleNodeRestore job;

    @BeforeEach
    void plan() throws Exception {
        backup = RestoreFixture.backUp(store, directory.resolve("source"), ManifestSigner.NONE);
        store.allowParallelRequests(4);
        fixture = new RestoreFixture(store, directory.resolve("target"));
        RestoreContext context = new RestoreContext(
                "kv-node",
                fixture.tables,
                fixture.plans,
                Throttle.NONE,
                Throttle.NONE,
                1,
                (location, id, file, reason) -> reported.add(file.name()),
                new TestRestorePreemption(),
                new KnownFiles(),
                SetAsideTables.NONE,
                new Leftovers());
        new RestorePlans(fixture.plans)
                .create(new RestorePlanner(context, repository(store), (table, shard) -> true)
                        .plan(RESTORE, RestoreFixture.request(RestoreMode.OVERWRITE), DryRunDepth.METADATA));
        job = new SingleNodeRestore(context, RESTORE, location -> repository(store));
    }

    @Test
    void eachFileIsReadOnceAndTheHostStillGetsOneTableAtATime() throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        beforeEachRequest(requests::add);

        job.run(beforeLastTable(() -> {
            assertThat(requests).contains(LAST_SHARD.value());
            assertThat(fixture.contents(RestoreFixture.ORDERS)).isEqualTo(backup.get(RestoreFixture.ORDERS));
            assertThat(fixture.tables.staged()).isEmpty();
        }));

        assertThat(requests).hasSize(6).doesNotHaveDuplicates();
        fixture.assertRestored("at the end", backup);
    }

    @Test
    void aCorruptFileCostsOnlyItsTable() throws IOException {
        store.replace(
                LAST_SHARD, new byte[(int) store.stat(LAST_SHARD).orElseThrow().bytes()]);

        assertThat(job.run(JobControl.NONE))
                .extracting(TableRestoreOutcome::isLive)
                .containsExactly(true, false);
        assertThat(reported).containsExactly(LAST_SHARD);
    }

    @Test
    void aBackupThatIsDeletedBetweenTwoTablesIsNotDamaged() throws IOException {
        store.allowParallelRequests(1);

        List<TableRestoreOutcome> tables = job.run(beforeLastTable(() -> {
            store.delete(MANIFEST);
            store.delete(LAST_SHARD);
        }));

        assertThat(tables.get(1).error().orElseThrow()).contains("has been deleted or replaced");
        assertThat(reported).isEmpty();
    }

    @Test
    void anEmptyMountPointAfterAFailedBatchIsAnOutage() throws IOException {
        MemoryStore disk = store.newClient();
        byte[] manifest = disk.read(MANIFEST, 1 << 20).orElseThrow();
        byte[] shard = disk.read(LAST_SHARD, 1 << 20).orElseThrow();
        AtomicBoolean hasFailed = new AtomicBoolean();
        beforeEachRequest(name -> {
            if (name.equals(LAST_SHARD.value()) && !hasFailed.getAndSet(true)) {
                disk.delete(MANIFEST);
                disk.delete(LAST_SHARD);
                throw new StoreException(StoreException.Kind.WAIT, "disk error");
            }
        });
        Retries retries = new OutageTracker(ManualTicker.slowTables(), Duration.ofDays(1)).retries(new JobControl() {
            @Override
            public void waiting(String reason) {
                disk.putBack(MANIFEST, "v1", manifest);
                disk.putBack(LAST_SHARD, "v1", shard);
            }
        });

        job.run(new JobControl() {
            @Override
            public Retries retries() {
                return retries;
            }
        });

        fixture.assertRestored("after the outage", backup);
        assertThat(reported).isEmpty();
    }

    private void beforeEachRequest(ParallelRequests.Action<String> action) {
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                action.run(name);
            }
        });
    }

    private static JobControl beforeLastTable(IoAction step) {
        return new JobControl() {
            @Override
            public void phase(String name, long bytes, int shards) {
                try {
                    if (name.equals("table users")) {
                        step.run();
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }
}
