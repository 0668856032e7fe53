package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.repository.OrphanFinder.Owner;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A collection asks who needs a file while backups begin. */
class OrphanFinderTest {

    @TempDir
    Path directory;

    @Test
    void aBackupThatBeginsDuringACollectionKeepsItsFiles() throws Exception {
        TestLocation location = new TestLocation(directory);
        location.backup("monday", "users");
        OrphanFinder owners = new OrphanFinder(location.repository(location.store), 1);
        owners.add(new BackupId("monday"));
        // Table "empty-full" of backup "monday", or table "empty" of backup "full-monday".
        assertThat(owner(owners, new ObjectName("empty-full-monday-metadata.json")))
                .isEqualTo(Owner.NOBODY);

        location.backup("full-monday", "users");
        ObjectName file = location.store.list("users-full-monday", "", 1).get(0).name();
        assertThat(owner(owners, file)).isEqualTo(Owner.BACKUP);
    }

    private static Owner owner(OrphanFinder owners, ObjectName name) throws IOException {
        return owners.of(name, DataFileName.of(name).orElseThrow());
    }
}
