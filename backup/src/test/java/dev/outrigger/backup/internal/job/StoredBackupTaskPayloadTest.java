package dev.outrigger.backup.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.deletion.BackupSelection;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredBackupTaskPayloadTest {

    @Test
    void aStoredDeletionWithoutAnEndSelectsAllBackupsOfItsWriter() {
        StoredBackupTaskPayload request = StoredBackupTaskPayload.decode("""
                {"location":"file:///var/backups","backup_id":null,"unfinished":false,
                 "selection":{"writer":"gone","rule":null,"before":null,"last":true},"dry_run":false,"after_backup":false}""");

        assertThat(request.selection())
                .hasValue(new BackupSelection(new WriterName("gone"), Optional.empty(), Optional.empty(), true));
    }
}
