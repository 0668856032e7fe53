package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.repository.ReadForwardingStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;

/** Forwards reads to another store, and refuses writes. The tool uses only such stores, so no code that it calls can change a location. */
final class ReadOnlyStore extends ReadForwardingStore {

    ReadOnlyStore(ObjectStore store) {
        super(store);
    }

    @Override
    public ObjectStore pieces() throws IOException {
        return new ReadOnlyStore(store.pieces());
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

    private static IllegalStateException refusal() {
        return new IllegalStateException("the tool never writes to a location");
    }
}
