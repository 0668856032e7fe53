package dev.outrigger.backup.internal.operation.deletion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationRecords;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.retention.WriterBackup;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When an operator must say that the last copy of a table may be deleted. */
class LastCopyTest {

    @TempDir
    Path directory;

    private TestLocation location;

    @BeforeEach
    void createLocation() throws IOException {
        location = new TestLocation(directory);
    }

    private void requireOtherCopies(String id) throws Exception {
        new BackupDeletion(
                        location.context(), location.repository(location.store).dryRun())
                .begin(new BackupId(id), false);
    }

    private void assertRefused(String id, String reason) {
        assertRefused(id, reason, "Make and verify a newer backup first");
    }

    private void assertRefused(String id, String reason, String remedy) {
        assertThatThrownBy(() -> requireOtherCopies(id))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessage("Backup '" + id + "' is not deleted, since " + reason + ". " + remedy
                        + ". With last=true it is deleted all the same, and that copy may be lost for good.");
    }

    private void verify(String id) throws Exception {
        new BackupVerifier(location.context(), location.repository(location.store), new RecordingControl())
                .verify(new BackupId(id));
    }

    private List<WriterBackup> backupsOfTheWriter() throws Exception {
        return new WriterBackups(
                        location.context(),
                        location.repository(location.store),
                        location.context().writer())
                .read();
    }

    @Test
    void anyOfSeveralCopiesCanBeDeletedButNotTheLast() throws Exception {
        location.backup("b1");
        assertRefused(
                "b1",
                "it has the last good copy of table empty. In all, it has the last good copy of 2 tables: empty, users");
        location.backup("b2", "users");
        assertRefused("b1", "it has the last good copy of table empty");
        requireOtherCopies("b2");
        location.backup("b3");
        requireOtherCopies("b1");
        requireOtherCopies("b3");
    }

    @Test
    void aDamagedCopyIsNoneUnlessAllAreDamaged() throws Exception {
        location.backup("b1", "users");
        location.backup("b2", "users");
        location.store.delete(new ObjectName("shard-0-users-b2.tar.zst"));
        verify("b2");
        assertRefused("b1", "it has the last good copy of table users");
        requireOtherCopies("b2");
        location.store.delete(new ObjectName("shard-0-users-b1.tar.zst"));
        verify("b1");
        assertRefused("b2", "all copies of table users are damaged");
    }

    /** There can be thousands. */
    @Test
    void theStoreIsNotAskedAboutBackupsOfWhichNewerOnesHaveAllTables() throws Exception {
        BackupId oldest = new BackupId("b0");
        location.backup("b0");
        for (int i = 1; i <= 20; i++) {
            location.backup("b" + i, "users");
        }
        List<WriterBackup> backups = backupsOfTheWriter();
        List<String> reads = new ArrayList<>();
        MemoryStore counting = location.store.newClient();
        counting.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                reads.add(operation + " " + name);
            }
        });
        LastCopyCheck check = new LastCopyCheck(location.context(), location.repository(counting), Set.of(oldest));
        assertThatThrownBy(() -> check.require(oldest, backups))
                .hasMessageContaining("it has the last good copy of table empty");
        assertThat(reads).containsExactly("LIST b20-cluster-", "READ b20-cluster-metadata.json");
    }

    @Test
    void damageOfOneTableDoesNotMatterForTheOthers() throws Exception {
        location.backup("b1", "users");
        location.backup("b2");
        location.store.delete(new ObjectName("shard-0-empty-b2.tar.zst"));
        verify("b2");
        requireOtherCopies("b1");
        assertRefused("b2", "all copies of table empty are damaged");

        // A restore adds what it has found.
        ObjectName users = new ObjectName("shard-0-users-b2.tar.zst");
        new BackupVerifier(location.context(), location.repository(location.store), new RecordingControl())
                .recordDamage(new BackupId("b2"), users, Damage.of(Damage.Kind.CORRUPT, "corrupt"));
        assertRefused("b1", "it has the last good copy of table users");
    }

    @Test
    void noCopyIsGoodIfNotAllDamageIsKnown() throws Exception {
        location.backup("b1", "users");
        location.backup("b2", "users");
        ObjectName other = new ObjectName("users-b2-metadata.json");
        new VerificationRecords(location.store)
                .add(
                        new VerificationRecord(
                                TestLocation.START,
                                TestLocation.NODE,
                                new VerificationResult(
                                        new BackupId("b2"),
                                        Optional.of("token"),
                                        true,
                                        0,
                                        2,
                                        0,
                                        List.of(new DamagedFile(other, Damage.missing(other))))),
                        Outcome.DAMAGED,
                        new Random(1));
        assertRefused("b1", "it has the last good copy of table users");
        requireOtherCopies("b2");
    }

    @Test
    void theLastVerifiedCopyIsMoreThanOneThatNobodyHasRead() throws Exception {
        location.backup("b1", "users");
        location.backup("b2", "users");
        verify("b1");
        assertRefused("b1", "it has the last verified copy of table users");
        verify("b2");
        requireOtherCopies("b1");
    }

    @Test
    void theCopiesOfAnotherWriterDoNotCount() throws Exception {
        location.backup("b1", "users");
        location.attempt(location.store, "node-2", "b2", "users").run();
        assertRefused("b1", "it has the last good copy of table users");
        assertRefused("b2", "it has the last good copy of table users");
    }

    @Test
    void nothingIsDeletedWithoutConfirmationIfTheOtherBackupsAreUnknown() throws Exception {
        location.backup("b1", "users");
        location.backup("b2", "users");
        location.store.delete(WriterIndexEntry.parse(new ObjectName("node-1~000000000001~b1.index"))
                .orElseThrow()
                .file());
        assertRefused(
                "b1",
                "it is unknown which other backups its writer has",
                "Check in the list of backups that another one has its tables");
        location.backup("b3", "users");
        location.write("b2-cluster-metadata.json", "{".getBytes(UTF_8));
        for (String id : new String[] {"b2", "b3"}) {
            assertThatThrownBy(() -> requireOtherCopies(id))
                    .hasMessageContaining("it is unknown whether it has the last copy of a table. The ");
        }
    }

    @Test
    void aCachedBackupIsReadAfreshOnlyIfTheDeletionReliesOnIt() throws Exception {
        for (String id : List.of("b1", "b2", "b3", "b4")) {
            location.backup(id);
        }
        BackupRepository repository = location.repository(location.store);
        WriterBackups.cached(location.context(), repository).read();
        BackupDeletion deletion = new BackupDeletion(location.context(), repository);

        location.store.changeUnnoticed(new ObjectName(TestLocation.manifestName("b3")), new byte[1]);
        deletion.begin(new BackupId("b1"), false);

        location.store.changeUnnoticed(new ObjectName(TestLocation.manifestName("b4")), new byte[1]);
        assertThatThrownBy(() -> deletion.begin(new BackupId("b2"), false))
                .hasMessageContaining("it is unknown whether it has the last copy of a table")
                .hasMessageContaining("b4");
    }
}
