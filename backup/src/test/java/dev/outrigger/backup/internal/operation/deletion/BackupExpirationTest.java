package dev.outrigger.backup.internal.operation.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupExpirationTest {

    private static final RetentionRule KEEP_ONE =
            new RetentionRule(TestLocation.RULE, 1, 0, Optional.empty(), Optional.empty(), Optional.empty());

    @TempDir
    Path directory;

    private TestLocation location;
    private final RecordingControl control = new RecordingControl();

    @BeforeEach
    void threeBackups() throws Exception {
        location = new TestLocation(directory);
        for (String id : new String[] {"b1", "b2", "b3"}) {
            location.backup(id);
        }
    }

    private void expire(MemoryStore store) throws IOException {
        new BackupExpiration(location.context(), location.repository(store), control).run(Optional.of(KEEP_ONE));
    }

    @Test
    void theJobTellsWhichBackupsAreDeleted() throws Exception {
        expire(location.store);
        assertThat(location.listedIds()).containsExactly("b3");
        assertThat(control.messages())
                .containsExactly("backup b1 is not kept any longer", "backup b2 is not kept any longer");
    }

    @Test
    void aDryRunChangesNothingAndTellsWhatTheNextRunDeletes() throws Exception {
        List<StoredObject> before = location.allObjects();
        BackupExpiration expiration =
                new BackupExpiration(location.context(), location.repository(location.store), control);
        List<BackupId> expired = new BackupExpiration(
                        location.context(), location.repository(location.store).dryRun(), control)
                .run(Optional.of(KEEP_ONE));
        CleanupResult removed = location.dryCollection().run(Optional.empty(), expired, SweepReadPolicy.ALWAYS);
        assertThat(location.allObjects()).isEqualTo(before);

        assertThat(expired).containsExactly(new BackupId("b1"), new BackupId("b2"));
        assertThat(expiration.run(Optional.of(KEEP_ONE))).isEqualTo(expired);
        assertThat(location.cleanUp()).isEqualTo(removed);
        assertThat(removed.files()).isPositive();
    }

    @Test
    void theJobTellsWhyNothingIsDeleted() throws Exception {
        location.write(TestLocation.manifestName("b2"), new byte[] {'{'});
        expire(location.store);
        assertThat(location.listedIds()).containsExactly("b3", "b1", "b2");
        assertThat(control.messages())
                .singleElement()
                .asString()
                .startsWith(
                        "No retention rule deletes a backup now, since the backups of writer node-1 cannot all be read. The manifest b2-cluster-metadata.json of backup b2 is damaged ");
    }

    @Test
    void manifestsAreReadAtTheSameTime() throws Exception {
        location.store.allowParallelRequests(4);
        CountDownLatch both = new CountDownLatch(2);
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.READ && name.endsWith("-cluster-metadata.json")) {
                    both.countDown();
                    try {
                        assertThat(both.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS))
                                .isTrue();
                    } catch (InterruptedException e) {
                        throw new IOException(e);
                    }
                }
            }
        });
        expire(store);
        assertThat(location.listedIds()).containsExactly("b3");
    }

    @Test
    void nothingIsDeletedIfTheStoreFailsBeforeAllManifestsAreRead() throws Exception {
        AtomicInteger reads = new AtomicInteger();
        for (int step = 1; reads.get() < 3; step++) {
            reads.set(0);
            MemoryStore store = location.store.newClient();
            store.setHook(failingFrom(step, reads));
            assertThatThrownBy(() -> expire(store)).isInstanceOf(IOException.class);
            assertThat(location.listedIds()).as("step %d", step).containsExactly("b3", "b2", "b1");
            assertThat(control.messages().get(step - 1)).endsWith("is not available. no answer.");
        }
    }

    private static MemoryStore.Hook failingFrom(int step, AtomicInteger reads) {
        AtomicInteger steps = new AtomicInteger();
        return new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                reads.addAndGet(operation == MemoryStore.Operation.READ ? 1 : 0);
                if (steps.incrementAndGet() >= step) {
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
            }
        };
    }

    @Test
    void aStoreThatFailsForAMomentLosesNoBackup() throws Exception {
        AtomicBoolean failed = new AtomicBoolean();
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.READ && failed.compareAndSet(false, true)) {
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
            }
        });
        List<String> before = location.listedIds();
        assertThatThrownBy(() -> expire(store)).isInstanceOf(StoreException.class);
        assertThat(location.listedIds()).isEqualTo(before);
    }

    /** Without the damage, the rule would delete b1. */
    @ParameterizedTest
    @ValueSource(strings = {"b1", "b2", "b3", "b5", "b15"})
    void aRuleReadsAfreshWhatItDeletesAndWhatItKeeps(String damaged) throws Exception {
        for (int number = 4; number <= 15; number++) {
            location.backup("b" + number, "empty");
        }
        BackupRepository repository = location.repository(location.store);
        WriterBackups.cached(location.context(), repository).read();
        location.store.changeUnnoticed(new ObjectName(TestLocation.manifestName(damaged)), new byte[1]);
        RetentionRule rule =
                new RetentionRule(TestLocation.RULE, 14, 0, Optional.empty(), Optional.empty(), Optional.empty());

        assertThat(new BackupExpiration(location.context(), repository, control).run(Optional.of(rule)))
                .isEmpty();
    }

    @Test
    void aSelectionDeletesNothingIfACachedManifestHasBecomeUnreadable() throws Exception {
        BackupRepository repository = location.repository(location.store);
        WriterBackups.cached(location.context(), repository).read();
        location.store.changeUnnoticed(new ObjectName(TestLocation.manifestName("b2")), new byte[1]);
        List<StoredObject> before = location.allObjects();
        BackupSelection all =
                new BackupSelection(location.context().writer(), Optional.empty(), Optional.empty(), true);

        assertThatThrownBy(() -> new BackupExpiration(location.context(), repository, control).run(all))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessageStartingWith("Nothing is deleted, since the backups of writer node-1 cannot all be read");
        assertThat(location.allObjects()).isEqualTo(before);
    }
}
