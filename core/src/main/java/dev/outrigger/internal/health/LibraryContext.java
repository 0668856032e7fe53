package dev.outrigger.internal.health;

import dev.outrigger.ops.SidecarContext;
import java.nio.file.Path;

/** The sidecar as the extensions of the library see it. Each {@link SidecarContext} is one. Safe for use by any thread. */
public interface LibraryContext extends SidecarContext {

    /** Returns the settings of backups that this sidecar was given. */
    BackupSettings backupSettings();

    /** Watches the free space of the volume of a path, unless the host has turned that off. Returns at once. */
    void watchVolume(Path path);
}
