package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.PartialRestoreStatus;
import dev.outrigger.backup.internal.job.StoredBackupService;
import dev.outrigger.backup.internal.job.schedule.NextBackup;
import dev.outrigger.backup.internal.job.schedule.PolicyEffectsText;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.catalog.BackupPage;
import dev.outrigger.backup.internal.operation.replacement.ReplacementNotice;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.SublocationsWithBackups;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lists the newest backups of all locations that this node knows: its roots, and those of its policies and jobs. If one fails, the others are
 * listed. Waits only a short time for the slowest; after that, its last answer is used, so that a location with very many files is shown too.
 * Safe for use by many threads.
 */
public final class AllLocationsListing {

    private static final Log LOG = Log.of("outrigger.backup");

    /** How long a request waits for the slowest location. */
    private static final int MAX_WAIT_SECONDS = 3;

    /** Limits the threads, because earlier jobs may have written to hundreds of locations. */
    private static final int MAX_THREADS = 16;

    private static final Comparator<Found> NEWEST_FIRST =
            Comparator.comparing(found -> found.entry().timestamp().orElse(Instant.MIN), Comparator.reverseOrder());

    private final StoredBackupService storedBackups;
    private final Supplier<Set<Location>> locations;
    private final Supplier<Node> node;
    private final Runnable locationFailed;
    private final DaemonThreadPool threads = DaemonThreadPool.of("list", MAX_THREADS);
    private final SublocationSearchLimiter below;
    private final ListingCache recent;

    /** The queries that are not answered yet. So a location that hangs has one thread, however often it is asked. */
    private final Map<Query, BackgroundCall<Optional<Listing>>> running = new ConcurrentHashMap<>();

    private final Map<Location, Answer> lastAnswers = new ConcurrentHashMap<>();

    /** The locations whose last listing failed. The status page asks every few seconds, but each outage is logged only once. */
    private final Set<Location> failing = ConcurrentHashMap.newKeySet();

    /** @param locationFailed called when a location begins to fail */
    public AllLocationsListing(
            JobServices services,
            StoredBackupService storedBackups,
            Supplier<Set<Location>> locations,
            Supplier<Node> node,
            Runnable locationFailed) {
        this.storedBackups = storedBackups;
        this.locations = locations;
        this.node = node;
        this.locationFailed = locationFailed;
        this.below = new SublocationSearchLimiter(services.repositories(), services.nanoTime(), threads);
        this.recent = new ListingCache(services.repositories(), services.nanoTime());
    }

    /**
     * What a reader must know about this node to judge its backups.
     *
     * @param nextBackup when the next scheduled backup is due on this node
     * @param paused whether schedules and retention rules are paused
     * @param policies what each policy means
     * @param restoredAt when the last restore has completed that was requested from this node, or when it has learned of one by the backup tool
     */
    public record Node(
            WriterName writer,
            Optional<NextBackup> nextBackup,
            boolean paused,
            List<PolicyEffectsText> policies,
            Optional<Instant> restoredAt,
            Optional<PartialRestoreStatus.Notice> partialRestore,
            Optional<ReplacementNotice> note) {}

    /** A backup, and the page of the list on which it was found. */
    record Found(BackupEntry entry, BackupPage page) {}

    /**
     * The newest backups of all locations.
     *
     * @param backups the newest first; those with a corrupt manifest last
     * @param truncated whether there are more
     * @param locations why the backups at a location could not be listed now; empty if they were
     * @param below the sublocations that have backups; they are searched only if the list is empty
     */
    record Result(
            List<Found> backups,
            boolean truncated,
            TreeMap<String, Optional<String>> locations,
            SublocationsWithBackups below,
            Node node) {}

    private record Query(Location location, int limit, boolean cached) {}

    /** @param at when the answer came, in nanoseconds */
    private record Answer(BackupPage page, long at) {

        long ageSeconds() {
            return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - at);
        }
    }

    /**
     * The backups at one location.
     *
     * @param error why they could not be listed now, for people
     * @param page empty if they are unknown
     */
    record Listing(Location location, Optional<String> error, Optional<BackupPage> page) {}

    /** Searches below a location that a client has named. */
    SublocationsWithBackups below(Location location) {
        return below.now(location);
    }

    /** @param cached whether the client accepts a listing from the {@link ListingCache} */
    Result list(int limit, boolean cached) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_WAIT_SECONDS);
        List<Location> answering = new ArrayList<>();
        List<Found> backups = new ArrayList<>();
        boolean truncated = false;
        TreeMap<String, Optional<String>> errors = new TreeMap<>();
        for (Listing listing : listEach(cached ? recent.sharedLimit(limit) : limit, cached, deadline)) {
            errors.put(listing.location().toString(), listing.error());
            if (listing.error().isEmpty()) {
                answering.add(listing.location());
            }
            if (listing.page().isPresent()) {
                BackupPage page = listing.page().get();
                truncated |= page.truncated();
                page.backups().forEach(entry -> backups.add(new Found(entry, page)));
            }
        }
        backups.sort(NEWEST_FIRST);
        return new Result(
                backups.subList(0, Math.min(limit, backups.size())),
                truncated || backups.size() > limit,
                errors,
                backups.isEmpty() ? below.recent(answering, cached, deadline) : SublocationsWithBackups.NONE,
                node.get());
    }

    private List<Listing> listEach(int limit, boolean cached, long deadline) throws IOException {
        Map<Location, BackgroundCall<Optional<Listing>>> calls = new LinkedHashMap<>();
        for (Location location : locations.get()) {
            calls.put(location, running.computeIfAbsent(new Query(location, limit, cached), this::start));
        }
        List<Listing> listings = new ArrayList<>();
        for (Map.Entry<Location, BackgroundCall<Optional<Listing>>> call : calls.entrySet()) {
            listings.add(call.getValue().await(deadline).orElseGet(() -> last(call.getKey())));
        }
        return listings;
    }

    private BackgroundCall<Optional<Listing>> start(Query query) {
        BackgroundCall<Optional<Listing>> call = new BackgroundCall<>(threads, Optional.empty());
        call.tryStart(() -> Optional.of(answer(query)));
        return call;
    }

    private Listing answer(Query query) {
        try {
            Location location = query.location();
            Optional<Listing> kept = query.cached() ? recent.find(location, query.limit()) : Optional.empty();
            return kept.orElseGet(() -> recent.renew(location, query.limit(), () -> list(location, query.limit())));
        } finally {
            running.remove(query);
        }
    }

    private Listing list(Location location, int limit) {
        try {
            BackupPage page = storedBackups.list(location, limit, Optional.empty());
            lastAnswers.put(location, new Answer(page, System.nanoTime()));
            failing.remove(location);
            return new Listing(location, Optional.empty(), Optional.of(page));
        } catch (IOException e) {
            if (failing.add(location)) {
                locationFailed.run();
                LOG.warn("The backups at {} cannot be listed", location, e);
            }
            return new Listing(location, Optional.of(RepositoryFactory.describe(e)), Optional.empty());
        } catch (RejectedRequestException e) { // An old job has used a location that is no longer allowed.
            return new Listing(location, Optional.ofNullable(e.getMessage()), Optional.empty());
        }
    }

    private Listing last(Location location) {
        Optional<Answer> last = Optional.ofNullable(lastAnswers.get(location));
        String instead = last.map(answer -> "The list shows its backups of " + answer.ageSeconds() + " s ago.")
                .orElse("Name it in the parameter location to wait longer.");
        return new Listing(
                location,
                Optional.of("The location has not answered within " + MAX_WAIT_SECONDS + " s. " + instead),
                last.map(Answer::page));
    }
}
