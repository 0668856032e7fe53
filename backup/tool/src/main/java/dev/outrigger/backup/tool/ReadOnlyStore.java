package dev.outrigger.backup.tool;

import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectSink;
import dev.outrigger.backup.store.ObjectStatus;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.StoreCapabilities;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A store that reads another one, and refuses all else. The tool has no other, so no code that it calls can change a location. */
final class ReadOnlyStore implements ObjectStore {

    private final ObjectStore store;

    ReadOnlyStore(ObjectStore store) {
        this.store = store;
    }

    @Override
    public Optional<StoredObject> stat(ObjectName name) throws IOException {
        return store.stat(name);
    }

    @Override
    public Optional<ObjectStatus> status(ObjectName name) throws IOException {
        return store.status(name);
    }

    @Override
    public Optional<Protection> protection(ObjectName name) throws IOException {
        return store.protection(name);
    }

    @Override
    public Optional<Instant> modifiedAt(ObjectName name) throws IOException {
        return store.modifiedAt(name);
    }

    @Override
    public Optional<InputStream> read(ObjectName name) throws IOException {
        return store.read(name);
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        return store.list(prefix, after, limit);
    }

    @Override
    public void forEach(String prefix, Visitor visitor) throws IOException {
        store.forEach(prefix, visitor);
    }

    @Override
    public void forEach(Collection<String> prefixes, Visitor visitor) throws IOException {
        store.forEach(prefixes, visitor);
    }

    @Override
    public List<Location> children(int limit) throws IOException {
        return store.children(limit);
    }

    @Override
    public Set<ObjectName> unfinished() throws IOException {
        return store.unfinished();
    }

    @Override
    public ObjectSink create(ObjectName name, long maxBytes) {
        throw refusal();
    }

    @Override
    public StoredObject putIfAbsent(ObjectName name, byte[] content) {
        throw refusal();
    }

    @Override
    public StoredObject replace(ObjectName name, byte[] content) {
        throw refusal();
    }

    @Override
    public void delete(ObjectName name) {
        throw refusal();
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) {
        throw refusal();
    }

    @Override
    public StoreCapabilities probe(String owner) {
        throw refusal();
    }

    @Override
    public void close() {
        store.close();
    }

    private static IllegalStateException refusal() {
        return new IllegalStateException("the tool never writes to a location");
    }
}
