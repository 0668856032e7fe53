package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.BackupPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs of a cluster at one location while another hangs for the member n2. The coordinator is n1. */
@Tag("slow")
class ClusterOtherLocationTest {

    private final MemoryStore other = new MemoryStore();
    private UnaryOperator<BackupsBuilder> settings = builder -> builder;
    private TestCluster cluster;
    private TestCluster.Node n1;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        cluster = new TestCluster(directory, builder -> {
            RepositoryFactory.StoreOpener usual = builder.opener.orElseThrow();
            return settings.apply(builder)
                    .opener(location -> location.toString().equals(TwoLocations.UP) ? other : usual.open(location))
                    .retryFor(OutageTracker.MAX_DURATION);
        });
        n1 = cluster.node("n1");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private String backUp(String location) {
        return jobIdOf(n1.post("/backup?wait=0", TwoLocations.body("b1", location, "")));
    }

    private String restore(String location, String table) {
        return jobIdOf(n1.post(
                "/restore",
                TwoLocations.body(
                        "b1", location, ",\"restore_mode\":\"overwrite\",\"table_names\":[\"" + table + "\"]")));
    }

    private void assertOvertakes(Hang hang, Supplier<String> first, Supplier<String> second) {
        String waiting;
        try (hang) {
            cluster.node("n2").store.setHook(hang);
            waiting = first.get();
            hang.awaitRequest();
            String job = second.get();
            await().pollInterval(Duration.ofMillis(100)).until(() -> {
                cluster.clock.advance(Duration.ofSeconds(1));
                return n1.job(job).string("state").equals("completed");
            });
            assertThat(n1.job(waiting).optionalString("finished_at")).isEmpty();
        }
        assertThat(n1.await(waiting, "completed").object("result").string("status"))
                .isEqualTo("completed");
    }

    @ParameterizedTest
    @CsvSource({"CREATE,shard-", "READ,''"})
    void aBackupGoesOn(Operation operation, String prefix) {
        assertOvertakes(Hang.at(operation, prefix), () -> backUp(TwoLocations.DOWN), () -> backUp(TwoLocations.UP));
    }

    @Test
    void aCoordinatorGivesWayIfItsRequestIsPendingBehindThatOfAnother() {
        Hang hang = Hang.at(Operation.CREATE, "shard-");
        assertOvertakes(
                hang,
                () -> {
                    cluster.node("n3").post("/backup?wait=0", TwoLocations.body("b0", TwoLocations.DOWN, ""));
                    hang.awaitRequest();
                    return backUp(TwoLocations.DOWN);
                },
                () -> backUp(TwoLocations.UP));
    }

    @Test
    void aScheduledBackupPassesARestoreThatWaitsForTheBackupOfAnotherMember() throws Exception {
        n1.await(backUp(TwoLocations.UP), "completed");
        TestCluster.Node n3 = cluster.node("n3");
        try (Hang hang = Hang.at(Operation.CREATE, "shard-")) {
            cluster.node("n2").store.setHook(hang);
            String safety = backUp(TwoLocations.DOWN);
            hang.awaitRequest();
            restore(TwoLocations.UP, "lower");
            settings = builder ->
                    builder.policy(BackupPolicy.at(TwoLocations.UP).backupEvery(Duration.ofMinutes(1), Duration.ZERO));
            n3.close();
            n3.start();

            await().pollInterval(Duration.ofMillis(100)).until(() -> {
                cluster.clock.advance(Duration.ofSeconds(1));
                n3.post("/gc?dry_run=true", "{\"location\":\"" + TwoLocations.UP + "\"}"); // Wakes the queue.
                return n3.jobs("backup").stream()
                        .anyMatch(job -> job.string("state").equals("completed"));
            });

            assertThat(n1.job(safety).optionalString("finished_at")).isEmpty();
        }
    }

    @Test
    void aRestoreGoesOn() {
        n1.await(backUp(TwoLocations.DOWN), "completed");
        n1.await(backUp(TwoLocations.UP), "completed");

        assertOvertakes(
                Hang.at(Operation.READ, "shard-"),
                () -> restore(TwoLocations.DOWN, "lower"),
                () -> restore(TwoLocations.UP, "upper"));
    }
}
