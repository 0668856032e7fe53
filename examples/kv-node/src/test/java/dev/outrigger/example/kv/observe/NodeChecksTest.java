package dev.outrigger.example.kv.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.store.DataDirectory;
import dev.outrigger.example.kv.store.Store;
import dev.outrigger.example.kv.work.WorkerPool;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeChecksTest {

    @TempDir
    Path directory;

    private DataDirectory data;
    private Store store;
    private WorkerPool workers;
    private StoreChecks checks;

    @BeforeEach
    void open() {
        data = DataDirectory.open(directory.resolve("data"));
        store = new Store(data);
        workers = new WorkerPool(2, 4);
        workers.start();
        checks = new StoreChecks(store);
    }

    @AfterEach
    void close() {
        workers.close();
        store.close();
        data.close();
    }

    @Test
    void anOpenStoreIsHealthy() throws Exception {
        store.open((done, total, phase) -> {});

        assertThat(new WorkerPoolCheck(workers).check().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(new DiskCheck(data, "restore").check().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(checks.rocksdb().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(checks.compaction().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(new DiskCheck(data, "restore").check().details())
                .containsKeys("path", "usable_bytes", "total_bytes");
    }

    @Test
    void aStoreThatIsBeingOpenedOrIsClosedIsDegraded() {
        assertThat(checks.rocksdb()).isEqualTo(HealthResult.degraded("the store is being opened"));
        assertThat(checks.compaction().status()).isEqualTo(HealthStatus.DEGRADED);
        store.open((done, total, phase) -> {});
        store.close();

        assertThat(checks.rocksdb()).isEqualTo(HealthResult.degraded("the node is stopping, and has closed its store"));
        assertThat(checks.compaction().status()).isEqualTo(HealthStatus.DEGRADED);
    }

    @Test
    void aDeadWorkerIsToldByNumber() {
        workers.offer(heartbeat -> {
            throw new AssertionError("thrown on purpose");
        });
        await().dontCatchUncaughtExceptions().until(() -> workers.status().hasDeadWorkers());

        assertThat(new WorkerPoolCheck(workers).check().status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(new WorkerPoolCheck(workers).check().message()).contains("Only 1 of 2 workers are alive.");
    }

    @Test
    void aDirectoryThatCannotBeWrittenIsUnhealthy() throws Exception {
        Files.createDirectories(directory.resolve("data/probe/full")); // a directory instead of the file to write

        assertThat(new DiskCheck(data, "restore").check().status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(new DiskCheck(data, "restore").check().message().orElseThrow())
                .startsWith("The data directory cannot be written: the system reports")
                .contains("probe");
    }

    @Test
    void aDirectoryThatIsGoneIsNamedWithWhatToDo() throws Exception {
        Files.move(data.path(), directory.resolve("elsewhere"));

        HealthResult result = new DiskCheck(data, "restore").check();

        assertThat(result.status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(result.message()).hasValue("The data directory is gone, and all tables with it.");
        assertThat(result.action()).hasValue("restore");
    }
}
