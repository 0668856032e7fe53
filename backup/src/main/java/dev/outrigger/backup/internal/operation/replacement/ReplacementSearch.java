package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.catalog.BackupPage;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Looks for the backups that a replacement node may need, and keeps its notice up to date. A location is searched on a thread of its own, which ends
 * with the search, so one that hangs delays no other. Safe for use by many threads; only {@link #noticeBeforeBackup}, {@link #awaitFirstResults} and {@link #close} block.
 */
public final class ReplacementSearch {

    private static final Log LOG = Log.of("outrigger.backup");

    static final String THREAD = "outrigger-backup-search";

    /** How often the other members are asked while there is a notice, and the first delay after a failure. */
    private static final Duration POLL = Duration.ofSeconds(2);

    /** How often a location is listed again while there is a notice, since its backups can be deleted or found damaged. */
    private static final Duration REFRESH = Duration.ofMinutes(1);

    /** How often the writer's index is listed while there is no notice. Each backup and each run of a retention rule lists it too. */
    static final Duration QUIET = Duration.ofMinutes(10);

    /** How often a member of a cluster learns what the others have made and found, even if it takes no part in their backups. */
    static final Duration SHARE = Duration.ofSeconds(10);

    /** A large location is listed less often: the pause is this many times as long as the listing. */
    private static final int PAUSE_FACTOR = 100;

    /** How long a backup waits for the first search at other locations than its own. */
    private static final Duration FIRST_SEARCH_TIMEOUT = Duration.ofSeconds(5);

    private final ReplacementService replacement;
    private final LineageTracker tracker;
    private final Catalog catalog;
    private final BackupContext context;
    private final RepositoryFactory repositories;
    private final List<Search> searches;
    private final long createdAt;

    /** Each run returns the earliest time of the next run. */
    private final BackgroundCall<Long> sharing;

    private final AtomicReference<Optional<Subject>> logged = new AtomicReference<>(Optional.empty());

    /** Written only under the lock of this object. */
    private volatile Optional<Long> startedAt = Optional.empty();

    /** What a notice is about. It is logged again if that changes. */
    private record Subject(Doubt doubt, List<TableName> lostTables) {}

    /** Lists a page of the backups at a location. */
    @FunctionalInterface
    public interface Catalog {

        BackupPage list(Location location, int limit, Optional<String> cursor)
                throws IOException, RejectedRequestException;
    }

    /** Starts nothing. */
    public ReplacementSearch(
            ReplacementService replacement, BackupContext context, RepositoryFactory repositories, Catalog catalog) {
        this.tracker = replacement.tracker();
        this.catalog = catalog;
        this.replacement = replacement;
        this.context = context;
        this.repositories = repositories;
        this.createdAt = now();
        this.sharing = new BackgroundCall<>(THREAD, createdAt + SHARE.toNanos());
        this.searches = replacement.locations().stream().map(Search::new).toList();
    }

    /** Returns the replacement notice, based on the locations that have been searched so far. */
    public Optional<ReplacementNotice> notice() {
        return ReplacementNotice.withLostShards(
                noticeOfNode(), tracker.state().lineage().openLosses(), replacement.toRestoreLostShards(), context);
    }

    /** Returns the notice without the losses of shards. */
    private Optional<ReplacementNotice> noticeOfNode() {
        List<PreexistingBackups> listed = searches.stream()
                .filter(search -> search.state().isPresent())
                .flatMap(search -> search.found.stream())
                .toList();
        return ReplacementNotice.of(tracker, replacement.toRestore(), listed, context);
    }

    /** Tells whether the node has a replacement notice, or has new data and may still get one. A loss of shards leaves the other data intact, so it does not count. */
    public boolean mayHaveNotice() {
        // In this order, since a search publishes its notice before it reports its end.
        return !unsearched().isEmpty() || noticeOfNode().isPresent();
    }

    /** Logs the replacement notice if it is new, or has another cause. */
    public void logNotice() {
        Optional<ReplacementNotice> notice = notice();
        Optional<Subject> cause = notice.map(found -> new Subject(found.doubt(), found.lostTables()));
        if (!logged.getAndSet(cause).equals(cause)) {
            notice.ifPresent(shown -> shown.headline()
                    .ifPresentOrElse(
                            headline -> LOG.warn("{}. {}", headline, shown.message()),
                            () -> LOG.info("{}", shown.message())));
        }
    }

    /** Explains, for each location that may have backups of this node's writer, why its search has no result yet. */
    List<String> unsearched() {
        Optional<ReplacementState> state = tracker.awaitingRestore();
        return searches.stream()
                .filter(search -> state.isPresent() && !state.get().clear().contains(search.location))
                .flatMap(search ->
                        search.doubt.map(why -> Sentences.join("The location " + search.location + " " + why)).stream())
                .toList();
    }

    /**
     * Returns the replacement notice for a backup that is about to begin. Searches its location first if that has not been done yet.
     *
     * @throws IOException if the location of the backup cannot be searched now
     */
    public Optional<ReplacementNotice> noticeBeforeBackup(Location target) throws IOException {
        awaitFirstResults(FIRST_SEARCH_TIMEOUT);
        for (Search search : searches) {
            if (search.location.equals(target) && lacksResult(search)) {
                try {
                    replacement.sharedLineage().askMembers();
                    search.list();
                } catch (RejectedRequestException e) {
                    throw new ExplainedException(String.valueOf(e.getMessage()), e);
                }
            }
        }
        return notice();
    }

    void awaitFirstResults(Duration timeout) {
        startIfDue();
        BackgroundCall.join(calls(this::lacksResult), timeout);
    }

    /** Tells whether the first search began at least this long ago. */
    boolean hasRunFor(Duration time) {
        return startedAt.filter(start -> now() - start >= time.toNanos()).isPresent();
    }

    private List<BackgroundCall<Long>> calls(Predicate<Search> which) {
        return searches.stream().filter(which).map(search -> search.call).toList();
    }

    private boolean lacksResult(Search search) {
        return search.state().isPresent() && search.found.isEmpty();
    }

    /** Starts the searches that are due. */
    public synchronized void startIfDue() {
        startedAt = startedAt.or(() -> Optional.of(now()));
        for (Search search : searches) {
            if (!search.call.isClosed()
                    && (search.hasNotice() || replacement.sharedLineage().isDue() || search.isListingDue())
                    && !search.call.isRunning()
                    && now() - search.call.latest() >= 0) {
                search.call.tryStart(search::run);
            }
        }
        if (replacement.sharedLineage().isCluster() && !sharing.isClosed() && now() - sharing.latest() >= 0) {
            sharing.tryStart(this::share);
        }
    }

    private long share() {
        try {
            replacement.sharedLineage().share();
            replacement.changed();
        } catch (IOException | RuntimeException e) {
            LOG.debug("The members cannot share the list of their backups now", e);
        }
        return now() + SHARE.toNanos();
    }

    private long now() {
        return context.ticker().nanoTime();
    }

    /**
     * Ends the searches.
     *
     * @param closeStores ends requests that hang
     */
    public void close(Runnable closeStores) {
        List<BackgroundCall<?>> calls = new ArrayList<>(calls(search -> true));
        calls.addAll(List.of(sharing, replacement.sharedLineage().following()));
        calls.forEach(BackgroundCall::cancel);
        BackgroundCall.joinClosed(calls, closeStores);
    }

    /** The search at one location. Run by one thread at a time. */
    private final class Search {

        private final Location location;

        /** Each run returns the earliest time of the next run. */
        private final BackgroundCall<Long> call = new BackgroundCall<>(THREAD, now());

        /** Why the search has no result yet, in words that follow "The location X". */
        private volatile Optional<String> doubt = Optional.of("is being searched");

        private volatile Optional<PreexistingBackups> found = Optional.empty();

        private volatile long listedAt = now() - QUIET.toNanos();
        private volatile long pause;
        private long backoff = POLL.toNanos();

        private Search(Location location) {
            this.location = location;
        }

        /** Returns empty unless the whole location must be listed. Until the first backup, each start lists it, since it may be newly mounted. */
        private Optional<ReplacementState> state() {
            return tracker.awaitingRestore()
                    .filter(state -> !state.clear().contains(location) || (found.isEmpty() && !state.backedUp()));
        }

        private boolean hasNotice() {
            return state().isPresent() || tracker.state().noticeCause(location).isPresent();
        }

        private boolean isListingDue() {
            return tracker.state().adoption(location).isPresent()
                    || replacement.haveLossesChanged(location)
                    || replacement.needsScanAfterRestore(location)
                    || now() - listedAt >= Math.max(pause, interval());
        }

        private long interval() {
            if (replacement.detector().isPending(location)) {
                // Soon after the start, since the other members may be starting too, and then less and less often.
                return Math.min(REFRESH.toNanos(), listedAt - createdAt);
            }
            return (hasNotice() || tracker.state().hasNotice() ? REFRESH : QUIET).toNanos();
        }

        private long run() {
            try {
                if (replacement.sharedLineage().askMembers()) {
                    replacement.sharedLineage().share();
                    // Another member may have adopted the suggested backups.
                    if (isListingDue()
                            || !replacement.toRestore().stream()
                                    .map(SuggestedBackup::backup)
                                    .allMatch(tracker::isForeign)) {
                        replacement.detector().meetMembers(location);
                        long begin = now();
                        list();
                        pause = state().isPresent() ? PAUSE_FACTOR * (now() - begin) : 0;
                        listedAt = begin;
                    }
                }
                backoff = POLL.toNanos();
            } catch (IOException | RejectedRequestException | RuntimeException | OutOfMemoryError e) {
                // The check of the locations tells operators why.
                LOG.debug("The search for older backups at {} has failed", location, e);
                backoff = Math.min(2 * backoff, REFRESH.toNanos());
                doubt = doubt.map(before -> "cannot be searched" + reason(e));
                replacement.changed();
            } catch (Error e) {
                LOG.warn("The search for older backups at {} has failed", location, e);
            }
            return now() + backoff;
        }

        private static String reason(Throwable failure) {
            if (failure instanceof IOException io) {
                return ". " + RepositoryFactory.describe(io);
            }
            return failure instanceof RejectedRequestException
                    ? ". " + failure.getMessage()
                    : ". The node tries again by itself.";
        }

        private void list() throws IOException, RejectedRequestException {
            try (BackupRepository repository = repositories.open(location)) {
                try {
                    replacement.scan(repository, false);
                } finally {
                    // List even if the store refuses a write, since the notice must tell what cannot be read.
                    if (state().isPresent() && !Thread.currentThread().isInterrupted()) {
                        listAll(repository);
                    }
                }
            }
            doubt = Optional.empty();
            replacement.changed();
        }

        private void listAll(BackupRepository repository) throws IOException, RejectedRequestException {
            PreexistingBackups older = PreexistingBackups.find(catalog, repository, context, tracker);
            if (older.own().isPresent() && tracker.state().noticeCause(location).isEmpty()) {
                tracker.unindexedBackupFound(location, older.own().get());
                replacement.scan(repository, false);
            }
            found = Optional.of(older);
            tracker.listed(location, older.isNone());
        }
    }
}
