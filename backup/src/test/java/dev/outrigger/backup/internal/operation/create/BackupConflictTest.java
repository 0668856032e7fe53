package dev.outrigger.backup.internal.operation.create;

import static dev.outrigger.backup.TestRepository.repository;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StoredBackup;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup finds files of another writer at its location. */
class BackupConflictTest {

    private static final ObjectName MANIFEST = new ObjectName("b1-cluster-metadata.json");

    @TempDir
    Path directory;

    private BackupFixture fixture;

    @BeforeEach
    void createFixture() throws IOException {
        fixture = new BackupFixture(directory);
    }

    private BackupRequest otherRequest() {
        return new BackupRequest(
                new BackupId("b1"),
                TestRepository.MEMORY,
                List.of(),
                "another",
                Instant.EPOCH,
                Optional.empty(),
                BackupRequest.Requester.OPERATOR);
    }

    private BackupAttempt other(FaultInjector injector) {
        return fixture.newProcess(injector, otherRequest(), new RecordingControl());
    }

    private void tombstone(ManifestStatus status) throws Exception {
        Manifest manifest = fixture.backup.manifest().orElseThrow();
        fixture.sharedStore.replace(
                MANIFEST, new ManifestCodec(ManifestSigner.NONE).encode(manifest.withStatus(status)));
    }

    @Test
    void theIdOfAnExistingBackupIsRefused() throws Exception {
        fixture.newProcess(FaultInjector.none()).run();
        assertThatThrownBy(other(FaultInjector.none())::run)
                .isInstanceOf(BackupConflictException.class)
                .hasMessage("The id 'b1' belongs to a backup of 2026-11-01 02:03:04 UTC. Choose another backup_id.");
        fixture.assertCompleteWithoutLeftovers("after a conflict");
    }

    @Test
    void theIdOfAnUnfinishedBackupIsRefusedAtEachStep() throws Exception {
        for (int after = 3; after < 30; after += 3) {
            fixture = new BackupFixture(directory.resolve("after-" + after));
            int steps = after;
            assertThatThrownBy(() ->
                            fixture.newProcess(FaultInjector.crashAfter(steps)).run())
                    .isInstanceOf(FaultInjector.SimulatedCrash.class);
            Set<String> names = fixture.backup.names();
            assertThatThrownBy(other(FaultInjector.none())::run)
                    .isInstanceOf(BackupConflictException.class)
                    .hasMessage("Another job is writing a backup with the id 'b1', or has left it unfinished."
                            + " Wait for that job, or choose another backup_id.");
            other(FaultInjector.none()).abort();
            assertThat(fixture.backup.names()).isEqualTo(names);
        }
    }

    @Test
    void theWriterOfABackupThatIsBeingDeletedGetsAConflict() throws Exception {
        fixture.newProcess(FaultInjector.none()).run();
        tombstone(ManifestStatus.DELETING);
        Set<String> names = fixture.backup.names();
        assertThatThrownBy(fixture.newProcess(FaultInjector.none())::run)
                .isInstanceOf(BackupConflictException.class)
                .hasMessage("The id 'b1' belongs to a backup that is being deleted."
                        + " Wait until it is gone, or choose another backup_id.");
        assertThat(fixture.backup.names()).isEqualTo(names);
    }

    @Test
    void theWriterOfAnAbortedBackupRemovesItsFiles() throws Exception {
        byte[] aborted = aborted();
        int steps = steps();
        for (int after = 2; after < steps - 8; after++) {
            fixture = new BackupFixture(directory.resolve("after-" + after));
            int dead = after;
            assertThatThrownBy(() ->
                            fixture.newProcess(FaultInjector.crashAfter(dead)).run())
                    .isInstanceOf(FaultInjector.SimulatedCrash.class);
            fixture.sharedStore.putIfAbsent(MANIFEST, aborted);
            assertThatThrownBy(fixture.newProcess(FaultInjector.none())::run)
                    .isInstanceOf(BackupConflictException.class)
                    .hasMessageContaining("a backup that was aborted");
            assertThat(fixture.backup.names()).as("after %d", after).containsExactly(MANIFEST.value());
            assertThat(fixture.backup.unfinished()).isZero();
        }
    }

