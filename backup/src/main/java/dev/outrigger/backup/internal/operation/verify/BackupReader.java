package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.DataFiles;
import dev.outrigger.backup.internal.repository.Prefetch;
import dev.outrigger.backup.internal.repository.ShardDownload;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.Throttle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Reads every byte of a backup, as a restore does. Checks that every file exists with the expected length and hash, and that every archive
 * is readable and contains exactly the expected files. Without the key of an encrypted backup, it checks only lengths and hashes.
 *
 * <p>Damage is a result, not an exception. Changes nothing. Used by one thread; several threads read archives.
 */
public final class BackupReader {

    private final int parallelShards;
    private final BackupRepository repository;
    private final JobControl control;
    private final Throttle throttle;
    private final StoredManifests manifests;
    private final DataFiles files;
    private final HashCheck hashes;
    private final ShardDownload download;
    private Optional<BackupId> begun = Optional.empty();

    public BackupReader(BackupContext context, BackupRepository repository, JobControl control) {
        this(repository, control, context.throttle(), context.parallelShards());
    }

    /** Creates a reader that needs no node. {@link BackupContext} describes the settings. */
    public BackupReader(BackupRepository repository, JobControl control, Throttle throttle, int parallelShards) {
        this.parallelShards = parallelShards;
        this.repository = repository;
        this.control = control;
        this.throttle = throttle;
        this.manifests = repository.manifests();
        this.files = repository.files();
        this.hashes = new HashCheck(repository, control, throttle);
        this.download = new ShardDownload(repository, throttle, control);
    }

    /**
     * Verifies one backup. A file {@linkplain BackupRepository#isDoubt in doubt} counts as damaged.
     *
     * @throws RejectedRequestException with {@code NOT_FOUND} if the backup does not exist, or is deleted meanwhile
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped
     * @throws IOException if the store fails, or has archived files of the backup; there is no result then
     */
    public VerificationResult run(BackupId id) throws IOException, RejectedRequestException {
        return run(id, Optional.empty());
    }

    /** @param known if present, only lengths and hashes are checked, and the pieces in this set are skipped */
    VerificationResult run(BackupId id, Optional<VerifiedPieces> known) throws IOException, RejectedRequestException {
        try {
            Manifest manifest = manifests.existing(id);
            List<DamagedFile> damaged = read(manifest, BackupPart.of(manifest), PartReceiver.NONE, true, known);
            VerificationResult result = VerificationResult.of(
                    id, manifest.token(), (int) manifest.files().count(), damaged);
            return known.isEmpty() && files.canRead(manifest.recipients()) ? result : result.ofStoredBytes();
        } catch (BadManifestException e) {
            return VerificationResult.ofCorruptManifest(id, e.damage());
        }
    }

    boolean hasBegun(BackupId id) {
        return begun.equals(Optional.of(id));
    }

    /** Throws if a backup does not exist. A backup with an unreadable manifest counts as existing. */
    void requireExists(BackupId id) throws IOException, RejectedRequestException {
        try {
            manifests.existing(id);
        } catch (BadManifestException e) {
            // The verification reports it.
        }
    }

    /**
     * Verifies some parts of a backup, and passes their content on if this node has the key. A damaged part does not stop the others.
     *
     * @return the damaged files, in the order of the parts
     * @throws RejectedRequestException with {@code NOT_FOUND} if the backup is deleted meanwhile
     * @throws BadManifestException if the manifest has become unreadable meanwhile
     * @throws IOException if the store or the receiver fails, or the store has archived some of the parts
     */
    public List<DamagedFile> read(Manifest manifest, List<BackupPart> parts, PartReceiver receiver)
            throws IOException, RejectedRequestException, BadManifestException {
        return read(manifest, parts, receiver, false, Optional.empty());
    }

    private List<DamagedFile> read(
            Manifest manifest,
            List<BackupPart> parts,
            PartReceiver receiver,
            boolean doubtIsDamage,
            Optional<VerifiedPieces> known)
            throws IOException, RejectedRequestException, BadManifestException {
        List<ManifestShard> shards =
                parts.stream().flatMap(part -> part.shard().stream()).toList();
        begun = Optional.of(manifest.id());
        control.phase(
                "verifying " + manifest.id(),
                shards.stream().mapToLong(ManifestShard::rawBytes).sum(),
                shards.size());
        Map<ObjectName, Optional<StoredObject>> stored = lookUp(parts);
        BackupReader ahead = prefetching(parts, known.isEmpty());
        List<Callable<Optional<DamagedFile>>> work = new ArrayList<>();
        for (BackupPart part : parts) {
            work.add(() -> {
                try {
                    return ahead.verify(part, stored, receiver, known);
                } catch (FailedReadException e) {
                    if (!doubtIsDamage || !repository.isDoubt(e, manifest.id())) {
                        throw e;
                    }
                    part.shard().ifPresent(shard -> control.shardDone());
                    return Optional.of(part.damagedBy(e.damage()));
                }
            });
        }
        List<DamagedFile> damaged = new ParallelCalls("verify", parallelShards)
                .runIo(work).stream().flatMap(Optional::stream).toList();
        if (!damaged.isEmpty() && !manifests.existing(manifest.id()).equals(manifest)) {
            // The backup was deleted meanwhile, so missing files are no damage.
            throw RejectedRequestException.noBackup(manifest.id(), Optional.empty());
        }
        return damaged;
    }

