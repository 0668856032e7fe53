package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Optional;

/** The name of a file that this library writes at a location. A name is of one kind at most. */
public sealed interface RepositoryFileName
        permits DataFileName,
                RepositoryFileName.ManifestName,
                RepositoryFileName.LockName,
                RepositoryFileName.RecordName {

    /** Parses a name; empty for the files of other programs. */
    static Optional<RepositoryFileName> parse(ObjectName name) {
        return Optional.<RepositoryFileName>empty()
                .or(() -> DataFileName.of(name))
                .or(() -> BackupNames.idOfManifest(name).map(ManifestName::new))
                .or(() -> BackupNames.idOfLock(name).map(LockName::new))
                .or(() -> MarkerName.of(name))
                .or(() -> VerificationRecordName.of(name))
                .or(() -> WriterIndexEntry.parse(name))
                .or(() -> ChangeRecordName.of(name))
                .or(() -> DroppedTableName.of(name))
                .or(() -> HoldName.of(name))
                .or(() -> InterimRecordName.of(name))
                .or(() -> DismissalName.of(name))
                .or(() -> KeepRecordName.of(name))
                .or(() -> TestRestoreRecordName.of(name));
    }

    ObjectName file();

    /** The name of a manifest or tombstone, which is never removed. */
    record ManifestName(BackupId id) implements RepositoryFileName {
        @Override
        public ObjectName file() {
            return new BackupNames(id).manifest();
        }
    }

    /** The name of the lock of a backup. */
    record LockName(BackupId id) implements RepositoryFileName {
        @Override
        public ObjectName file() {
            return new BackupNames(id).lock();
        }
    }

    /** The name of a record: a small file about a backup or a writer, which no restore needs. */
    sealed interface RecordName extends RepositoryFileName
            permits BackupRecordName,
                    WriterIndexEntry,
                    ChangeRecordName,
                    DroppedTableName,
                    HoldName,
                    InterimRecordName,
                    DismissalName,
                    KeepRecordName,
                    TestRestoreRecordName {}

    /** The name of a record that is removed with its backup. */
    sealed interface BackupRecordName extends RecordName permits MarkerName, VerificationRecordName {

        BackupId id();
    }
}
