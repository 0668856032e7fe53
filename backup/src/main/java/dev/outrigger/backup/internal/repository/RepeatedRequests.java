package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.Retries.Tries;
import dev.outrigger.backup.internal.names.RepositoryFile;
import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.Repeater;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreProbe;
import java.io.EOFException;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the requests of one job at one location, and tells an outage from a bad file. For that it has a <em>witness</em>: a manifest that
 * the job has read. The name of a manifest never becomes free, so a store that does not return it fails as a whole. Safe for use by many
 * threads.
 */
final class RepeatedRequests implements Repeater {

    private final Location location;
    private final ObjectStore store;
    private final Retries retries;

    private volatile @Nullable ObjectName witness;

    /** @param store that of the location, without retries */
    RepeatedRequests(Location location, ObjectStore store, Retries retries) {
        this.location = location;
        this.store = store;
        this.retries = retries;
    }

    /** Sends a request that writes. No file can be the cause of its failure. */
    @Override
    public <T> T send(String kind, Request<T> request) throws IOException {
        try (Tries tries = begin(kind)) {
            T result = repeat(tries, false, request);
            tries.succeeded();
            return result;
        }
    }

    /** Sends a request that a bad file can fail. */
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
            if (again && found.isEmpty()) {
                requireWitness();
                return request.send(true); // The disk may have come back between the two requests.
            }
            return found;
        });
    }

    Tries begin(String kind) {
        return retries.begin(location, kind);
    }

    /** Sends a request until it succeeds, or its failure is final. */
    <T> T repeat(Tries tries, boolean fileMayFail, Request<T> request) throws IOException {
        for (boolean again = false; ; again = true) {
            try {
                return request.send(again);
            } catch (StoreException | EOFException e) {
                await(tries, fileMayFail, e);
            }
        }
    }

    /** Returns when the request is due again, and throws if it is not repeated. */
    void await(Tries tries, boolean fileMayFail, IOException e) throws IOException {
        if (!(StoreException.of(e) instanceof StoreException failure) || !failure.isWorthRepeating()) {
            throw e;
        }
        boolean isSuspect = fileMayFail && failure.mayConcernOneObject();
        if ((isSuspect && storeAnswers()) ? tries.awaitFile(failure) : tries.awaitStore(failure)) {
            return;
        }
        // Readers record doubt about a file for some kinds of failure. An outage must not look like one of those.
        throw isSuspect && !tries.hasFailedAlone()
                ? new StoreException(StoreException.Kind.WAIT, failure.reason(), location, e)
                : e;
    }

    /** Notes that the store has returned a file of the location. */
    void returned(ObjectName name) {
        if (witness == null
                && RepositoryFile.parse(name)
                        .filter(RepositoryFile.ManifestName.class::isInstance)
                        .isPresent()) {
            witness = name;
        }
    }

    private boolean storeAnswers() throws IOException {
        try {
            if (witness == null) {
                store.list(StoreProbe.PREFIX, "", 1);
            }
            requireWitness();
            return true;
        } catch (StoreException e) {
            return e.isPermanent();
        }
    }

    /** While a disk is mounted again, its mount point is an empty directory. All files seem to be missing then. */
    void requireWitness() throws IOException {
        ObjectName known = witness;
        if (known != null && store.read(known, 1).isEmpty()) {
            throw new StoreException(
                    StoreException.Kind.WAIT,
                    "the location has lost the file " + known + ". Check whether its disk is mounted",
                    location,
                    null);
        }
    }
}
