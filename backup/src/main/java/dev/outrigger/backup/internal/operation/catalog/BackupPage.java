package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.names.BackupId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A page of a list of backups.
 *
 * @param backups the newest first; those with a corrupt manifest last
 * @param restores that use these backups, by the id of the backup
 * @param keyMissing the backups that are encrypted to keys which this node does not have
 * @param complete whether the store has returned all manifests; a backup whose manifest is missing is listed as corrupt
 * @param next the cursor of the next page; empty on the last page
 */
public record BackupPage(
        List<BackupEntry> backups,
        Map<BackupId, List<BackupMarker>> restores,
        Set<BackupId> keyMissing,
        boolean complete,
        Optional<String> next) {

    /** Tells whether there is a next page. */
    public boolean truncated() {
        return next.isPresent();
    }
}
