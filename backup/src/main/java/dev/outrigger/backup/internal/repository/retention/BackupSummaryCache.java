package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.store.StoredObject;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.Objects;

/**
 * What a process has last read of its writer's backups at one location, by the version of each manifest. It only serves to find out that a rule has
 * nothing to delete. No deletion relies on it. Safe for use by many threads.
 */
public final class BackupSummaryCache {

    /** Soft, since a writer can have more backups and tables than the host has memory to spare. */
    private volatile SoftReference<Map<StoredObject, WriterBackups.Summary>> last = new SoftReference<>(Map.of());

    Map<StoredObject, WriterBackups.Summary> get() {
        return Objects.requireNonNullElse(last.get(), Map.of());
    }

    void replace(Map<StoredObject, WriterBackups.Summary> summaries) {
        last = new SoftReference<>(summaries);
    }

    /** Lets the next reader read all manifests. One can become unreadable without a new version. */
    public void forget() {
        replace(Map.of());
    }
}