    @Test
    void aWriterWhoseBackupIsAbortedMeanwhileDoesNotCommit() throws Exception {
        byte[] aborted = aborted();
        int steps = steps();
        for (int at = 3; at < steps - 1; at++) {
            fixture = new BackupFixture(directory.resolve("at-" + at));
            MemoryStore store = fixture.sharedStore.newClient();
            int moment = at;
            store.setHook(new MemoryStore.Hook() {
                private int operations;

                @Override
                public void before(MemoryStore.Operation operation, String name) throws IOException {
                    if (++operations == moment
                            && fixture.sharedStore.stat(MANIFEST).isEmpty()) {
                        fixture.sharedStore.putIfAbsent(MANIFEST, aborted);
                    }
                }
            });
            BackupAttempt attempt = new BackupAttempt(
                    BackupFixture.context(fixture.tables, 1, "boot-1"),
                    new LocalTableWriter(),
                    fixture.request(),
                    repository(store),
                    new StoreCapabilities(true, true),
                    "job-1",
                    new RecordingControl(),
                    AttemptGuards.NONE);
            try {
                assertThat(attempt.run().status()).isEqualTo("completed");
                fixture.assertCompleteWithoutLeftovers("given up too late");
            } catch (BackupConflictException e) {
                assertThat(fixture.backup.names()).as("at %d", at).containsExactly(MANIFEST.value());
            }
        }
    }

    private byte[] aborted() throws Exception {
        BackupFixture scratch = new BackupFixture(directory.resolve("scratch"));
        scratch.newProcess(FaultInjector.none()).run();
        Manifest manifest = scratch.backup.manifest().orElseThrow();
        return new ManifestCodec(ManifestSigner.NONE)
                .encode(new Manifest(
                        manifest.id(),
                        manifest.timestamp(),
                        Optional.empty(),
                        manifest.product(),
                        manifest.token(),
                        ManifestStatus.ABORTED,
                        manifest.capabilities(),
                        "",
                        List.of(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private int steps() throws Exception {
        FaultInjector injector = FaultInjector.none();
        new BackupFixture(directory.resolve("count")).newProcess(injector).run();
        return injector.startedSteps().size();
    }

    @Test
    void anUnreadableManifestAndTheFilesThatItMayNameStay() throws Exception {
        assertThatThrownBy(() -> fixture.newProcess(FaultInjector.crashAfter(steps() - 8))
                        .run())
                .isInstanceOf(FaultInjector.SimulatedCrash.class);
        fixture.sharedStore.putIfAbsent(MANIFEST, "{".getBytes(UTF_8));
        Set<String> names = fixture.backup.names();
        assertThatThrownBy(fixture.newProcess(FaultInjector.none())::run).isInstanceOf(BackupConflictException.class);
        fixture.newProcess(FaultInjector.none()).abort();
        assertThat(fixture.backup.names()).isEqualTo(names);
    }

    @Test
    void aCommitWithAnUnknownResultRemovesNothing() throws Exception {
        MemoryStore store = fixture.sharedStore.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.PUT_IF_ABSENT && name.equals(MANIFEST.value())) {
                    fixture.sharedStore.putIfAbsent(MANIFEST, "{".getBytes(UTF_8));
                }
            }
        });
        BackupAttempt attempt = new BackupAttempt(
                BackupFixture.context(fixture.tables, 1, "boot-1"),
                new LocalTableWriter(),
                fixture.request(),
                repository(store),
                new StoreCapabilities(true, true),
                "job-1",
                new RecordingControl(),
                AttemptGuards.NONE);
        assertThatThrownBy(attempt::run).isInstanceOf(IOException.class);
        assertThat(fixture.backup.names()).hasSize(7);
        fixture.sharedStore.delete(MANIFEST);
        fixture.newProcess(FaultInjector.none()).run();
        fixture.assertCompleteWithoutLeftovers("when the rubbish is gone");
    }