    /** @param allPieces false if the job skips the pieces that it has already read for another backup */
    private BackupReader prefetching(List<BackupPart> parts, boolean allPieces) {
        List<Prefetch.Item> items = parts.stream()
                .map(part -> new Prefetch.Item(
                        part.file(),
                        part.shard().filter(shard -> allPieces || shard.pieces().isEmpty())))
                .toList();
        return new BackupReader(
                new Prefetch(items, throttle).at(repository, control), control, throttle, parallelShards);
    }

    /**
     * Looks up all files at once, so that one error names all archived files. If one cannot be read, returns none, and each part is looked up alone.
     */
    private Map<ObjectName, Optional<StoredObject>> lookUp(List<BackupPart> parts) throws IOException {
        List<BackupFile> all = parts.stream().map(BackupPart::file).toList();
        try {
            List<Optional<StoredObject>> stored = repository.statReadable(all);
            Map<ObjectName, Optional<StoredObject>> byName = new HashMap<>();
            IntStream.range(0, all.size()).forEach(i -> byName.put(all.get(i).name(), stored.get(i)));
            return byName;
        } catch (FailedReadException e) {
            return Map.of();
        }
    }

    private Optional<DamagedFile> verify(
            BackupPart part,
            Map<ObjectName, Optional<StoredObject>> stored,
            PartReceiver receiver,
            Optional<VerifiedPieces> known)
            throws IOException, InterruptedException {
        control.throwIfStopped();
        Optional<DamagedFile> damage;
        try {
            Optional<StoredObject> found = stored.containsKey(part.file().name())
                    ? stored.get(part.file().name())
                    : repository.statReadable(List.of(part.file())).get(0);
            damage = findDamage(part, found, receiver, known).map(part::damagedBy);
        } catch (StoreException e) {
            receiver.unread(part, e);
            return Optional.empty();
        }
        receiver.ended(part, damage);
        return damage;
    }

    private Optional<Damage> findDamage(
            BackupPart part, Optional<StoredObject> found, PartReceiver receiver, Optional<VerifiedPieces> known)
            throws IOException, InterruptedException {
        boolean unpacks = known.isEmpty() && files.canRead(part.file().recipients());
        Optional<Damage> visible = part.file().findDamage(found);
        if (unpacks && visible.isEmpty()) { // The length in a manifest is untrusted input.
            hashes.awaitThrottle(part);
        }
        if (unpacks && part.shard().isEmpty()) {
            return verifyMetadata(part, receiver);
        }
        if (visible.isPresent()) {
            part.shard().ifPresent(shard -> control.shardDone());
            return visible;
        }
        return unpacks ? verifyShard(part, receiver) : verifyStored(part, known);
    }

    private Optional<Damage> verifyStored(BackupPart part, Optional<VerifiedPieces> known)
            throws IOException, InterruptedException {
        Optional<Damage> damage = hashes.findDamage(part, known);
        if (damage.isPresent()) {
            damage = Optional.of(orMissing(part.file(), damage.get()));
        }
        part.shard().ifPresent(shard -> control.shardDone());
        return damage;
    }

    private Optional<Damage> verifyMetadata(BackupPart part, PartReceiver receiver) throws IOException {
        try {
            receiver.metadata(files.metadata(part.table()));
            return Optional.empty();
        } catch (BadManifestException e) {
            return Optional.of(orMissing(part.file(), e.damage()));
        }
    }

    private Optional<Damage> verifyShard(BackupPart part, PartReceiver receiver)
            throws IOException, InterruptedException {
        try {
            download.fetch(part.table().name(), part.shard().orElseThrow(), receiver.destination(part));
            return Optional.empty();
        } catch (CorruptArchiveException e) {
            control.shardDone();
            return Optional.of(orMissing(part.file(), e.damage()));
        }
    }

    /** Returns the damage that a reader has found, unless the file is gone. A file that is removed during a read can look corrupt. */
    Damage orMissing(BackupFile file, Damage found) throws IOException {
        boolean mayBeGone = found.kind() != Damage.Kind.UNREAD && !file.isEmbedded();
        return mayBeGone && repository.stat(file.name()).isEmpty() ? Damage.missing(file.name()) : found;
    }
}
