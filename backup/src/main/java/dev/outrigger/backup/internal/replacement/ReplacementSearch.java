package dev.outrigger.backup.internal.replacement;

import dev.outrigger.backup.internal.catalog.BackupPage;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.Repositories;
import dev.outrigger.backup.store.ExplainedException;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import dev.outrigger.text.Sentences;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Looks for the backups that a replacement may need, and keeps its note up to date. A location is searched on a thread of its own, which ends
 * with the search, so one that hangs delays no other. Safe for use by many threads; only {@link #noteBeforeBackup} and {@link #close} block.
 */
public final class ReplacementSearch {

    private static final Log LOG = Log.of("outrigger.backup");

    /** How often the other members are asked while there is a note, and the first delay after a failure. */
    private static final Duration POLL = Duration.ofSeconds(2);

    /** How often a location is listed again while there is a note, since its backups can be deleted or found damaged. */
    private static final Duration REFRESH = Duration.ofMinutes(1);

    /** A large location is listed less often: the pause is so many times as long as the listing. */
    private static final int PAUSE_FACTOR = 100;

    /** How long a backup waits for the first search at other locations than its own. */
    private static final Duration FIRST_SEARCH_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Replacement replacement;
    private final BackupContext context;
    private final Repositories repositories;
    private final List<Search> searches;
    private final AtomicBoolean logged = new AtomicBoolean();

    /** Guarded by this. */
    private boolean closed;

    /** Lists a page of the backups at a location. */
    @FunctionalInterface
    public interface Catalog {

        BackupPage list(Location location, int limit, Optional<String> cursor)
                throws IOException, RejectedRequestException;
    }

    /**
     * Starts nothing.
     *
     * @param onlyRead tells where the node writes no backups
     */
    public ReplacementSearch(
            Replacement replacement, BackupContext context, Repositories repositories, Predicate<Location> onlyRead) {
        this.replacement = replacement;
        this.context = context;
        this.repositories = repositories;
        this.searches = replacement.locations().stream()
                .map(location -> new Search(location, onlyRead.test(location)))
                .toList();
    }

    /** Returns the note as far as the locations were searched. */
    public Optional<ReplacementNote> note() {
        return replacement
                .stateOfNote()
                .flatMap(state -> ReplacementNote.of(
                        state.since(),
                        context.writer(),
                        searches.stream()
                                .filter(search -> !state.clear().contains(search.location))
                                .flatMap(search -> search.result().stream())
                                .toList(),
                        context.dismissRequest()));
    }

    /** Says for each location that may have backups of the own writer why that is not known yet. */
    List<String> unsearched() {
        Optional<ReplacementState> state = replacement.stateOfNote();
        return searches.stream()
                .filter(search -> state.isPresent() && !state.get().clear().contains(search.location))
                .flatMap(search ->
                        search.doubt.map(why -> Sentences.join("The location " + search.location + " " + why)).stream())
                .toList();
    }

    /**
     * Returns the note to a backup, which may begin before the first search has ended.
     *
     * @throws IOException if the location of the backup cannot be searched now
     */
    public Optional<ReplacementNote> noteBeforeBackup(Location target) throws IOException {
        Interrupts.join(startFirstSearches(), FIRST_SEARCH_TIMEOUT);
        for (Search search : searches) {
            if (search.location.equals(target) && lacksResult(search)) {
                try {
                    replacement.askMembers();
                    search.list();
                } catch (RejectedRequestException e) {
                    throw new ExplainedException(String.valueOf(e.getMessage()), e);
                }
            }
        }
        return note();
    }

    private synchronized List<Thread> startFirstSearches() {
        startIfDue();
        return searches.stream()
                .filter(this::lacksResult)
                .flatMap(search -> search.thread.stream())
                .toList();
    }

    private boolean lacksResult(Search search) {
        return search.state().isPresent() && replacement.found(search.location).isEmpty();
    }

    /** Starts the searches that are due. */
    public synchronized void startIfDue() {
        for (Search search : searches) {
            if (!closed
                    && (search.state().isPresent() || replacement.hasToolRestoreFor(search.location))
                    && search.thread.filter(Thread::isAlive).isEmpty()
                    && now() - search.nextRun >= 0) {
                Thread thread = new Thread(search, "outrigger-backup-search");
                thread.setDaemon(true);
                search.thread = Optional.of(thread);
                thread.start();
            }
        }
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
        List<Thread> threads;
        synchronized (this) {
            closed = true;
            threads =
                    searches.stream().flatMap(search -> search.thread.stream()).toList();
        }
        threads.forEach(Thread::interrupt);
        closeStores.run();
        Interrupts.join(threads, CLOSE_TIMEOUT);
    }

    /** The search at one location. Run by one thread at a time. */
    private final class Search implements Runnable {

        private final Location location;
        private final boolean onlyRead;

        /** Guarded by the enclosing object. */
        private Optional<Thread> thread = Optional.empty();

        /** Why the location may have older backups of the own writer, as the rest of a sentence about it. */
        private volatile Optional<String> doubt = Optional.of("is being searched");

        /** Whether a listing has failed although the own writer is known to have had backups here. */
        private volatile boolean hasUnlistedOwn;

        private volatile long nextRun = now();
        private long nextListing = nextRun;
        private long backoff = POLL.toNanos();

        private Search(Location location, boolean onlyRead) {
            this.location = location;
            this.onlyRead = onlyRead;
        }

        /** Returns empty if there is nothing to search for. A location that may fill is searched once in each process. */
        private Optional<ReplacementState> state() {
            return replacement
                    .stateOfNote()
                    .filter(state -> !state.clear().contains(location)
                            || (replacement.found(location).isEmpty() && state.mayFill(location)));
        }

        private Optional<OlderBackups> result() {
            return replacement
                    .found(location)
                    .or(() -> Optional.of(OlderBackups.UNLISTED_OWN).filter(any -> hasUnlistedOwn));
        }

        @Override
        public void run() {
            try {
                settleToolRestores();
                if (replacement.askMembers() && state().isPresent() && now() - nextListing >= 0) {
                    long begin = now();
                    list();
                    nextListing = now() + Math.max(REFRESH.toNanos(), PAUSE_FACTOR * (now() - begin));
                }
                backoff = POLL.toNanos();
            } catch (IOException | RejectedRequestException | RuntimeException | OutOfMemoryError e) {
                // The check of the locations tells operators why.
                LOG.debug("The search for older backups at {} has failed", location, e);
                backoff = Math.min(2 * backoff, REFRESH.toNanos());
                doubt = doubt.map(before -> "cannot be searched" + reason(e));
                replacement.changed();
            }
            nextRun = now() + backoff;
        }

        private static String reason(Throwable failure) {
            if (failure instanceof IOException io) {
                return ". " + Repositories.describe(io);
            }
            return failure instanceof RejectedRequestException
                    ? ". " + failure.getMessage()
                    : ". The node tries again by itself.";
        }

        private void settleToolRestores() throws IOException, RejectedRequestException {
            if (replacement.hasToolRestoreFor(location)) {
                try (BackupRepository repository = repositories.open(location)) {
                    replacement.settleToolRestores(repository, onlyRead);
                }
            }
        }

        private void list() throws IOException, RejectedRequestException {
            try (BackupRepository repository = repositories.open(location)) {
                tryToHold(repository);
                Optional<ReplacementState> state = state();
                if (state.isEmpty()) {
                    return;
                }
                OlderBackups older = find(repository, state.get());
                boolean isHeld = state.get().held().contains(location);
                replacement.found(location, older);
                replacement.searched(location, older.isNone() && (onlyRead || isHeld));
                doubt = Optional.empty();
            }
            replacement.changed();
            replacement.endIfRestored();
            note().filter(any -> !logged.getAndSet(true))
                    .ifPresent(note -> note.headline()
                            .ifPresentOrElse(
                                    headline -> LOG.warn("{}. {}", headline, note.message()),
                                    () -> LOG.info("{}", note.message())));
        }

        private OlderBackups find(BackupRepository repository, ReplacementState state)
                throws IOException, RejectedRequestException {
            boolean hadOwn =
                    result().isEmpty() && new StoredRecords(repository, context, state).hadOwnBackups(Set.of());
            try {
                return replacement.find(repository, state);
            } catch (IOException e) {
                // Only the manifests may be out of reach, which the check of the locations does not notice.
                hasUnlistedOwn = hasUnlistedOwn || hadOwn;
                throw e;
            }
        }

        /** A node that may only read needs the note too. No backup begins without the hold. */
        private void tryToHold(BackupRepository repository) {
            try {
                if (!onlyRead) {
                    replacement.hold(repository);
                }
            } catch (IOException e) {
                LOG.debug("The older backups at {} have no hold yet", location, e);
            }
        }
    }
}
