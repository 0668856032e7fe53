package dev.outrigger.internal.health;

import dev.outrigger.ops.SidecarContext;

/** The sidecar as the extensions of the library see it. Each {@link SidecarContext} is one. Safe for use by any thread. */
public interface LibraryContext extends SidecarContext {

    /** Returns the settings of backups that this sidecar was given. */
    BackupSettings backupSettings();
}
