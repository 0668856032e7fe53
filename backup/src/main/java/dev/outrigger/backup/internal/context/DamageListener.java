package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.Location;

/** Receives damage that a restore finds. Called by several threads, before the restore fails. Does not throw. */
@FunctionalInterface
public interface DamageListener {

    /** Called when a file of a backup is missing, corrupt or in doubt. */
    void damaged(Location location, BackupId backup, BackupFile file, Damage damage);
}
