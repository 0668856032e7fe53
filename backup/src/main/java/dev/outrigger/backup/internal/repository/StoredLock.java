package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.StoredObject;
import java.util.Optional;

/**
 * A lock at a location.
 *
 * @param stored the object's metadata, read before its content
 * @param lock the content; empty if it is malformed or its signature is wrong
 */
public record StoredLock(BackupId id, StoredObject stored, Optional<BackupLockRecord> lock) {}
