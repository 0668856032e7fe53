package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.repository.RetryingListing.Listing;
import dev.outrigger.backup.internal.store.ChunkedBytes;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.RequestRepeater;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The store as one attempt at a job, or one request of a client, sees it. Each call that can block is reported to a {@link StoreWaitTracker}, also those
 * of sinks and streams. A request that meets an outage is repeated in place, as long as the {@link Retries} allow. Its users need no code for that,
 * since to them it is only a slow store. Safe for use by many threads.
 *
 * <p>Only this store waits for the end of an outage. Below it, the client of a bucket makes the few attempts of {@code S3Settings}, and paces the
 * requests while the bucket throttles.
 */
final class RetryingStore extends ReadForwardingStore {

    private final RetryingRequests requests;
    private final int maxParallelRequests;
    private final Consumer<ObjectName> changed;

    private RetryingStore(
            ObjectStore store, RetryingRequests requests, int maxParallelRequests, Consumer<ObjectName> changed) {
        super(store);
        this.requests = requests;
        this.maxParallelRequests = maxParallelRequests;
        this.changed = changed;
    }

    /**
     * Opens a store without retries, for the work that this thread does.
     *
     * @param changed called after each write or removal of a file of the location itself, since a failed one can take effect too
     */
    static ObjectStore open(
            RepositoryFactory.StoreOpener opener,
            Location location,
            int maxParallelRequests,
            Consumer<ObjectName> changed)
            throws IOException {
        StoreWaitTracker waits = StoreWaitTracker.current();
        return of(location, waits.call(() -> opener.open(location)), Retries.NONE, waits, maxParallelRequests, changed);
    }

    /** @param store is closed with the returned store. Any retries that it already has are replaced */
    static ObjectStore of(Location location, ObjectStore store, Retries retries) {
        return store instanceof RetryingStore opened
                ? of(
                        location,
                        opened.store,
                        retries,
                        opened.requests.waits(),
                        opened.maxParallelRequests,
                        opened.changed)
                : of(location, store, retries, StoreWaitTracker.NONE, Integer.MAX_VALUE, name -> {});
    }

    private static ObjectStore of(
            Location location,
            ObjectStore store,
            Retries retries,
            StoreWaitTracker waits,
            int maxParallelRequests,
            Consumer<ObjectName> changed) {
        // Work that nobody waits for any more is always in a hurry. The question itself shows that the store throttles.
        ObjectStore watched = store.forCaller(waits::markActive, () -> {
            waits.markThrottled();
            return waits.hasEnded() || retries.mustHurry();
        });
        return new RetryingStore(
                watched, new RetryingRequests(location, watched, retries, waits), maxParallelRequests, changed);
    }

    /** Returns a store without its retries. */
    static ObjectStore plain(ObjectStore store) {
        return store instanceof RetryingStore retrying
                ? new RetryingStore(
                        retrying.store,
                        retrying.requests.withoutRetries(),
                        retrying.maxParallelRequests,
                        retrying.changed)
                : store;
    }

    /** Notes a failure of the {@linkplain #plain plain} store. The disk may be unmounted since, so missing files are in doubt. */
    void plainHasFailed() {
        requests.failedOutside();
    }

    /** Notes a file that the job has read through another store. */
    void hasSeen(ObjectName name) {
        requests.exists(name);
    }

    @Override
    public ObjectSink create(ObjectName name, long maxBytes) throws IOException {
        return new Sink(name, requests.send("create", again -> store.create(name, maxBytes, requests)));
    }

    @Override
    public ObjectSink createWith(ObjectName name, long maxBytes, Content content) throws IOException {
        if (!requests.repeats()) {
            return super.createWith(name, maxBytes, content);
        }
        RequestRepeater.Request<ObjectSink> begin = again -> plain(this).createWith(name, maxBytes, content);
        return new RetryingSink(
                name,
                requests.send("create", begin),
                first -> putOnce("write list", name, content, again -> {
                    if (!again) {
                        return first.commit();
                    }
                    RetryingSink.abandon(first);
                    try (ObjectSink sink = begin.send(true)) {
                        return sink.commit();
                    }
                }));
    }

    /** Tracks outages separately for each order of magnitude of the length, because a poor link or a proxy may let only small pieces pass. */
    @Override
    public StoredObject putPiece(ObjectName name, ChunkedBytes content) throws IOException {
        String kind = "write piece of " + Long.highestOneBit(content.length());
        return putOnce(kind, name, content::writeTo, again -> store.putPiece(name, content));
    }

    @Override
    public StoredObject putIfAbsent(ObjectName name, byte[] content) throws IOException {
        StoredObject written = change(
                name,
                () -> putOnce("write", name, out -> out.write(content), again -> store.putIfAbsent(name, content)));
        requests.exists(name);
        return written;
    }

