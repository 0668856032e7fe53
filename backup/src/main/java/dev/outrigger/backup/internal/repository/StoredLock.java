package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.manifest.LockRecord;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoredObject;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A lock at a location.
 *
 * @param id the locked id
 * @param stored the object's metadata, read before its content
 * @param lock the content; empty if it is malformed or its signature is wrong
 */
public record StoredLock(BackupId id, StoredObject stored, Optional<LockRecord> lock) {

    /** Returns every file that the lock names. */
    public Stream<ObjectName> files() {
        return lock.stream().flatMap(content -> content.files(id));
    }
}
