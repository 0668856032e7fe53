package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tests one location regularly. The tests run in the background, since a disk or a store may hang. Safe for use by many threads.
 *
 * <p>The first test writes, and so does each test after a failed test, backup or request. All other tests only read.
 */
final class LocationAccessMonitor {

    private static final Log LOG = Log.of("outrigger.backup");

    static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofSeconds(30);

    /** A test counts as failed while the store is silent for longer. One that gets answers may take any time, as it does under throttling. */
    static final Duration MAX_DURATION = Duration.ofSeconds(15);

    /** The causes for which the exception is logged too, because it says more than our own message. */
    private static final Set<IoCause> NEED_DETAILS = Set.of(IoCause.UNKNOWN, IoCause.UNTRUSTED, IoCause.TLS);

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 20;

    private static final int MAX_DETAIL_CHARS = 1_000;

    private final Location location;
    private final boolean onlyRead;
    private final RepositoryFactory repositories;
    private final WrittenLocations history;
    private final TaskQueue queue;
    private final LongSupplier nanoTime;
    private final BackgroundCall<Optional<Finding>> call =
            new BackgroundCall<>("outrigger-backup-location", Optional.empty());

    // Guarded by this.
    private long changedAt;
    private StoreWaitTracker storeWaits = StoreWaitTracker.NONE;
    private Optional<WrittenLocations.Write> knownWrite = Optional.empty();
    private boolean requestFailed;

    /** Whether a failed request was the reason for the latest test. */
    private boolean afterRequest;

    /**
     * The result of a test.
     *
     * @param failure why no backup can be written, or read; for clients
     * @param warnings what works, but costs money
     */
    record Finding(Optional<Diagnosis> failure, List<String> warnings) {

        private static Finding failed(Diagnosis failure) {
            return new Finding(Optional.of(failure), List.of());
        }
    }

    LocationAccessMonitor(Location location, boolean onlyRead, JobServices services, WrittenLocations history) {
        this.location = location;
        this.onlyRead = onlyRead;
        this.repositories = services.repositories();
        this.history = history;
        this.queue = services.queue();
        this.nanoTime = services.nanoTime();
    }

    Location location() {
        return location;
    }

    boolean isOnlyRead() {
        return onlyRead;
    }

    BackgroundCall<Optional<Finding>> call() {
        return call;
    }

    synchronized void requestFailed() {
        requestFailed = true;
    }

    /** Starts a test if one is due. A backup or a request that contradicts the last test makes the next one due. */
    synchronized void startIfDue() {
        if (call.isRunning()) {
            return;
        }
        Optional<Finding> last = call.latest();
        Optional<WrittenLocations.Write> write = history.latestWrite(location, queue::isStalled);
        boolean failed = last.flatMap(Finding::failure).isPresent();
        // A client may repeat a request that fails for a reason of its own, such as a forbidden prefix.
        boolean byRequest = requestFailed && !failed && (!afterRequest || hasLasted(INTERVAL_AFTER_FAILURE));
        boolean contradicts = byRequest
                || (!write.equals(knownWrite)
                        && write.filter(latest -> latest.succeeded() == failed).isPresent());
        knownWrite = write;
        if (last.isEmpty() || contradicts || hasLasted(failed ? INTERVAL_AFTER_FAILURE : INTERVAL)) {
            Depth depth = onlyRead
                    ? Depth.READ
                    : last.isEmpty() ? Depth.FIRST_WRITE : failed || contradicts ? Depth.WRITE : Depth.READ;
            StoreWaitTracker waits = new StoreWaitTracker(nanoTime);
            call.tryStart(() -> Optional.of(end(waits.run(() -> waits.call(() -> run(depth))))));
            storeWaits = waits;
            requestFailed = false;
            afterRequest = byRequest;
            changedAt = nanoTime.getAsLong();
        }
    }

    private enum Depth {
        READ,
        /** Writes to detect the capabilities of the store, and shares the result with the first job. */
        FIRST_WRITE,
        WRITE
    }

    private boolean hasLasted(Duration duration) {
        return nanoTime.getAsLong() - changedAt >= duration.toNanos();
    }

