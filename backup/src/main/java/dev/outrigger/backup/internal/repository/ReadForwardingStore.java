package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.repository.RetryingListing.Listing;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStore.Protection;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A store that passes reads on to another one. A subclass can wrap all reads of one kind by overriding one method. No write is passed on
 * here, so that a store that must not write cannot do so by omission.
 */
public abstract class ReadForwardingStore implements ObjectStore {

    protected final ObjectStore store;

    protected ReadForwardingStore(ObjectStore store) {
        this.store = store;
    }

    /** Sends a request for facts about one object. */
    <T> Optional<T> lookUp(ObjectName name, IoCall<Optional<T>> request) throws IOException {
        return request.run();
    }

    /** Sends a request that opens an object. */
    Optional<InputStream> open(ObjectName name, IoCall<Optional<InputStream>> request) throws IOException {
        return request.run();
    }

    /** Runs a listing. The prefix only tells it from other listings. */
    void visit(String prefix, Listing listing, Visitor visitor) throws IOException {
        listing.forEach(visitor);
    }

    @Override
    public Optional<StoredObject> stat(ObjectName name) throws IOException {
        return lookUp(name, () -> store.stat(name));
    }

    @Override
    public Optional<ObjectStatus> status(ObjectName name) throws IOException {
        return lookUp(name, () -> store.status(name));
    }

    @Override
    public Optional<Protection> protection(ObjectName name) throws IOException {
        return lookUp(name, () -> store.protection(name));
    }

    @Override
    public Optional<Instant> modifiedAt(ObjectName name) throws IOException {
        return lookUp(name, () -> store.modifiedAt(name));
    }

    @Override
    public Optional<InputStream> read(ObjectName name) throws IOException {
        return open(name, () -> store.read(name));
    }

    @Override
    public Optional<InputStream> readExpecting(ObjectName name, long bytes) throws IOException {
        return open(name, () -> store.readExpecting(name, bytes));
    }

    @Override
    public void expectLength(ObjectName name, long bytes) {
        store.expectLength(name, bytes);
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        return store.list(prefix, after, limit);
    }

    @Override
    public void forEach(String prefix, Visitor visitor) throws IOException {
        visit(prefix, each -> store.forEach(prefix, each), visitor);
    }

    @Override
    public void forEach(Collection<String> prefixes, Visitor visitor) throws IOException {
        visit(prefixes.stream().findFirst().orElse(""), each -> store.forEach(prefixes, each), visitor);
    }

    @Override
    public void forEachArchivable(String prefix, Visitor visitor) throws IOException {
        visit(prefix, each -> store.forEachArchivable(prefix, each), visitor);
    }

    @Override
    public void forEachReadable(String prefix, Visitor visitor) throws IOException {
        visit(prefix, each -> store.forEachReadable(prefix, each), visitor);
    }

    @Override
    public void forEachReadableOnPage(String prefix, String after, Visitor visitor) throws IOException {
        visit(prefix, each -> store.forEachReadableOnPage(prefix, after, each), visitor);
    }

    @Override
    public boolean listsAllNames() {
        return store.listsAllNames();
    }

    @Override
    public List<Location> children(int limit) throws IOException {
        return store.children(limit);
    }

    @Override
    public Function<ObjectName, Optional<StoredObject>> quickLookup() {
        return store.quickLookup();
    }

    @Override
    public int parallelRequests() {
        return store.parallelRequests();
    }

    @Override
    public ReadAhead readAhead() {
        return store.readAhead();
    }

    @Override
    public Set<ObjectName> unfinished() throws IOException {
        return store.unfinished();
    }

    @Override
    public List<StoreCaveat> caveats() {
        return store.caveats();
    }

    @Override
    public void close() {
        store.close();
    }
}
