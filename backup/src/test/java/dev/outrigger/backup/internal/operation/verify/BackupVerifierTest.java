package dev.outrigger.backup.internal.operation.verify;

import static dev.outrigger.backup.TestLocation.START;
import static dev.outrigger.backup.TestLocation.manifestName;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.catalog.EntryStatus;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationRecords;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Results of verifications, which all nodes at a location share. Each client of the store stands for a process. */
class BackupVerifierTest {

    private static final BackupId B1 = new BackupId("b1");
    private static final ObjectName ARCHIVE = new ObjectName("shard-0-users-b1.tar.zst");

    @TempDir
    Path directory;

    private TestLocation location;
    private byte[] archive;

    @BeforeEach
    void makeABackup() throws Exception {
        location = new TestLocation(directory);
        location.backup("b1");
        archive = location.content(ARCHIVE.value());
    }

    private BackupVerifier.Verified verify(MemoryStore store) {
        try {
            return new BackupVerifier(location.context(), location.repository(store), new RecordingControl())
                    .verify(B1);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private BackupEntry listed() throws Exception {
        return location.catalog().list(1_000, Optional.empty()).backups().get(0);
    }

    private List<String> results() throws IOException {
        return location.names().stream()
                .filter(name -> VerificationRecordName.of(new ObjectName(name)).isPresent())
                .toList();
    }

    /** Runs an action once in the middle of a verification, as if the process had been paused there. */
    private MemoryStore pausedAt(Operation paused, String prefix, Runnable meanwhile) {
        AtomicBoolean done = new AtomicBoolean();
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == paused && name.startsWith(prefix) && done.compareAndSet(false, true)) {
                    meanwhile.run();
                }
            }
        });
        return store;
    }

    private MemoryStore failing(Operation operation, IOException failure) {
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation next, String name) throws IOException {
                if (next == operation) {
                    throw failure;
                }
            }
        });
        return store;
    }

    private void damage() {
        write(new byte[3]);
    }

    private void repair() {
        write(archive);
    }

    private void write(byte[] content) {
        try {
            location.write(ARCHIVE.value(), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theLastResultIsStoredWithTimeAndNode() throws Exception {
        assertThat(listed().verifiedAt()).isEmpty();
        for (int i = 0; i < 3; i++) {
            assertThat(verify(location.store))
                    .matches(BackupVerifier.Verified::stored)
                    .matches(result -> !result.newDamage());
        }
        assertThat(results()).hasSize(1);
        assertThat(listed().verifiedAt()).contains(START);
        assertThat(new VerificationRecords(location.store).last(B1))
                .contains(new VerificationRecord(START, TestLocation.NODE, location.verify("b1")));
    }

    @Test
    void damageIsNewOnceAndStaysUntilAVerificationFindsNone() throws Exception {
        damage();
        assertThat(verify(location.store.newClient()).newDamage()).isTrue();
        assertThat(listed().status()).isEqualTo(EntryStatus.DAMAGED);
        assertThat(verify(location.store.newClient()).newDamage()).isFalse();
        assertThat(results()).hasSize(1);
        assertThat(new VerificationRecords(location.store)
                        .last(B1)
                        .orElseThrow()
                        .result())
                .isEqualTo(location.verify("b1"));

        repair();
        verify(location.store);
        assertThat(listed().status()).isEqualTo(EntryStatus.COMPLETED);
    }

    @Test
    void aPausedProcessDoesNotHideDamageThatAnotherFoundMeanwhile() throws Exception {
        MemoryStore paused = pausedAt(Operation.REPLACE, "b1-cluster-verified-", () -> {
            damage();
            verify(location.store.newClient());
        });
        assertThat(verify(paused).result().isFine()).isTrue();
        assertThat(listed().status()).isEqualTo(EntryStatus.DAMAGED);
    }

    @Test
    void aPausedProcessRemovesOnlyTheResultsThatItListedBefore() throws Exception {
        damage();
        verify(location.store);
        repair();
        MemoryStore paused = pausedAt(Operation.DELETE, "b1-cluster-damaged-", () -> {
            damage();
            verify(location.store.newClient());
        });
        assertThat(verify(paused).result().isFine()).isTrue();
        assertThat(listed().status()).isEqualTo(EntryStatus.DAMAGED);
    }

    @Test
    void aProcessThatDiesBeforeItRemovesTheOldDamageLeavesTheBackupDamaged() throws Exception {
        damage();
        verify(location.store);
        repair();
        assertThat(verify(failing(Operation.DELETE, new IOException("no answer")))
                        .stored())
                .isFalse();
        assertThat(listed().status()).isEqualTo(EntryStatus.DAMAGED);
        verify(location.store);
        assertThat(listed().status()).isEqualTo(EntryStatus.COMPLETED);
        assertThat(results()).hasSize(1);
    }

    @Test
    void aLocationThatCannotBeWrittenDoesNotPreventTheVerification() throws Exception {
        damage();
        BackupVerifier.Verified verified = verify(failing(Operation.REPLACE, new IOException("read-only")));
        assertThat(verified.result().corrupt()).isEqualTo(1);
        assertThat(verified.newDamage()).isTrue();
        assertThat(verified.stored()).isFalse();
        assertThat(results()).isEmpty();
    }

    @Test
    void anInterruptIsNotALocationThatCannotBeWritten() {
        MemoryStore store = failing(Operation.REPLACE, new InterruptedIOException("the host closes"));
        assertThatThrownBy(
                        () -> new BackupVerifier(location.context(), location.repository(store), new RecordingControl())
                                .verify(B1))
                .isInstanceOf(InterruptedIOException.class);
    }

    @Test
    void aNodeThatCannotReadTheManifestSaysNothingAboutTheFiles() throws Exception {
        byte[] manifest = location.content(manifestName("b1"));
        location.write(manifestName("b1"), "{".getBytes(UTF_8));
        assertThat(verify(location.store).newDamage()).isTrue();
        assertThat(verify(location.store).newDamage()).isFalse();
        location.write(manifestName("b1"), manifest);
        assertThat(listed().status()).isEqualTo(EntryStatus.COMPLETED);
        assertThat(listed().verifiedAt()).isEmpty();

        damage();
        verify(location.store);
        location.write(manifestName("b1"), "{".getBytes(UTF_8));
        verify(location.store);
        location.write(manifestName("b1"), manifest);
        assertThat(listed().status()).isEqualTo(EntryStatus.DAMAGED);
    }

    @Test
    void theResultsOfADeletedBackupAreRemoved() throws Exception {
        damage();
        verify(location.store);
        MemoryStore late = pausedAt(Operation.REPLACE, "b1-cluster-damaged-", () -> {
            try {
                new BackupDeletion(location.context(), location.repository(location.store)).begin(B1, true);
                new BackupDeletion(location.context(), location.repository(location.store))
                        .finish(List.of(B1), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
                assertThat(location.names()).containsExactly(manifestName("b1")); // the tombstone
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
        verify(late);
        assertThat(results()).hasSize(1);
        location.cleanUp();
        assertThat(location.names()).containsExactly(manifestName("b1")); // the tombstone
    }

    @Test
    void garbageCollectionKeepsTheResultsOfABackup() throws Exception {
        damage();
        verify(location.store);
        List<String> before = location.names();
        location.cleanUp();
        assertThat(location.names()).isEqualTo(before);
    }

    @Test
    void damageIsAWarningThatNamesBackupAndFile() {
        LogCapture log = LogCapture.of("outrigger.backup", Level.WARN);
        try (log) {
            damage();
            verify(location.store);
        }
        assertThat(log.events())
                .filteredOn(event -> event.getLevel() == Level.WARN)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.startsWith("Backup b1: file " + ARCHIVE + " is corrupt. "));
    }
}
