package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.Retries.Tries;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.disk.IoAction;
import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.RequestRepeater;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreProbe;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Sends the requests of one job or client to one location, and reports each try to a {@link StoreWaitTracker}. Repeats them as the {@link Retries}
 * allow, and tells an outage from a bad file. For that it has a <em>witness</em>: a backup whose manifest or lock the job has seen. A lock is removed
 * only when there is a manifest, whose name never becomes free. So a store that returns neither fails as a whole. Safe for use by many threads.
 */
final class RetryingRequests implements RequestRepeater {

    private final Location location;
    private final ObjectStore store;
    private final Retries retries;
    private final StoreWaitTracker waits;

    /** The manifest of the witness, or its lock and then its manifest. */
    private volatile List<ObjectName> witness = List.of();

    private volatile boolean hasFailedOutside;

    /** @param store the store of the location, without retries */
    RetryingRequests(Location location, ObjectStore store, Retries retries, StoreWaitTracker waits) {
        this.location = location;
        this.store = store;
        this.retries = retries;
        this.waits = waits;
    }

    StoreWaitTracker waits() {
        return waits;
    }

    boolean repeats() {
        return retries.isEnabled();
    }

    /** Returns the requests of the same caller that are sent only once. */
    RetryingRequests withoutRetries() {
        return new RetryingRequests(location, store, Retries.NONE, waits);
    }

    /** Sends a request once, unless nobody waits for the work any more. */
    <T> T once(IoCall<T> request) throws IOException {
        if (waits.hasEnded()) {
            throw new StoreException(StoreException.Kind.WAIT, "The store has answered too late.", "Try again.");
        }
        return waits.call(request::run);
    }

    void runOnce(IoAction request) throws IOException {
        once(() -> {
            request.run();
            return true;
        });
    }

    /** Sends a request that writes. No file can be the cause of its failure. */
    @Override
    public <T> T send(String kind, Request<T> request) throws IOException {
        try (Tries tries = begin(kind)) {
            T result = repeat(tries, false, again -> {
                if (mayBeUnmounted(again)) {
                    requireWitness();
                }
                return request.send(again);
            });
            tries.succeeded();
            return result;
        }
    }

    /** Sends a request that can fail because of one bad file. */
    <T> T ask(String kind, Request<T> request) throws IOException {
        try (Tries tries = begin(kind)) {
            T result = repeat(tries, true, request);
            tries.succeeded();
            return result;
        }
    }

    /** Sends a request for a file that may be missing. */
    <T> Optional<T> find(String kind, Request<Optional<T>> request) throws IOException {
        return ask(kind, again -> {
            Optional<T> found = request.send(again);
            if (found.isEmpty() && mayBeUnmounted(again)) {
                requireWitness();
                return request.send(true); // The disk may have come back between the two requests.
            }
            return found;
        });
    }

    /** Records that a request which the job sent without retries has failed. */
    void failedOutside() {
        hasFailedOutside = true;
    }

    /** Tells whether the disk may have been unmounted: this request is a retry, one without retries has failed, or another thread waits. */
    boolean mayBeUnmounted(boolean again) {
        return repeats() && (again || hasFailedOutside || retries.isWaiting());
    }

    Tries begin(String kind) {
        return retries.begin(location, kind);
    }

    /** Sends a request until it succeeds, or its failure is final. */
    <T> T repeat(Tries tries, boolean fileMayFail, Request<T> request) throws IOException {
        for (boolean again = false; ; again = true) {
            boolean isRepeated = again;
            try {
                return once(() -> request.send(isRepeated));
            } catch (StoreException | EOFException e) {
                await(tries, fileMayFail, e);
            }
        }
    }

    /** Returns when the request is due again, and throws if it is not repeated. */
    void await(Tries tries, boolean fileMayFail, IOException e) throws IOException {
        if (!repeats() || !(StoreException.of(e) instanceof StoreException failure) || !failure.isWorthRepeating()) {
            throw e;
        }
        boolean isSuspect = fileMayFail && failure.mayConcernOneObject();
        if ((isSuspect && storeAnswers()) ? tries.awaitFile(failure) : tries.awaitStore(failure)) {
            return;
        }
        // For some kinds of failure, readers record the file as unreadable. An outage must not look like one of those.
        throw isSuspect && !tries.hasFailedAlone()
                ? new StoreException(StoreException.Kind.WAIT, failure.diagnosis(), e)
                : e;
    }

    /** Notes that the store has returned or written a file of the location. */
    void exists(ObjectName name) {
        if (witness.size() == 1) {
            return;
        }
        RepositoryFileName.parse(name).ifPresent(file -> {
            if (file instanceof RepositoryFileName.ManifestName) {
                witness = List.of(name);
            } else if (file instanceof RepositoryFileName.LockName lock && witness.isEmpty()) {
                witness = List.of(name, new BackupNames(lock.id()).manifest());
            }
        });
    }

    private boolean storeAnswers() throws IOException {
        try {
            runOnce(witness.isEmpty() ? () -> store.list(StoreProbe.PREFIX, "", 1) : this::requireWitness);
            return true;
        } catch (StoreException e) {
            return e.isPermanent();
        }
    }

    /**
     * Throws if the witness has vanished. While a disk is being remounted, its mount point is an empty directory. All files seem to be missing then,
     * and a write goes to another disk.
     */
    void requireWitness() throws IOException {
        List<ObjectName> known = witness;
        for (ObjectName name : known) {
            if (store.read(name, 1).isPresent()) {
                return;
            }
        }
        if (!known.isEmpty()) {
            throw new StoreException(
                    StoreException.Kind.WAIT,
                    "The file " + known.get(0) + " has vanished from " + location,
                    "Check that the disk is mounted, and that no other program deletes files there.");
        }
    }
}
