package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.Optional;

/** Receives what a {@link BackupReader} reads. Several threads call it, but only one for each part. An exception ends the verification. */
public interface PartReceiver {

    /** Discards all content, and ends the verification at the first failure of the store. */
    PartReceiver NONE = new PartReceiver() {};

    /** Receives the metadata of a table, which is verified. */
    default void metadata(TableMetadata metadata) throws IOException {}

    /** Returns where the files of a shard go. They are not verified before the part has {@linkplain #ended ended}. */
    default ArchiveDestination destination(BackupPart shard) throws IOException {
        return ArchiveDestination.discarding();
    }

    /** Called when a part has been found intact or damaged. */
    default void ended(BackupPart part, Optional<DamagedFile> damage) throws IOException {}

    /** Called instead of {@link #ended} if the store has not returned the part. The verification continues unless this method throws. */
    default void unread(BackupPart part, StoreException failure) throws IOException {
        throw failure;
    }
}
