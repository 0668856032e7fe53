package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.store.ConditionalPutUnsupportedException;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.LocationFormatException;
import dev.outrigger.backup.internal.store.LocationNotAllowedException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Opens repositories. Checks that a location is below an allowed root, and probes a store before the first write. Safe for use by many
 * threads.
 */
public final class RepositoryFactory implements BackupRepository.Opener {

    private final StoreOpener opener;
    private final ManifestSigner signer;
    private final EncryptionKeys encryption;
    private final Consumer<BackupRepository> whenOpened;
    private final String nodeId;
    private final boolean unconditionalAllowed;
    private final TimedStoreCalls checks;
    private final int maxParallelRequests;
    private final PendingDamageMarks unwrittenMarks = new PendingDamageMarks();
    private final RecentChangeRecords writtenChanges = new RecentChangeRecords();
    private final BackupCache cache;
    private final Map<Location, Long> ownWrites = new ConcurrentHashMap<>();

    private final Map<Location, StoreCapabilities> knownCapabilities = new ConcurrentHashMap<>();

    /** One lock for each location, so that this node does not probe a location twice at the same time. */
    private final Map<Location, Object> probeLocks = new ConcurrentHashMap<>();

    /**
     * @param whenOpened receives each repository before its user does; must not throw
     * @param unconditionalAllowed whether stores without conditional writes are accepted
     * @param maxParallelRequests lowers {@link ObjectStore#parallelRequests}
     */
    public RepositoryFactory(
            StoreOpener opener,
            ManifestSigner signer,
            EncryptionKeys encryption,
            Consumer<BackupRepository> whenOpened,
            String nodeId,
            boolean unconditionalAllowed,
            TimedStoreCalls checks,
            int maxParallelRequests) {
        this.maxParallelRequests = maxParallelRequests;
        this.checks = checks;
        this.cache = new BackupCache(Duration.ofSeconds(1), checks.nanoTime());
        this.opener = opener;
        this.signer = signer;
        this.encryption = encryption;
        this.whenOpened = whenOpened;
        this.nodeId = nodeId;
        this.unconditionalAllowed = unconditionalAllowed;
    }

    /** Opens the store at an allowed location. */
    @FunctionalInterface
    public interface StoreOpener {

        /**
         * Opens the store; the caller closes it.
         *
         * @throws LocationNotAllowedException if the location is not below a root
         */
        ObjectStore open(Location location) throws IOException;
    }

    /** Returns the error of a job whose store or disk has failed, in whole sentences with the remedy. Clients may read it. */
    public static String describe(IOException failure) {
        return failure instanceof StoreException store && !(failure.getCause() instanceof OutOfMemoryError)
                ? store.describe()
                : diagnose(failure).text();
    }

    /** Returns cause and remedy of a failure that no store has explained. */
    public static Diagnosis diagnose(IOException failure) {
        if (failure.getCause() instanceof OutOfMemoryError) {
            return ParallelCalls.NO_MEMORY;
        }
        return failure instanceof ExplainedException
                ? new Diagnosis(String.valueOf(failure.getMessage()), "")
                : Diagnosis.of("Cannot use the store of backups or the disk of this node", IoCause.of(failure));
    }

    /** Adds a location to the query of a request that a message advises, so that the request works as printed. */
    public static String withLocation(String request, Location location) {
        return request + (request.contains("?") ? "&" : "?") + "location="
                + location.toString().replace("%", "%25").replace("+", "%2B").replace("&", "%26");
    }

    /** Parses the location of a request. */
    public static Location parseLocation(String text) throws RejectedRequestException {
        try {
            return Location.parse(text);
        } catch (LocationFormatException e) {
            throw new RejectedRequestException(Reason.MALFORMED, String.valueOf(e.getMessage()));
        }
    }

    /** Opens the repository at a location; the caller closes it. */
    public BackupRepository open(Location location) throws IOException, RejectedRequestException {
        try {
            BackupRepository repository = new BackupRepository(
                    location,
                    RetryingStore.open(opener, location, maxParallelRequests, name -> countWrite(location, name)),
                    signer,
                    encryption,
                    unwrittenMarks,
                    writtenChanges,
                    cache);
            whenOpened.accept(repository);
            return repository;
        } catch (LocationNotAllowedException e) {
            throw new RejectedRequestException(Reason.NOT_ALLOWED, e.diagnosis());
        }
    }

    @Override
    public BackupRepository open(String location) throws IOException, RejectedRequestException {
        return open(parseLocation(location));
    }

