package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.repository.BackupCache.Mark;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads many manifests at once. A listing comes first: its lengths tell how many fit into memory, and its versions tell which are
 * {@linkplain BackupCache known} tombstones. Of those, a reader gets only id and status. Safe for use by many threads.
 */
public final class ManifestBatchReader {

    /** Limits the total length of the manifests that are read at once. Each needs about ten times its length while it is decoded. */
    private static final long MAX_BYTES = Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 64);

    /** A longer file is hardly a final tombstone, so its readers do not wait for each other's result. */
    private static final int TOMBSTONE_BYTES = 1_024;

    /** Each batch starts threads, so each thread gets several manifests. */
    private static final int ROUNDS_PER_BATCH = 8;

    private final Location location;
    private final ObjectStore store;
    private final ManifestSigner signer;
    private final StoredManifests manifests;
    private final BackupCache cache;

    ManifestBatchReader(Location location, ObjectStore store, ManifestSigner signer, BackupCache cache) {
        this.location = location;
        this.store = store;
        this.signer = signer;
        this.manifests = new StoredManifests(store, signer);
        this.cache = cache;
    }

    /** A manifest as a listing has it. If the listing lacks it, it may exist all the same. */
    public record Entry(BackupId id, Optional<StoredObject> object) {

        public static Entry of(BackupId id, StoredObject object) {
            return new Entry(id, Optional.of(object));
        }
    }

    /** The manifest or tombstone of a backup, or why it is unreadable, or neither if there is none. */
    public record Result(Entry entry, Optional<Manifest> manifest, Optional<BadManifestException> refusal) {

        public BackupId id() {
            return entry.id();
        }
    }

    /** Lists the manifests of some backups now. Returns an entry for each id, in their order. */
    public List<Entry> list(Collection<BackupId> ids) throws IOException {
        return ids.stream().map(listById(ids)).toList();
    }

    /** Lists the manifests of some backups now. The result has an entry for any id. */
    public Function<BackupId, Entry> listById(Collection<BackupId> ids) throws IOException {
        Map<ObjectName, StoredObject> found = BatchObjectLookup.findManifests(
                store, ids.stream().map(ManifestBatchReader::name).toList());
        return id -> new Entry(id, Optional.ofNullable(found.get(name(id))));
    }

    private static ObjectName name(BackupId id) {
        return new BackupNames(id).manifest();
    }

    /** Tells whether an entry is known to be a final tombstone that needs no new signature. Sends no request. */
    public boolean isKnownTombstone(Entry entry) {
        return entry.object().flatMap(this::knownTombstone).isPresent();
    }

    /** Returns the references of a backup, if the cache has them for the listed version. Each read of a manifest leaves them. Sends no request. */
    public Optional<BackupReferences> knownReferences(Entry entry) {
        return entry.object().flatMap(listed -> cache.references(version(listed, "")));
    }

    /** Adds the pieces that the lists of a manifest name to its references, if the cache has those. */
    public void keepPieces(Entry entry, String token, long[] encoded) {
        knownReferences(entry)
                .filter(known -> known.facts().token().equals(token))
                .ifPresent(known -> cache.put(version(entry.object().orElseThrow(), ""), known.withPieces(encoded)));
    }

    private Optional<ManifestStatus> knownTombstone(StoredObject listed) {
        return switch (cache.mark(version(listed, ""))) {
            case DELETED -> Optional.of(ManifestStatus.DELETED);
            case ABORTED -> Optional.of(ManifestStatus.ABORTED);
            case UNKNOWN, CORRUPT, PASSING_TOMBSTONE -> Optional.empty();
        };
    }

    /**
     * Returns the key of a listed object in the cache.
     *
     * @param condition whatever else must stay the same
     */
    ObjectVersionMap.Key version(StoredObject listed, String condition) {
        return ObjectVersionMap.Key.of(location + "\n" + signer.acceptance() + "\n" + condition, listed);
    }

    /** Runs work that reads one manifest and does not keep it, for each item. Returns the answers in the order of the items. */
    public <T, R> List<R> map(List<T> items, Function<T, Entry> entry, ParallelRequests.Query<T, R> query)
            throws IOException {
        List<R> answers = new ArrayList<>();
        for (List<Entry> batch : batches(items.stream().map(entry).toList())) {
            answers.addAll(ParallelRequests.of(store)
                    .map(items.subList(answers.size(), answers.size() + batch.size()), query));
        }
        return answers;
    }

    /** Reads manifests, and passes on those that fit into memory together: in the order of the entries, on the calling thread. */
    public void forEachBatch(List<Entry> entries, JobControl control, ParallelRequests.Action<List<Result>> action)
            throws IOException {
        for (List<Entry> batch : batches(entries)) {
            action.run(ParallelRequests.of(store).map(batch, entry -> {
                control.throwIfStopped();
                return result(entry);
            }));
        }
    }

    private List<List<Entry>> batches(List<Entry> entries) {
        // A manifest without a listed length is most likely like the others. Tombstones tell nothing about that.
        long assumed = entries.stream()
                .flatMap(entry -> entry.object().stream())
                .mapToLong(StoredObject::bytes)
                .filter(length -> length > TOMBSTONE_BYTES)
                .max()
                .orElse(MAX_BYTES);
        int most = store.parallelRequests() * ROUNDS_PER_BATCH;
        List<List<Entry>> batches = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            long length = entries.get(i).object().map(StoredObject::bytes).orElse(assumed);
            if (i > from && (bytes + length > MAX_BYTES || i - from == most)) {
                batches.add(entries.subList(from, i));
                from = i;
                bytes = 0;
            }
            bytes += length;
        }
        if (!entries.isEmpty()) {
            batches.add(entries.subList(from, entries.size()));
        }
        return batches;
    }

    private Result result(Entry entry) throws IOException {
        try {
            return new Result(entry, readOrMalformed(entry), Optional.empty());
        } catch (BadManifestException e) {
            return new Result(entry, Optional.empty(), Optional.of(e));
        }
    }

    /** Reads one manifest as {@link StoredManifests#readOrMalformed} does. */
    public Optional<Manifest> readOrMalformed(Entry entry) throws IOException, BadManifestException {
        return read(entry, true).map(Read::manifest);
    }

    /** Reads one manifest as {@link StoredManifests#read} does. */
    public Optional<Manifest> read(Entry entry) throws IOException, BadManifestException {
        return read(entry, false).map(Read::manifest);
    }

    /** @param isAsListed false if the listing has shown no version, or one with another length. Somebody can put that one back */
    record Read(Manifest manifest, boolean isAsListed) {}

    /** @param blamesManifest whether a manifest that the store does not return counts as malformed */
    Optional<Read> read(Entry entry, boolean blamesManifest) throws IOException, BadManifestException {
        try {
            return entry.object().isPresent()
                    ? readListed(entry.id(), entry.object().get())
                    : manifests.read(entry.id()).map(manifest -> new Read(manifest, false));
        } catch (StoreException e) {
            if (blamesManifest) {
                throw manifests.notReturned(entry.id(), e);
            }
            throw e;
        }
    }

    private Optional<Read> readListed(BackupId id, StoredObject listed) throws IOException, BadManifestException {
        Runnable done = listed.bytes() <= TOMBSTONE_BYTES ? cache.awaitTurn(version(listed, "")) : () -> {};
        try {
            Optional<Manifest> known = knownTombstone(listed)
                    .map(status ->
                            Manifest.tombstone(id, Instant.EPOCH, new HostProduct("unknown", ""), "unknown", status));
            return known.isPresent() ? Optional.of(new Read(known.get(), true)) : readAndRemember(id, listed);
        } catch (IOException | BadManifestException e) {
            cache.removeReferences(version(listed, ""));
            throw e;
        } finally {
            done.run();
        }
    }

    private Optional<Read> readAndRemember(BackupId id, StoredObject listed) throws IOException, BadManifestException {
        manifests.expectLength(id, listed.bytes());
        Optional<byte[]> document = manifests.document(id);
        if (document.isEmpty()) {
            return Optional.empty();
        }
        Manifest manifest = manifests.decode(document.get(), id);
        boolean isAsListed = document.get().length == listed.bytes();
        if (manifest.status().isFinal() && isAsListed && isSigned(document.get(), id)) {
            cache.putMark(
                    version(listed, ""), manifest.status() == ManifestStatus.ABORTED ? Mark.ABORTED : Mark.DELETED);
        } else if (manifest.status().isBackup() && isAsListed) {
            cache.put(version(listed, ""), BackupReferences.of(manifest));
        }
        return Optional.of(new Read(manifest, isAsListed));
    }

    private boolean isSigned(byte[] document, BackupId id) {
        Optional<ManifestSigner> strict = signer.strict();
        try {
            if (strict.isPresent()) {
                strict.get().codec().decode(document, id);
            }
            return true;
        } catch (BadManifestException e) {
            return false;
        }
    }
}
