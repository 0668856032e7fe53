package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.format.archive.ArchiveHeader;
import dev.outrigger.backup.internal.format.archive.ShardArchiveReader;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.repository.pieces.PieceInput;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.UnaryOperator;

/**
 * Reads and verifies the archives of shards. The caller chooses the destination: restores write the files to a staging directory, dry runs
 * and verifications discard them. Immutable. Can read several shards at once.
 */
public final class ShardDownload {

    private final BackupRepository repository;
    private final TransferControl transferControl;
    private final JobControl control;

    public ShardDownload(BackupRepository repository, Throttle throttle, JobControl control) {
        this.repository = repository;
        this.control = control;
        this.transferControl = new TransferControl(throttle, control::transferred, control::awaitSlot);
    }

    /**
     * Reads one shard.
     *
     * @throws MissingKeyException if this node lacks the key
     * @throws StoreException if the store fails
     * @throws CorruptArchiveException if the archive is missing, differs from its manifest, or contains another shard
     * @throws IOException if the files cannot be written
     * @throws InterruptedException if the thread was interrupted
     */
    public void fetch(TableName table, ManifestShard shard, ArchiveDestination destination)
            throws IOException, InterruptedException {
        UnaryOperator<InputStream> decryption = repository.files().decryption(shard.file());
        ArchiveHeader header = shard.pieces().isPresent()
                ? readPieces(shard, decryption, destination)
                : readArchive(shard, decryption, destination);
        if (header.shard().id() != shard.id() || !header.table().equals(table)) {
            throw new CorruptArchiveException(Damage.corrupt(shard.file().name(), "holds another shard"));
        }

        control.shardDone();
    }

    private ArchiveHeader readArchive(
            ManifestShard shard, UnaryOperator<InputStream> decryption, ArchiveDestination destination)
            throws IOException, InterruptedException {
        BackupFile file = shard.file();
        InputStream in =
                repository.read(file).orElseThrow(() -> new CorruptArchiveException(Damage.missing(file.name())));
        try (in) {
            return ShardArchiveReader.read(in, decryption, shard.summary(), destination, transferControl);
        } catch (CorruptArchiveException e) {
            throw withoutSecrets(e, shard);
        }
    }

    private ArchiveHeader readPieces(
            ManifestShard shard, UnaryOperator<InputStream> decryption, ArchiveDestination destination)
            throws IOException, InterruptedException {
        try (PieceInput in = repository.pieces().open(shard, decryption)) {
            try {
                return ShardArchiveReader.read(in, shard.summary(), destination, transferControl);
            } catch (CorruptArchiveException e) {
                throw in.findDamagedPiece().map(CorruptArchiveException::new).orElseGet(() -> withoutSecrets(e, shard));
            }
        }
    }

    private static CorruptArchiveException withoutSecrets(CorruptArchiveException damage, ManifestShard shard) {
        return shard.file().recipients().encrypt()
                ? new CorruptArchiveException(DataFiles.undecryptable(shard.file()))
                : damage;
    }
}