    private Finding run(Depth depth) {
        try {
            return tryHereOrBelow(depth);
        } catch (RejectedRequestException e) {
            return Finding.failed(e.diagnosis());
        } catch (IOException | RuntimeException | Error e) {
            Diagnosis diagnosis = diagnose(e);
            Finding failed = Finding.failed(diagnosis);
            if (isNews(failed)) {
                logDetails(e, diagnosis.refersToLog());
            }
            return failed;
        }
    }

    /** Each new cause of a failing check is logged anyway, with its remedy. This adds only details, such as the message of the store. */
    private void logDetails(Throwable failure, boolean isPromised) {
        if (isPromised || !(failure instanceof StoreException)) {
            LOG.warn("The location {} cannot be used", location, failure);
        } else if (failure.getCause() != null && NEED_DETAILS.contains(IoCause.of(failure.getCause()))) {
            Stream.iterate(failure.getCause(), Objects::nonNull, Throwable::getCause)
                    .limit(MAX_CAUSES)
                    .reduce((outer, inner) -> inner)
                    .ifPresent(root -> LOG.info(
                            "The test of {} has failed with {}",
                            location,
                            Excerpt.of(root.toString(), MAX_DETAIL_CHARS)));
        }
    }

    /** If the store refuses a root, tests the location of the latest backup instead, because permissions may be granted only below the root. */
    private Finding tryHereOrBelow(Depth depth) throws IOException, RejectedRequestException {
        try {
            return tryAt(location, depth);
        } catch (StoreException e) {
            Optional<Location> below =
                    history.latestSuccess(location).filter(other -> e.isPermanent() && !other.equals(location));
            return tryAt(below.orElseThrow(() -> e), depth);
        }
    }

    private Finding tryAt(Location place, Depth depth) throws IOException, RejectedRequestException {
        try (BackupRepository repository = repositories.open(place)) {
            if (depth == Depth.READ) {
                repository.tryListing();
            } else if (depth == Depth.FIRST_WRITE) {
                repositories.capabilities(repository);
            } else {
                repositories.probeAgain(repository);
            }
            Stream<StoreCaveat> caveats = onlyRead ? Stream.empty() : repository.caveats().stream();
            return new Finding(
                    Optional.empty(), caveats.map(StoreCaveat::warning).toList());
        }
    }

    private Diagnosis diagnose(Throwable failure) {
        if (!(failure instanceof StoreException store)) {
            return failure instanceof IOException io
                    ? RepositoryFactory.diagnose(io)
                    : new Diagnosis("The test of the location has failed unexpectedly.", "").andLogHas("the error");
        }
        Diagnosis diagnosis = store.diagnosis();
        return !onlyRead && diagnosis.denied()
                ? diagnosis.and(
                        "If this node can read there and should never write, list the location in the setting backup-only-read instead,"
                                + " together with all others that it only reads")
                : diagnosis;
    }

    private boolean isNews(Finding finding) {
        return !call.isClosed() && !call.latest().equals(Optional.of(finding));
    }

    private synchronized Finding end(Finding finding) {
        if (isNews(finding)) {
            finding.warnings().forEach(warning -> LOG.warn("Backups at {}: {}", location, warning));
        }
        changedAt = nanoTime.getAsLong();
        return finding;
    }

    /** Returns the latest result, or a failure if the running test hangs. Empty during the first test. */
    synchronized Optional<Finding> finding() {
        Optional<Finding> last = call.latest();
        if (call.isRunning()
                && storeWaits.isSilentFor(MAX_DURATION)
                && last.flatMap(Finding::failure).isEmpty()) {
            if (storeWaits.wasThrottledWithin(MAX_DURATION)) {
                return Optional.of(Finding.failed(Diagnosis.ofThrottling("The store keeps refusing")));
            }
            String remedy = location instanceof FileLocation
                    ? "Check the disk or the file server."
                    : "Check s3-endpoint, that the store is running, and that no firewall drops the traffic.";
            String cause = "It has not answered for " + MAX_DURATION.toSeconds() + " s.";
            return Optional.of(Finding.failed(new Diagnosis(cause, remedy)));
        }
        return last;
    }
}