    /** Writes a new object. If a retry finds the name taken, checks whether an earlier try has succeeded and only its reply was lost. */
    private StoredObject putOnce(
            String kind, ObjectName name, Content content, RequestRepeater.Request<StoredObject> put)
            throws IOException {
        return requests.send(kind, again -> {
            try {
                return put.send(again);
            } catch (ObjectExistsException e) {
                if (!again) {
                    throw e;
                }
                return LostWriteReplyCheck.find(store, name, content).orElseThrow(() -> e);
            }
        });
    }

    @Override
    public StoredObject replace(ObjectName name, byte[] content) throws IOException {
        return change(name, () -> requests.send("replace", again -> store.replace(name, content)));
    }

    private <T> T change(ObjectName name, IoCall<T> request) throws IOException {
        try {
            return request.run();
        } finally {
            changed.accept(name);
        }
    }

    @Override
    <T> Optional<T> lookUp(ObjectName name, IoCall<Optional<T>> request) throws IOException {
        return requests.find("stat " + name, again -> request.run());
    }

    @Override
    Optional<InputStream> open(ObjectName name, IoCall<Optional<InputStream>> request) throws IOException {
        return requests.find("open " + name, again -> request.run())
                .map(in -> new RetryingInputStream(in, name, requests));
    }

    @Override
    public Optional<byte[]> read(ObjectName name, int maxBytes) throws IOException {
        Optional<byte[]> content = requests.find("read " + name, again -> store.read(name, maxBytes));
        if (content.isPresent()) {
            requests.exists(name);
        }
        return content;
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        return requests.ask("list " + prefix, again -> {
            if (requests.mayBeUnmounted(again)) {
                requests.requireWitness();
            }
            return store.list(prefix, after, limit);
        });
    }

    @Override
    public void forEach(Visitor visitor) throws IOException {
        visit("", store::forEach, visitor);
    }

    @Override
    void visit(String prefix, Listing listing, Visitor visitor) throws IOException {
        RetryingListing.run(requests, prefix, listing, visitor);
    }

    @Override
    public List<Location> children(int limit) throws IOException {
        return requests.ask("list children", again -> store.children(limit));
    }

    @Override
    public ObjectStore pieces() throws IOException {
        return new RetryingStore(requests.waits().call(store::pieces), requests, maxParallelRequests, piece -> {});
    }

    @Override
    public Function<ObjectName, Optional<StoredObject>> quickLookup() {
        Function<ObjectName, Optional<StoredObject>> lookup = requests.waits().call(store::quickLookup);
        return name -> requests.waits().call(() -> lookup.apply(name));
    }

    @Override
    public int parallelRequests() {
        return Math.min(maxParallelRequests, store.parallelRequests());
    }

    @Override
    public SendLimits sendLimits() {
        return store.sendLimits();
    }

    @Override
    public void delete(ObjectName name) throws IOException {
        change(
                name,
                () -> requests.ask("delete " + name, again -> {
                    store.delete(name);
                    return true;
                }));
    }

    /** Needs no retries, since {@link #delete} has them for the names that remain. */
    @Override
    public List<ObjectName> tryDelete(List<ObjectName> names) throws IOException {
        try {
            return requests.once(() -> store.tryDelete(names));
        } finally {
            names.forEach(changed);
        }
    }

    @Override
    public Set<ObjectName> unfinished() throws IOException {
        return requests.ask("list unfinished", again -> store.unfinished());
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) throws IOException {
        return requests.ask("remove unfinished", again -> store.removeUnfinished(prefix, dryRun));
    }

    @Override
    public void removeUnfinished(Collection<ObjectName> names) throws IOException {
        requests.ask("remove unfinished", again -> {
            store.removeUnfinished(names);
            return true;
        });
    }

    /** Probes without retries, since routes and health checks wait for a running probe. */
    @Override
    public StoreCapabilities probe(String owner) throws IOException {
        return requests.once(() -> store.probe(owner));
    }

    /** Reports the calls of a sink, which repeats its requests itself. */
    private final class Sink extends ObjectSink {

        private final ObjectName file;
        private final ObjectSink sink;

        Sink(ObjectName name, ObjectSink sink) {
            super(name);
            this.file = name;
            this.sink = sink;
        }

        @Override
        protected void append(byte[] bytes, int offset, int length) throws IOException {
            requests.runOnce(() -> sink.write(bytes, offset, length));
        }

        @Override
        protected StoredObject complete() throws IOException {
            return change(file, () -> requests.once(sink::commit));
        }

        @Override
        protected void release(boolean committed) throws IOException {
            requests.waits().call(() -> {
                sink.close();
                return true;
            });
        }
    }
}
