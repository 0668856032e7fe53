package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.internal.store.StoreFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the store does not remove fails no backup. */
class RefusedRemovalFailedBackupTest {

    private static final String LOCK = "b1-cluster-inprogress.json";

    private final StoreException refusal = MemoryStore.refusal("Access is denied.");
    private final StoreException outage = new StoreException(StoreException.Kind.WAIT, "No answer.");

    @TempDir
    Path directory;

    private BackupFixture fixture;
    private int boots;

    @BeforeEach
    void createTables() throws IOException {
        fixture = new BackupFixture(directory);
    }

    private BackupOutcome backUp(Operation failing, StoreException failure) throws Exception {
        return backUp((operation, name) -> Optional.of(failure).filter(any -> operation == failing));
    }

    private BackupOutcome backUp(BiFunction<Operation, String, Optional<StoreException>> faults) throws Exception {
        MemoryStore store = fixture.sharedStore.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                Optional<StoreException> fault = faults.apply(operation, name);
                if (fault.isPresent()) {
                    throw fault.get();
                }
            }
        });
        return new BackupAttempt(
                        BackupFixture.context(fixture.tables, 1, "faulty-" + ++boots),
                        new LocalTableWriter(),
                        fixture.request(),
                        TestRepository.repository(store),
                        new StoreCapabilities(true, true),
                        "job-1",
                        new RecordingControl(),
                        AttemptGuards.NONE)
                .run();
    }

    private void assertWarns(BackupOutcome outcome, String status, String cause) throws Exception {
        assertThat(outcome.status()).isEqualTo(status);
        assertThat(outcome.warnings())
                .singleElement()
                .satisfies(warning -> assertThat(warning.text()).contains(LOCK, cause, "cleanup"));
        assertThat(fixture.backup.names()).contains(LOCK);
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "REMOVE_UNFINISHED"})
    void aCommittedBackupCompletesWithAWarning(Operation refused) throws Exception {
        assertWarns(backUp(refused, refusal), "completed", "Access is denied.");
        assertThat(fixture.backup.contents()).isEqualTo(BackupFixture.ALL);
    }

    @Test
    void aFaultOfOneFileCountsAsARefusal() throws Exception {
        StoreException fault = new StoreFaultException(new Diagnosis("A sector is bad.", ""), "", null);

        assertWarns(backUp(Operation.DELETE, fault), "completed", "A sector is bad.");
    }

    @Test
    void anOutageLeavesTheRemovalToTheNextAttempt() throws Exception {
        assertThatThrownBy(() -> backUp(Operation.DELETE, outage)).isSameAs(outage);

        assertThat(fixture.newProcess(FaultInjector.none()).run().warnings()).isEmpty();
        fixture.assertCompleteWithoutLeftovers("after the outage");
    }

    @Test
    void temporaryFilesOfAnEarlierAttemptDoNotStopTheNext() throws Exception {
        assertThatThrownBy(() -> backUp(Operation.COMMIT, outage)).isSameAs(outage);

        assertWarns(backUp(Operation.REMOVE_UNFINISHED, refusal), "completed", "Access is denied.");
    }

    @Test
    void theFilesOfAFailedTableDoNotStopTheOtherTables() throws Exception {
        StoreException full = new StoreFullException("There is no space.", TestRepository.MEMORY, new IOException());

        BackupOutcome outcome = backUp((operation, name) -> operation == Operation.DELETE
                ? Optional.of(refusal)
                : Optional.of(full).filter(any -> operation == Operation.COMMIT && name.startsWith("shard-1-orders")));

        assertWarns(outcome, "partial", "Access is denied.");
    }
}