    @Override
    public <T> T ask(String location, BackupRepository.Query<T> query) throws IOException, RejectedRequestException {
        return ask(parseLocation(location), query);
    }

    /** Opens a repository for a request, or for a job at another location. Gives up as {@link TimedStoreCalls} describes. */
    public <T> T ask(Location location, BackupRepository.Query<T> query) throws IOException, RejectedRequestException {
        return ask(location, TimedStoreCalls.TIMEOUT, query);
    }

    /** Runs a query at a location, and gives up if the store is silent for the given timeout. */
    public <T> T ask(Location location, Duration timeout, BackupRepository.Query<T> query)
            throws IOException, RejectedRequestException {
        return checks.run(
                location,
                timeout,
                () -> {
                    try (BackupRepository repository = open(location)) {
                        return query.run(repository);
                    }
                },
                () -> {});
    }

    public TimedStoreCalls checks() {
        return checks;
    }

    /** Returns a number that changes whenever this process has changed a manifest or record at a location. Does not block. */
    public long ownWrites(Location location) {
        return ownWrites.getOrDefault(location, 0L);
    }

    private void countWrite(Location location, ObjectName name) {
        RepositoryFileName.parse(name)
                .filter(file -> file instanceof RepositoryFileName.ManifestName
                        || file instanceof RepositoryFileName.RecordName)
                .ifPresent(file -> ownWrites.merge(location, 1L, Long::sum));
    }

    /** Asks for the private keys that this node has now. */
    public Identities identities() {
        return encryption.identities().get();
    }

    /** Returns how many change records this process has written. Does not block. */
    public long writtenChanges() {
        return writtenChanges.count();
    }

    /** Opens the repository at a location for a job, whose requests are repeated during an outage. The caller closes it. */
    public BackupRepository open(Location location, JobControl job) throws IOException, RejectedRequestException {
        return open(this, location.toString(), job);
    }

    /** Opens a repository for a job. The opening is retried too, because opening a directory already accesses the store. */
    public static BackupRepository open(BackupRepository.Opener opener, String location, JobControl job)
            throws IOException, RejectedRequestException {
        Retries retries = job.retries();
        if (!retries.isEnabled()) {
            return opener.open(location).retrying(retries);
        }
        try (Retries.Tries tries = retries.begin(parseLocation(location), Retries.ANY_KIND)) {
            while (true) {
                try {
                    BackupRepository repository = opener.open(location).retrying(retries);
                    tries.advanced(); // Not a success of the store: a bucket is opened without a request.
                    return repository;
                } catch (StoreException e) {
                    if (!e.isWorthRepeating() || !tries.awaitStore(e)) {
                        throw e;
                    }
                }
            }
        }
    }

    /** Searches below a location for allowed ones that have backups, as long as there is time. */
    public SublocationsWithBackups below(Location location, BooleanSupplier hasTime) throws IOException {
        return SublocationsWithBackups.search(opener, location, hasTime);
    }

    /**
     * Returns the capabilities of a store. The first call for a location probes it.
     *
     * @throws RejectedRequestException if the store is not suitable for writing
     */
    public StoreCapabilities capabilities(BackupRepository repository) throws IOException, RejectedRequestException {
        StoreCapabilities capabilities = probe(repository);
        if (!capabilities.conditionalPut() && !unconditionalAllowed) {
            throw new RejectedRequestException(
                    Reason.UNSUPPORTED,
                    new Diagnosis(
                            "The store at " + repository.location() + " has no conditional writes.",
                            ConditionalPutUnsupportedException.REMEDY));
        }
        return capabilities;
    }

    /** Probes a store again, and returns its capabilities. Until this probe has succeeded, jobs probe too. */
    public StoreCapabilities probeAgain(BackupRepository repository) throws IOException, RejectedRequestException {
        knownCapabilities.remove(repository.location());
        return capabilities(repository);
    }

    /** Probes a location once in each process. That also removes the files that an interrupted probe of an earlier process has left. */
    public StoreCapabilities probe(BackupRepository repository) throws IOException {
        return StoreWaitTracker.current().call(() -> probeOnce(repository));
    }

    private StoreCapabilities probeOnce(BackupRepository repository) throws IOException {
        Location location = repository.location();
        synchronized (probeLocks.computeIfAbsent(location, key -> new Object())) {
            StoreCapabilities capabilities = knownCapabilities.get(location);
            if (capabilities == null) {
                capabilities = repository.probe(nodeId);
                knownCapabilities.put(location, capabilities);
            }
            return capabilities;
        }
    }
}
