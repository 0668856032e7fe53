package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.archive.Digests;
import dev.outrigger.backup.internal.archive.TransferControl;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ShardThreads;
import dev.outrigger.backup.internal.manifest.BackupFile;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.manifest.Sha256;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.store.StoredObject;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/** Verifies a table that an earlier attempt has completed. Reads every byte, of several files at once. Used by one thread. */
final class ResumedTableVerifier {

    private static final int CHUNK_BYTES = 1 << 18;

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupId backup;
    private final BackupRepository repository;
    private final JobControl control;
    private final TransferControl transferControl;
    private final int parallelShards;

    ResumedTableVerifier(BackupId backup, BackupRepository repository, BackupContext context, JobControl control) {
        this.backup = backup;
        this.repository = repository;
        this.transferControl = new TransferControl(context.throttle(), control::transferred, control::throwIfStopped);
        this.control = control;
        this.parallelShards = context.parallelShards();
    }

    /**
     * Returns whether all files of the table exist unchanged.
     *
     * @param writtenObjects receives the files if they do
     */
    boolean isIntact(ManifestTable table, WrittenObjects writtenObjects) throws IOException {
        control.phase(
                "verifying table " + table.name(),
                table.rawBytes(),
                table.shards().size());
        AtomicBoolean damaged = new AtomicBoolean();
        List<Callable<Optional<StoredObject>>> checks = new ArrayList<>();
        table.files()
                .forEach(file -> checks.add(() -> {
                    Optional<StoredObject> intact = damaged.get() ? Optional.empty() : findIntact(file);
                    damaged.compareAndSet(false, intact.isEmpty());
                    return intact;
                }));
        List<Optional<StoredObject>> found = new ShardThreads("verify", parallelShards).runIo(checks);
        if (damaged.get()) {
            LOG.warn("Backup {}: table {} is damaged and written again", backup, table.name());
            return false;
        }
        found.forEach(file -> writtenObjects.add(file.orElseThrow()));
        return true;
    }

    private Optional<StoredObject> findIntact(BackupFile file) throws IOException {
        Optional<StoredObject> stored = repository.stat(file.name());
        if (file.findDamage(stored).isPresent() || !matchesHash(file)) {
            LOG.warn("Backup {}: file {} is damaged", backup, file.name());
            return Optional.empty();
        }
        control.shardDone();
        return stored;
    }

    private boolean matchesHash(BackupFile file) throws IOException {
        Optional<InputStream> found = repository.read(file);
        if (found.isEmpty()) {
            return false;
        }
        try (InputStream in = found.get()) {
            MessageDigest hash = Digests.sha256();
            long bytes = 0;
            byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, file.bytes() + 1)];
            for (int n = in.readNBytes(chunk, 0, chunk.length); n > 0; n = in.readNBytes(chunk, 0, chunk.length)) {
                transferControl.acquire(n);
                hash.update(chunk, 0, n);
                bytes += n;
                transferControl.reportTransferred(n);
            }
            return file.matches(bytes, new Sha256(Digests.hex(hash)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
