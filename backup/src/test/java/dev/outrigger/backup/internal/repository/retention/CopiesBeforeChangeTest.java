package dev.outrigger.backup.internal.repository.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.operation.deletion.BackupExpiration;
import dev.outrigger.backup.internal.operation.deletion.BackupSelection;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ChangedFiles;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which backups the record of a changed file keeps. The rule keeps one. */
class CopiesBeforeChangeTest {

    private static final WriterName WRITER = new WriterName(TestLocation.NODE);
    private static final TableName USERS = new TableName("users");
    private static final String REASON =
            "it has the earlier content of immutable files of table users that have changed";

    private final RecordingControl control = new RecordingControl();
    private final Random random = new Random(1);
    private TestLocation location;
    private BackupRepository repository;

    @BeforeEach
    void threeBackups(@TempDir Path directory) throws Exception {
        location = new TestLocation(directory);
        repository = location.repository(location.store);
        for (String id : List.of("b1", "b2", "b3")) {
            location.backup(id);
        }
    }

    /** Makes a backup that finds a change. */
    private boolean find(String earlier, String foundBy) throws Exception {
        location.backup(foundBy);
        record(earlier, foundBy);
        return true;
    }

    private boolean record(String earlier, String foundBy) throws IOException {
        repository
                .changes()
                .add(
                        new ChangedFiles(
                                WRITER,
                                USERS,
                                0,
                                List.of("data/a"),
                                new BackupId(earlier),
                                new BackupId(foundBy),
                                TestLocation.NODE,
                                TestLocation.START),
                        random);
        return true;
    }

    private List<BackupId> expire(BackupRepository through) throws IOException {
        return new BackupExpiration(location.context(), through, control)
                .run(Optional.of(new RetentionRule(
                        TestLocation.RULE, 1, 0, Optional.empty(), Optional.empty(), Optional.empty())));
    }

    private List<String> afterRetention() throws Exception {
        expire(repository);
        return location.listedIds();
    }

    private void delete(String id, boolean last) throws Exception {
        new BackupDeletion(location.context(), repository).begin(new BackupId(id), last);
    }

    private String version() throws IOException {
        return TableChangeRecords.read(location.context(), repository, WRITER)
                .get(0)
                .version();
    }

