package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.repository.pieces.StoredFileReader;
import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStore.Protection;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.StoreProbe;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The backups at one open location. It alone has the store and the keys, so all access to a location goes through it and its parts. Safe for
 * use by many threads.
 */
public final class BackupRepository implements AutoCloseable {

    private final Location location;
    private final ObjectStore store;
    private final ManifestSigner signer;
    private final EncryptionKeys encryption;
    private final DataFiles files;
    private final PendingDamageMarks unwrittenMarks;
    private final RecentChangeRecords writtenChanges;
    private final BackupCache cache;

    /** @param store at the location; closed with the repository */
    public BackupRepository(Location location, ObjectStore store, ManifestSigner signer, EncryptionKeys encryption) {
        this(
                location,
                store,
                signer,
                encryption,
                new PendingDamageMarks(),
                new RecentChangeRecords(),
                new BackupCache(Duration.ZERO));
    }

    BackupRepository(
            Location location,
            ObjectStore store,
            ManifestSigner signer,
            EncryptionKeys encryption,
            PendingDamageMarks unwrittenMarks,
            RecentChangeRecords writtenChanges,
            BackupCache cache) {
        this.cache = cache;
        this.writtenChanges = writtenChanges;
        this.unwrittenMarks = unwrittenMarks;
        this.location = location;
        this.store = store;
        this.signer = signer;
        this.encryption = encryption;
        this.files = new DataFiles(store, encryption);
    }

    /** Opens repositories. */
    @FunctionalInterface
    public interface Opener {

        /**
         * Opens the repository at a location in canonical form; the caller closes it.
         *
         * @throws RejectedRequestException if the location is malformed or not allowed
         */
        BackupRepository open(String location) throws IOException, RejectedRequestException;

        /** Opens a repository for a caller that must not hang with its store. A node does that as {@link TimedStoreCalls} describes. */
        default <T> T ask(String location, Query<T> query) throws IOException, RejectedRequestException {
            try (BackupRepository repository = open(location)) {
                return query.run(repository);
            }
        }
    }

    /** A query of an open repository. It must not create a job, since its caller may have stopped waiting. */
    @FunctionalInterface
    public interface Query<T> {

        T run(BackupRepository repository) throws IOException, RejectedRequestException;
    }

    /** Receives the files of a listing, one after another. */
    @FunctionalInterface
    public interface Visitor {
        void visit(RepositoryFileName file, StoredObject object) throws IOException;
    }

    public Location location() {
        return location;
    }

    /** Returns a view of this repository in which writes and removals have no effect. */
    public BackupRepository dryRun() {
        return new BackupRepository(location, new DryRunStore(store), signer, encryption).knowing(cache);
    }

    /** Returns a view of this repository that uses another cache. */
    public BackupRepository knowing(BackupCache known) {
        return new BackupRepository(location, store, signer, encryption, unwrittenMarks, writtenChanges, known);
    }

    /** Returns a view of this repository whose requests are repeated during an outage. Only for jobs: a route or a check must not wait. */
    public BackupRepository retrying(Retries retries) {
        return new BackupRepository(
                location,
                RetryingStore.of(location, store, retries),
                signer,
                encryption,
                unwrittenMarks,
                writtenChanges,
                cache);
    }

    /** Returns a view of this repository with the same keys, whose requests pass through another store. */
    BackupRepository through(UnaryOperator<ObjectStore> view) {
        return new BackupRepository(
                location, view.apply(store), signer, files.sameKeys(), unwrittenMarks, writtenChanges, cache);
    }

    /** Notes that the job has read a manifest before it opened this repository. After an outage, that file tells whether the disk is mounted. */
    public void hasSeenManifest(BackupId backup) {
        if (store instanceof RetryingStore retrying) {
            retrying.hasSeen(new BackupNames(backup).manifest());
        }
    }

    public boolean isDryRun() {
        return store instanceof DryRunStore;
    }

    public StoredManifests manifests() {
        return new StoredManifests(store, signer);
    }

    public BackupSummaries summaries() {
        return new BackupSummaries(this, cache);
    }

    public ManifestBatchReader listedManifests() {
        return new ManifestBatchReader(location, store, signer, cache);
    }

    /** Returns a reader that accepts only manifests which this node could have signed, because the node signs whatever it copies from them. */
    public StoredManifests ownManifests() {
        return new StoredManifests(store, signer.strict().orElse(signer));
    }

    public PieceStore pieces() throws IOException {
        return new PieceStore(store, signer);
    }

    public ArchivedPieceCheck archivedPieces() throws IOException {
        return new ArchivedPieceCheck(store.pieces(), pieces());
    }

    /** Writes the damage marker that ends a series. If that fails, {@link #hasEnded} tries again. */
    public void endSeries(SeriesId series) throws IOException {
        unwrittenMarks.write(this, series);
    }

    /** Tells whether a series has a damage marker. If this process has failed to write that marker earlier, writes it first. */
    public boolean hasEnded(SeriesId series) throws IOException {
        if (unwrittenMarks.contains(location, series)) {
            endSeries(series);
        }
        return pieces().isDamaged(series);
    }

    public DataFiles files() {
        return files;
    }

    public StoredLocks locks() {
        return new StoredLocks(store, signer);
    }

    public BackupMarkers markers() {
        return new BackupMarkers(store);
    }

    public VerificationRecords verifications() {
        return new VerificationRecords(store);
    }

    public ChangeRecords changes() {
        return new ChangeRecords(this, writtenChanges);
    }

    public WriterIndex index() {
        return new WriterIndex(store);
    }

    public RecordFiles records() {
        return new RecordFiles(store);
    }

