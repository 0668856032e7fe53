package dev.outrigger.backup.internal.operation.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another node finds a backup damaged after the backups to delete were chosen, and before the first marker is written. */
class DamageDuringDeletionTest {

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

    private void findDamage(String id, String table) throws IOException {
        ObjectName file = new ObjectName("shard-0-" + table + "-" + id + ".tar.zst");
        new BackupVerifier(location.context(), location.repository(location.store), new RecordingControl())
                .recordDamage(new BackupId(id), file, Damage.of(Damage.Kind.CORRUPT, "corrupt"));
    }

    /** Returns a store at which the table {@code users} of the newest backup is found damaged before the first marker. */
    private MemoryStore withLateDamage() {
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            private boolean found;

            @Override
            public void before(Operation operation, String name) throws IOException {
                if (!found && operation == Operation.REPLACE) {
                    assertThat(MarkerName.of(new ObjectName(name))).isPresent();
                    found = true;
                    findDamage("b3", "users");
                }
            }
        });
        return store;
    }

    private void keep(int backups, MemoryStore store) throws IOException {
        new BackupExpiration(location.context(), location.repository(store), control)
                .run(Optional.of(new RetentionRule(
                        TestLocation.RULE, backups, 0, Optional.empty(), Optional.empty(), Optional.empty())));
    }

    @Test
    void aRuleKeepsTheLastGoodCopyAndItsNextRunDeletesTheRest() throws Exception {
        keep(1, withLateDamage());
        assertThat(location.listedIds()).containsExactly("b3", "b2", "b1");
        assertThat(control.messages())
                .contains(
                        "backup b2 was not deleted. Backup b3 was found damaged meanwhile. The next cleanup decides again.");
        keep(1, location.store);
        assertThat(location.listedIds()).containsExactly("b3", "b2");
    }

    @Test
    void aRuleKeepsAsManyGoodBackupsAsItSays() throws Exception {
        keep(2, withLateDamage());
        assertThat(location.listedIds()).containsExactly("b3", "b2", "b1");
    }

    @Test
    void furtherDamageOfADamagedBackupCountsToo() throws Exception {
        location.backup("b4", "empty");
        findDamage("b3", "empty");
        keep(1, withLateDamage());
        assertThat(location.listedIds()).contains("b2");
    }

    @Test
    void aDeletionByWriterKeepsTheLastGoodCopy() throws Exception {
        new BackupExpiration(location.context(), location.repository(withLateDamage()), control)
                .run(new BackupSelection(location.context().writer(), Optional.empty(), Optional.empty(), false));
        assertThat(location.listedIds()).contains("b2");
    }

    @Test
    void aDeletionOfOneBackupKeepsTheLastGoodCopy() throws Exception {
        new BackupDeletion(location.context(), location.repository(location.store)).begin(new BackupId("b1"), false);
        BackupDeletion deletion = new BackupDeletion(location.context(), location.repository(withLateDamage()));
        assertThatThrownBy(() -> deletion.begin(new BackupId("b2"), false))
                .hasMessageContaining("it has the last good copy of table users");
    }
}
