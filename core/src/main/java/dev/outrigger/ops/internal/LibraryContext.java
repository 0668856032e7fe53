package dev.outrigger.ops.internal;

import dev.outrigger.health.internal.JobPauses;
import dev.outrigger.naming.LibraryNames;
import dev.outrigger.ops.SidecarContext;

/** The sidecar as the extensions of the library see it. Safe for use by any thread. */
public interface LibraryContext extends SidecarContext {

    /** Returns the names that the library has in a sidecar. With a transport of the host, nothing gives way. */
    static LibraryNames namesIn(SidecarContext sidecar) {
        return sidecar instanceof LibraryContext own ? own.names() : LibraryNames.unchanged();
    }

    /** Returns the settings of backups that a sidecar was given. A transport of the host has none. */
    static BackupSettings backupSettingsOf(SidecarContext sidecar) {
        return sidecar instanceof LibraryContext own ? own.backupSettings() : BackupSettings.NONE;
    }

    /** Lets pauses excuse the liveness checks of a sidecar, before it starts. A transport of the host runs its own checks. */
    static void watchIn(SidecarContext sidecar, JobPauses pauses) {
        if (sidecar instanceof LibraryContext own) {
            own.watch(pauses);
        }
    }

    /** Lets pauses excuse the liveness checks of this sidecar. */
    void watch(JobPauses pauses);

    /** Returns the settings of backups that this sidecar was given. */
    BackupSettings backupSettings();

    /** Returns the names that the library has in this sidecar. The paths are known once all routes are created. */
    LibraryNames names();
}