    /** Returns the writes that decide whether a backup exists. */
    public BackupCommit commitOf(BackupId id, BackupContext context) {
        return new BackupCommit(context, id, store, signer);
    }

    /** Returns a removal of files, which reports its progress to a job. */
    public FileRemoval removal(JobControl control) {
        return new FileRemoval(store, signer, control);
    }

    /** Returns the means to send requests that need not wait for each other. */
    public ParallelRequests requests() {
        return ParallelRequests.of(store);
    }

    /** See {@link ObjectStore#sendLimits}. */
    public ObjectStore.SendLimits sendLimits() {
        return store.sendLimits();
    }

    /** Begins to write the archive of a shard, as {@link ObjectStore#create} does. */
    public ObjectSink createArchive(ObjectName name, long maxBytes) throws IOException {
        return store.create(name, maxBytes);
    }

    /** Opens the stored bytes of a data file for reading, if it exists. */
    public Optional<InputStream> read(BackupFile file) throws IOException {
        return StoredFileReader.of(store, file).open(file.bytes());
    }

    /**
     * Tells whether a file is <em>in doubt</em>: reading it fails repeatedly, while the store still returns the manifest of its backup.
     *
     * @throws IOException if the store fails for the manifest too, or in another way
     */
    public boolean isDoubt(FailedReadException failure, BackupId backup) throws IOException {
        return failure.persistsWhile(
                () -> store.read(new BackupNames(backup).manifest(), 1).isPresent());
    }

    /** Returns length and version of a file, if it exists. */
    public Optional<StoredObject> stat(ObjectName name) throws IOException {
        return store.stat(name);
    }

    /**
     * Returns length and version of many files that are about to be read. The results have the order of the list.
     *
     * @throws ArchivedObjectsException if some are archived; names them all
     */
    public List<Optional<StoredObject>> statReadable(List<BackupFile> files) throws IOException {
        Map<ObjectName, StoredObject> listed = BatchObjectLookup.findReadable(
                store,
                files.stream()
                        .filter(file -> !file.isEmbedded())
                        .map(BackupFile::name)
                        .toList());
        List<Optional<ObjectStatus>> found = requests().map(files, file -> {
            Optional<StoredObject> object =
                    Optional.ofNullable(file.isEmbedded() ? file.asStored() : listed.get(file.name()));
            // A listing may miss a file or lag behind, so it is no proof of damage.
            return file.findDamage(object).isEmpty()
                    ? object.map(intact -> new ObjectStatus(intact, false))
                    : StoredFileReader.of(store, file.name()).status();
        });
        List<ObjectName> archived = found.stream()
                .flatMap(Optional::stream)
                .filter(ObjectStatus::archived)
                .map(status -> status.object().name())
                .toList();
        if (!archived.isEmpty()) {
            throw new ArchivedObjectsException(archived);
        }
        return found.stream().map(status -> status.map(ObjectStatus::object)).toList();
    }

    /** Returns length and version of many files that may be archived. */
    public List<Optional<StoredObject>> stat(List<ObjectName> names) throws IOException {
        return requests().map(names, store::stat);
    }

    /** Returns length and version of many files, and tells until when the store protects each file. */
    public List<Optional<Protection>> protection(List<ObjectName> names) throws IOException {
        return requests().map(names, store::protection);
    }

    /**
     * Returns until when the store protects a backup at this location. The date in a manifest covers neither the manifest itself, which was
     * written later, nor a copy. Sends one request if the manifest has a date.
     */
    public Optional<Instant> lockedUntil(Manifest backup) throws IOException {
        Optional<Instant> files = filesLockedUntil(backup);
        return files.isEmpty() ? files : lockedUntil(backup.id(), files.get());
    }

    Optional<Instant> filesLockedUntil(Manifest backup) {
        return backup.lockedUntil().filter(any -> backup.location().equals(location.toString()));
    }

    Optional<Instant> lockedUntil(BackupId backup, Instant files) throws IOException {
        return lockedUntil(new RepositoryFileName.ManifestName(backup)).map(own -> own.isBefore(files) ? own : files);
    }

    /** Tells until when the store protects a file, if it exists and is locked. */
    public Optional<Instant> lockedUntil(RepositoryFileName file) throws IOException {
        return store.protection(file.file()).flatMap(Protection::lockedUntil);
    }

    /** Returns when a file was written, by the clock of the store, if it exists. */
    public Optional<Instant> modifiedAt(RepositoryFileName file) throws IOException {
        return store.modifiedAt(file.file());
    }

    /** Lists all files of this library, ascending by name. The visitor may remove files. */
    public void forEach(Visitor visitor) throws IOException {
        store.forEach(object -> visit(object, visitor));
    }

    /** Lists the files of this library whose names begin with one of several prefixes, which have few files each. */
    public void forEach(List<String> prefixes, Visitor visitor) throws IOException {
        for (StoredObject object : new MultiPrefixListing(store).list(prefixes)) {
            visit(object, visitor);
        }
    }

    private static void visit(StoredObject object, Visitor visitor) throws IOException {
        Optional<RepositoryFileName> file = RepositoryFileName.parse(object.name());
        if (file.isPresent()) {
            visitor.visit(file.get(), object);
        }
    }

    /** Tests what the store can do, as {@link ObjectStore#probe} does. */
    public StoreCapabilities probe(String owner) throws IOException {
        return store.probe(owner);
    }

    /** Sends a request that only reads, and fails if the bucket or the permission is missing. */
    public void tryListing() throws IOException {
        store.list(StoreProbe.PREFIX, "", 1);
    }

    /** Returns the properties of the store that cost money, as far as its responses have revealed them. */
    public List<StoreCaveat> caveats() {
        return store.caveats();
    }

    @Override
    public void close() {
        store.close();
    }
}
