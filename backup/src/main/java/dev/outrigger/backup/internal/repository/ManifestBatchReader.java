package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoredObject;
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
 * {@linkplain KnownTombstones known tombstones}. Of those, a reader gets only id and status. Safe for use by many threads.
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
    private final KnownTombstones tombstones;

    ManifestBatchReader(Location location, ObjectStore store, ManifestSigner signer, KnownTombstones tombstones) {
        this.location = location;
        this.store = store;
        this.signer = signer;
        this.manifests = new StoredManifests(store, signer);
        this.tombstones = tombstones;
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
        return entry.object().map(this::version).flatMap(tombstones::find).isPresent();
    }

    private ObjectVersionMap.Key version(StoredObject object) {
        return ObjectVersionMap.Key.of(location.toString(), object);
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
        try {
            return read(entry);
        } catch (StoreException e) {
            throw manifests.notReturned(entry.id(), e);
        }
    }

    /** Reads one manifest as {@link StoredManifests#read} does. */
    public Optional<Manifest> read(Entry entry) throws IOException, BadManifestException {
        if (entry.object().isEmpty()) {
            return manifests.read(entry.id());
        }
        StoredObject listed = entry.object().get();
        ObjectVersionMap.Key version = version(listed);
        Runnable done = listed.bytes() <= TOMBSTONE_BYTES ? tombstones.awaitTurn(version) : () -> {};
        try {
            Optional<ManifestStatus> known = tombstones.find(version);
            return known.isPresent()
                    ? Optional.of(Manifest.tombstone(
                            entry.id(), Instant.EPOCH, new HostProduct("unknown", ""), "unknown", known.get()))
                    : readAndRemember(entry.id(), listed);
        } finally {
            done.run();
        }
    }

    private Optional<Manifest> readAndRemember(BackupId id, StoredObject listed)
            throws IOException, BadManifestException {
        manifests.expectLength(id, listed.bytes());
        Optional<byte[]> document = manifests.document(id);
        if (document.isEmpty()) {
            return Optional.empty();
        }
        Manifest manifest = manifests.decode(document.get(), id);
        // If the length differs, the listed version is not this tombstone, but a manifest that somebody can put back.
        if (manifest.status().isFinal() && document.get().length == listed.bytes() && isSigned(document.get(), id)) {
            tombstones.add(version(listed), manifest.status());
        }
        return Optional.of(manifest);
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
