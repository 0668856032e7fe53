package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.internal.disk.IoAction;
import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.repository.RetryingListing.Listing;
import dev.outrigger.backup.store.ChunkedBytes;
import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectSink;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.PatientStore;
import dev.outrigger.backup.store.ReportingStore;
import dev.outrigger.backup.store.RequestRepeater;
import dev.outrigger.backup.store.Resumable;
import dev.outrigger.backup.store.StoreCapabilities;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reports each call that can block to a {@link StoreWaitTracker}, also those of sinks and streams, and each write or removal to a listener. Safe for
 * use by many threads.
 */
final class WaitTrackingStore extends ReadForwardingStore implements PatientStore {

    private final StoreWaitTracker storeWaits;
    private final int maxParallelRequests;
    private final Consumer<ObjectName> changed;

    private WaitTrackingStore(
            ObjectStore store, StoreWaitTracker storeWaits, int maxParallelRequests, Consumer<ObjectName> changed) {
        super(store);
        this.maxParallelRequests = maxParallelRequests;
        this.storeWaits = storeWaits;
        this.changed = changed;
    }

    /**
     * Opens a store for the work that this thread does.
     *
     * @param changed called after each try to change a file of the location itself, since a failed one can take effect too
     */
    static ObjectStore open(
            RepositoryFactory.StoreOpener opener,
            Location location,
            int maxParallelRequests,
            Consumer<ObjectName> changed)
            throws IOException {
        StoreWaitTracker storeWaits = StoreWaitTracker.current();
        ObjectStore store = storeWaits.call(() -> opener.open(location));
        return new WaitTrackingStore(
                        store instanceof ReportingStore reporting
                                ? reporting.reportingTo(storeWaits::markActive)
                                : store,
                        storeWaits,
                        maxParallelRequests,
                        changed)
                .hurriedBy(() -> false);
    }

    /** Work that nobody waits for any more is always in a hurry. The question itself shows that the store throttles. */
    @Override
    public ObjectStore hurriedBy(BooleanSupplier mustStop) {
        return store instanceof PatientStore patient
                ? new WaitTrackingStore(
                        patient.hurriedBy(() -> {
                            storeWaits.markThrottled();
                            return storeWaits.hasEnded() || mustStop.getAsBoolean();
                        }),
                        storeWaits,
                        maxParallelRequests,
                        changed)
                : this;
    }

    @Override
    public ObjectSink create(ObjectName name, long maxBytes) throws IOException {
        return new Sink(name, ask(() -> store.create(name, maxBytes)));
    }

    @Override
    public ObjectSink create(ObjectName name, long maxBytes, RequestRepeater repeater) throws IOException {
        return new Sink(name, ask(() -> store.create(name, maxBytes, repeater)));
    }

    @Override
    public void force() throws IOException {
        send(store::force);
    }

    @Override
    public StoredObject putPiece(ObjectName name, ChunkedBytes content) throws IOException {
        return ask(() -> store.putPiece(name, content));
    }

    @Override
    public StoredObject putIfAbsent(ObjectName name, byte[] content) throws IOException {
        return change(name, () -> store.putIfAbsent(name, content));
    }

    @Override
    public StoredObject replace(ObjectName name, byte[] content) throws IOException {
        return change(name, () -> store.replace(name, content));
    }

    @Override
    <T> Optional<T> lookUp(ObjectName name, IoCall<Optional<T>> request) throws IOException {
        return ask(request::run);
    }

    @Override
    Optional<InputStream> open(ObjectName name, IoCall<Optional<InputStream>> request) throws IOException {
        return ask(request::run).map(this::watchedInput);
    }

    @Override
    public Optional<byte[]> read(ObjectName name, int maxBytes) throws IOException {
        return ask(() -> store.read(name, maxBytes));
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        return ask(() -> store.list(prefix, after, limit));
    }

    @Override
    public void forEach(Visitor visitor) throws IOException {
        visit("", store::forEach, visitor);
    }

    @Override
    void visit(String prefix, Listing listing, Visitor visitor) throws IOException {
        send(() -> listing.forEach(watched(visitor)));
    }

    @Override
    public List<Location> children(int limit) throws IOException {
        return ask(() -> store.children(limit));
    }

    @Override
    public void delete(ObjectName name) throws IOException {
        change(name, asCall(() -> store.delete(name)));
    }

    @Override
    public Set<ObjectName> unfinished() throws IOException {
        return ask(store::unfinished);
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) throws IOException {
        return ask(() -> store.removeUnfinished(prefix, dryRun));
    }

    @Override
    public void removeUnfinished(Collection<ObjectName> names) throws IOException {
        send(() -> store.removeUnfinished(names));
    }

    @Override
    public StoreCapabilities probe(String owner) throws IOException {
        return ask(() -> store.probe(owner));
    }

    @Override
    public Function<ObjectName, Optional<StoredObject>> quickLookup() {
        Function<ObjectName, Optional<StoredObject>> lookup = storeWaits.call(store::quickLookup);
        return name -> storeWaits.call(() -> lookup.apply(name));
    }

    @Override
    public ObjectStore pieces() throws IOException {
        return new WaitTrackingStore(storeWaits.call(store::pieces), storeWaits, maxParallelRequests, piece -> {});
    }

    @Override
    public int parallelRequests() {
        return Math.min(maxParallelRequests, store.parallelRequests());
    }

    @Override
    public SendLimits sendLimits() {
        return store.sendLimits();
    }

    private static StoreWaitTracker.Call<Boolean, IOException> asCall(IoAction action) {
        return () -> {
            action.run();
            return true;
        };
    }

    private void send(IoAction request) throws IOException {
        ask(asCall(request));
    }

    private <T> T change(ObjectName name, StoreWaitTracker.Call<T, IOException> request) throws IOException {
        try {
            return ask(request);
        } finally {
            changed.accept(name);
        }
    }

    private <T> T ask(StoreWaitTracker.Call<T, IOException> request) throws IOException {
        if (storeWaits.hasEnded()) {
            throw new StoreException(StoreException.Kind.WAIT, "The store has answered too late.", "Try again.");
        }
        return storeWaits.call(request);
    }

    private Visitor watched(Visitor visitor) {
        return object -> storeWaits.callBack(() -> {
            visitor.visit(object);
            return true;
        });
    }

    private InputStream watchedInput(InputStream in) {
        return in instanceof Resumable source ? new ResumableInput(in, source) : new Input(in);
    }

    private class Input extends BlockInputStream {

        private final InputStream in;

        Input(InputStream in) {
            this.in = in;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return ask(() -> in.read(bytes, offset, length));
        }

        @Override
        public void close() throws IOException {
            storeWaits.call(asCall(in::close));
        }
    }

    private final class ResumableInput extends Input implements Resumable {

        private final Resumable source;

        ResumableInput(InputStream in, Resumable source) {
            super(in);
            this.source = source;
        }

        @Override
        public void resume() throws IOException {
            send(source::resume);
        }
    }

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
            send(() -> sink.write(bytes, offset, length));
        }

        @Override
        protected StoredObject complete() throws IOException {
            return change(file, sink::commit);
        }

        @Override
        protected void release(boolean committed) throws IOException {
            storeWaits.call(asCall(sink::close));
        }
    }
}
