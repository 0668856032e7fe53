package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.FaultInjector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each step of a backup fails in turn, with and without its effect. */
@Tag("integration")
class FailingStoreBackupTest {

    private static final List<String> HOSTS = List.of("list tables", "snapshot", "list files", "close snapshot");

    @TempDir
    Path directory;

    private BackupFixture newFixture() throws IOException {
        return new BackupFixture(Files.createTempDirectory(directory, "fixture"));
    }

    private List<String> steps() throws Exception {
        FaultInjector injector = FaultInjector.none();
        newFixture().newProcess(injector).run();
        return injector.startedSteps();
    }

    private static Optional<BackupOutcome> attempt(BackupFixture fixture, FaultInjector injector)
            throws BackupConflictException {
        try {
            return Optional.of(fixture.newProcess(injector).run());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void everyStoreStep(IntFunction<FaultInjector> injectors) throws Exception {
        List<String> steps = steps();
        for (int at = 1; at <= steps.size(); at++) {
            if (!HOSTS.contains(steps.get(at - 1))) {
                BackupFixture fixture = newFixture();
                String when = injectors.apply(at) + ": " + steps.get(at - 1);
                BackupOutcome outcome = attempt(fixture, injectors.apply(at))
                        .or(() -> Optional.ofNullable(again(fixture)))
                        .orElseThrow();
                assertThat(outcome.status()).as(when).isEqualTo("completed");
                fixture.assertCompleteWithoutLeftovers(when);
                assertThat(fixture.tables.leftovers()).as(when).isEmpty();
            }
        }
    }

    private static BackupOutcome again(BackupFixture fixture) {
        try {
            return fixture.newProcess(FaultInjector.none()).run();
        } catch (IOException | BackupConflictException e) {
            throw new AssertionError("the second attempt failed", e);
        }
    }

    @Test
    void aStoreThatFailsOnceFailsNoTable() throws Exception {
        everyStoreStep(FaultInjector::failAt);
    }

    @Test
    void aLostResponseFailsNoTable() throws Exception {
        everyStoreStep(FaultInjector::failAfter);
    }

    @Test
    void aCommitWithALostResponseIsACommit() throws Exception {
        List<String> steps = steps();
        int commit = steps.indexOf("PUT_IF_ABSENT b1-cluster-metadata.json") + 1;
        BackupFixture fixture = newFixture();
        assertThat(attempt(fixture, FaultInjector.failAfter(commit))).isPresent();
        fixture.assertCompleteWithoutLeftovers("at once");
    }

    @Test
    void aHostThatFailsOnceFailsOneTable() throws Exception {
        List<String> steps = steps();
        for (String step : List.of("snapshot", "list files")) {
            for (IntFunction<FaultInjector> injectors :
                    List.<IntFunction<FaultInjector>>of(FaultInjector::failAt, FaultInjector::failAfter)) {
                BackupFixture fixture = newFixture();
                FaultInjector injector = injectors.apply(steps.lastIndexOf(step) + 1);
                BackupOutcome outcome = fixture.newProcess(injector).run();
                assertThat(outcome.status()).as("%s %s", step, injector).isEqualTo("partial");
                assertThat(fixture.backup.names())
                        .containsExactlyInAnyOrder(
                                "b1-cluster-metadata.json",
                                "orders-b1-metadata.json",
                                "shard-0-orders-b1.tar.zst",
                                "shard-1-orders-b1.tar.zst");
            }
        }
    }

    @Test
    void aHostThatCannotCloseASnapshotFailsNothing() throws Exception {
        int close = steps().indexOf("close snapshot") + 1;
        BackupFixture fixture = newFixture();
        assertThat(fixture.newProcess(FaultInjector.failAt(close)).run().status())
                .isEqualTo("completed");
        fixture.assertCompleteWithoutLeftovers("a snapshot is left open");
    }

    @Test
    void aHostThatCannotListItsTablesIsCalledAgain() throws Exception {
        int list = steps().indexOf("list tables") + 1;
        for (FaultInjector injector : List.of(FaultInjector.failAt(list), FaultInjector.failAfter(list))) {
            BackupFixture fixture = newFixture();
            assertThat(attempt(fixture, injector)).isEmpty();
            again(fixture);
            fixture.assertCompleteWithoutLeftovers(injector.toString());
        }
    }
}