    @Test
    void anExistingFileStaysAndTheBackupUsesOtherNames() throws Exception {
        for (String name : List.of("users-b1-metadata.json", "shard-0-users-b1.tar.zst", "shard-1-orders-b1.tar.zst")) {
            fixture = new BackupFixture(directory.resolve(name));
            fixture.sharedStore.putIfAbsent(new ObjectName(name), "theirs".getBytes(UTF_8));
            assertThat(fixture.newProcess(FaultInjector.none()).run().status()).isEqualTo("completed");
            assertThat(fixture.sharedStore
                            .read(new ObjectName(name))
                            .orElseThrow()
                            .readAllBytes())
                    .isEqualTo("theirs".getBytes(UTF_8));
            fixture.sharedStore.delete(new ObjectName(name));
            fixture.assertCompleteWithoutLeftovers(name);
        }
    }

    @Test
    void aFileThatIsReplacedOrDeletedBeforeTheCommitIsAConflict() throws Exception {
        for (boolean changed : List.of(true, false)) {
            fixture = new BackupFixture(directory.resolve("changed-" + changed));
            ObjectName file = new ObjectName("shard-0-orders-b1.tar.zst");
            RecordingControl meddler = new RecordingControl() {
                @Override
                public synchronized void phase(String name, long totalBytes, int totalShards) {
                    if (name.equals("table users")) {
                        tamper(file, changed);
                    }
                }
            };
            assertThatThrownBy(fixture.newProcess(FaultInjector.none(), fixture.request(), meddler)::run)
                    .isInstanceOf(BackupConflictException.class);
            fixture.assertEmpty("changed: " + changed);
        }
    }

    private void tamper(ObjectName file, boolean changed) {
        try {
            if (changed) {
                fixture.sharedStore.replace(file, "theirs".getBytes(UTF_8));
            } else {
                fixture.sharedStore.delete(file);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Table {@code c} of {@code a-b} can have the same files as table {@code c-a} of {@code b}. */
    @Test
    void backupsThatCouldHaveTheSameFileNamesUseOthers() throws Exception {
        Map<String, String> theirs = Map.of("0/log", "theirs");
        for (int after = 0; after < 16; after++) {
            BackupFixture mine = new BackupFixture(directory.resolve("mine-" + after), "b");
            mine.tables.put("c-a", Map.of("0/log", "mine"));
            BackupFixture their = new BackupFixture(directory.resolve("their-" + after), "a-b");
            their.tables.put("c", theirs);
            assertCrashes(mine, after);
            MemoryStore shared = mine.sharedStore;
            attempt(their, "c", shared.newClient()).run();
            attempt(mine, "c-a", shared.newClient()).run();
            assertThat(new StoredBackup(shared, new BackupId("a-b")).contents())
                    .as("after %d", after)
                    .isEqualTo(Map.of(new TableName("c"), theirs));
            assertThat(new StoredBackup(shared, new BackupId("b")).contents())
                    .as("after %d", after)
                    .isEqualTo(Map.of(new TableName("c-a"), Map.of("0/log", "mine")));
            assertThat(shared.list("", "", 100)).as("after %d", after).hasSize(8);
        }
    }

    private static void assertCrashes(BackupFixture bench, int after) {
        assertThatThrownBy(bench.newProcess(
                        FaultInjector.crashAfter(after), bench.request("c-a"), new RecordingControl())::run)
                .isInstanceOf(FaultInjector.SimulatedCrash.class);
        bench.clearFaults();
    }

    private static BackupAttempt attempt(BackupFixture bench, String table, MemoryStore store) {
        return new BackupAttempt(
                BackupFixture.context(bench.tables, 1, "boot-2"),
                new LocalTableWriter(),
                bench.request(table),
                repository(store),
                new StoreCapabilities(true, true),
                "job-1",
                new RecordingControl(),
                AttemptGuards.NONE);
    }
}