    /** Returns a repository that pauses once, before an operation on a name with some text. */
    private BackupRepository pausedBefore(Operation paused, String text, Callable<Boolean> meanwhile) {
        AtomicBoolean done = new AtomicBoolean();
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == paused && name.contains(text) && !done.getAndSet(true)) {
                    try {
                        meanwhile.call();
                    } catch (Exception e) {
                        throw new AssertionError(e);
                    }
                }
            }
        });
        return location.repository(store);
    }

    @Test
    void theEarlierBackupStaysUntilTheRecordIsRemoved() throws Exception {
        find("b3", "b4");
        location.backup("b5");
        assertThat(expire(repository.dryRun())).map(BackupId::value).containsExactly("b1", "b2", "b4");
        assertThat(afterRetention()).containsExactly("b5", "b3");

        TableChangeRecords.remove(repository, WRITER, USERS, version());
        assertThat(afterRetention()).containsExactly("b5");
    }

    @Test
    void eachChangeOfTheSameFileKeepsItsOwnEarlierBackup() throws Exception {
        find("b3", "b4");
        find("b4", "b5");
        assertThat(afterRetention()).containsExactly("b5", "b4", "b3");
    }

    @Test
    void anUnreadableRecordKeepsTheSameBackup() throws Exception {
        find("b3", "b4");
        location.write(repository.changes().list(WRITER).get(0).file().value(), new byte[] {'{'});
        assertThat(afterRetention()).containsExactly("b4", "b3");
    }

    @Test
    void theBackupStaysAlsoIfItsTableIsDeclaredDropped() throws Exception {
        find("b3", "b4");
        DroppedTables.add(location.context(), repository, WRITER, USERS, () -> {});
        assertThat(afterRetention()).containsExactly("b4", "b3");
    }

    @Test
    void allOlderCopiesStayIfTheEarlierBackupHasFailed() throws Exception {
        location.crashAfter("COMMIT shard-0-users-failed.tar.zst", TestLocation.NODE, "failed");
        find("failed", "b4");
        location.backup("b5");
        assertThat(afterRetention()).containsExactly("b5", "b3", "b2", "b1");
    }

    @Test
    void allOlderCopiesStayIfTheEarlierBackupLacksTheTable() throws Exception {
        location.backup("without", "empty");
        find("without", "b4");
        assertThat(afterRetention()).containsExactly("b4", "b3", "b2", "b1");
    }

    @Test
    void allOlderCopiesStayIfTheEarlierBackupIsDamaged() throws Exception {
        find("b3", "b4");
        new BackupVerifier(location.context(), repository, control)
                .recordDamage(
                        new BackupId("b3"),
                        new ObjectName("shard-0-users-b3.tar.zst"),
                        Damage.of(Damage.Kind.CORRUPT, "corrupt"));
        assertThat(afterRetention()).containsExactly("b4", "b3", "b2", "b1");
    }

    @Test
    void theCopiesBetweenStayIfTheEarlierBackupWasGoneBeforeTheChangeWasFound() throws Exception {
        assertThat(afterRetention()).containsExactly("b3");
        expire(repository); // Removes the index entries.
        find("b1", "b4");
        assertThat(repository.changes().list(WRITER))
                .map(ChangeRecordName::earlier)
                .containsExactly(0L);
        assertThat(afterRetention()).containsExactly("b4", "b3");
    }

    @Test
    void allOlderCopiesStayIfAnEarlierAttemptOfTheSameBackupHadTheFile() throws Exception {
        find("b4", "b4");
        location.backup("b5");
        assertThat(afterRetention()).containsExactly("b5", "b3", "b2", "b1");
    }

    @Test
    void aRuleThatWasPausedBeforeItsMarkersSeesTheRecord() throws Exception {
        expire(pausedBefore(Operation.REPLACE, "-delete-", () -> find("b2", "b4")));
        assertThat(location.listedIds()).containsExactly("b4", "b3", "b2");
        assertThat(control.messages()).anyMatch(line -> line.contains("b2 was not deleted") && line.contains(REASON));
    }

    @Test
    void aRuleThatWasPausedBeforeItsTombstoneLeavesACopyThatTheRecordThenKeeps() throws Exception {
        expire(pausedBefore(Operation.REPLACE, "b1-cluster-metadata", () -> find("b2", "b4")));
        assertThat(afterRetention()).containsExactly("b4", "b3");
    }

    @Test
    void aRuleThatSeesTheCommitSeesTheRecord() throws Exception {
        BackupRepository paused = pausedBefore(Operation.READ, "b3-cluster-metadata", () -> record("b2", "b3"));
        assertThat(new WriterBackups(location.context(), paused, WRITER).read())
                .filteredOn(backup -> backup.copyBeforeChange().isPresent())
                .map(backup -> backup.id().value())
                .containsExactly("b2");
    }

    @Test
    void aPausedRemovalLeavesANewerRecord() throws Exception {
        find("b3", "b4");
        BackupRepository paused = pausedBefore(Operation.DELETE, "~changed~", () -> record("b3", "b4"));
        assertThat(TableChangeRecords.remove(paused, WRITER, USERS, version())).isEqualTo(1);
        assertThat(afterRetention()).containsExactly("b4", "b3");
    }

    @Test
    void aDelayedRemovalRemovesNothingIfThereIsANewerRecord() throws Exception {
        find("b3", "b4");
        String seen = version();
        find("b4", "b5");
        assertThatThrownBy(() -> TableChangeRecords.remove(repository, WRITER, USERS, seen))
                .hasMessageContaining("none was removed");
        assertThat(repository.changes().list(WRITER)).hasSize(2);
    }

    @Test
    void anOperatorMustConfirmTheDeletionOfTheEarlierBackupAndThenTheOlderOnesStay() throws Exception {
        find("b3", "b4");
        assertThatThrownBy(() -> delete("b3", false))
                .hasMessage(
                        "Backup 'b3' is not deleted, since " + REASON
                                + ". Find out first which content is right. With last=true it is deleted all the same, and that copy may be lost for good.");
        delete("b3", true);
        assertThat(afterRetention()).containsExactly("b4", "b2", "b1");
    }

    @Test
    void aDeletionByWriterLeavesTheEarlierBackup() throws Exception {
        find("b3", "b4");
        new BackupExpiration(location.context(), repository, control)
                .run(new BackupSelection(WRITER, Optional.empty(), Optional.empty(), false));
        assertThat(location.listedIds()).containsExactly("b4", "b3");
        assertThat(control.messages()).contains("backup b3 stays: " + REASON);
    }
}
