package dev.outrigger.backup;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A store that reports no support for conditional writes. */
record StoreWithoutConditionalPut(MemoryStore store) implements ObjectStore {

    @Override
    public ObjectSink create(ObjectName name, long maxBytes) throws IOException {
        return store.create(name, maxBytes);
    }

    @Override
    public StoredObject putIfAbsent(ObjectName name, byte[] content) throws IOException {
        return store.putIfAbsent(name, content);
    }

    @Override
    public StoredObject replace(ObjectName name, byte[] content) throws IOException {
        return store.replace(name, content);
    }

    @Override
    public Optional<StoredObject> stat(ObjectName name) throws IOException {
        return store.stat(name);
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
    public void delete(ObjectName name) throws IOException {
        store.delete(name);
    }

    @Override
    public Set<ObjectName> unfinished() throws IOException {
        return store.unfinished();
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) throws IOException {
        return store.removeUnfinished(prefix, dryRun);
    }

    @Override
    public StoreCapabilities probe(String owner) {
        return new StoreCapabilities(false, true);
    }

    @Override
    public ObjectStore pieces() {
        return new StoreWithoutConditionalPut(store.pieces());
    }

    @Override
    public void close() {}
}
