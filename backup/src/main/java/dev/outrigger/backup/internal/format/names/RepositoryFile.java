package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.store.ObjectName;
import java.util.Optional;

/** The name of a file that this library writes at a location. A name is of one kind at most. */
public sealed interface RepositoryFile
        permits DataFileName, RepositoryFile.ManifestName, RepositoryFile.LockName, RepositoryFile.RecordName {

    /** Parses a name; empty for the files of other programs. */
    static Optional<RepositoryFile> parse(ObjectName name) {
        return Optional.<RepositoryFile>empty()
                .or(() -> DataFileName.of(name))
                .or(() -> BackupNames.idOfManifest(name).map(ManifestName::new))
                .or(() -> BackupNames.idOfLock(name).map(LockName::new))
                .or(() -> MarkerName.of(name))
                .or(() -> VerificationName.of(name))
                .or(() -> IndexEntry.parse(name))
                .or(() -> ChangeRecordName.of(name))
                .or(() -> DroppedTableName.of(name))
                .or(() -> HoldName.of(name))
                .or(() -> InterimName.of(name))
                .or(() -> KeepRecordName.of(name))
                .or(() -> RehearsalName.of(name));
    }

    /** Returns the name of the object. */
    ObjectName file();

    /** The name of a manifest or tombstone, which is never removed. */
    record ManifestName(BackupId id) implements RepositoryFile {
        @Override
        public ObjectName file() {
            return new BackupNames(id).manifest();
        }
    }

    /** The name of the lock of a backup. */
    record LockName(BackupId id) implements RepositoryFile {
        @Override
        public ObjectName file() {
            return new BackupNames(id).lock();
        }
    }

    /** The name of a record: a small file about a backup or a writer, which no restore needs. */
    sealed interface RecordName extends RepositoryFile
            permits BackupRecordName,
                    IndexEntry,
                    ChangeRecordName,
                    DroppedTableName,
                    HoldName,
                    InterimName,
                    KeepRecordName,
                    RehearsalName {}

    /** The name of a record that is removed with its backup. */
    sealed interface BackupRecordName extends RecordName permits MarkerName, VerificationName {

        /** Returns the id of the backup. */
        BackupId id();
    }
}
