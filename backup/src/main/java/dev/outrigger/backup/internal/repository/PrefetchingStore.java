package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Answers reads from a {@link Prefetch} where it can, and passes all else on. Safe for use by many threads. */
final class PrefetchingStore extends ReadForwardingStore {

    private final Source files;

    /** Supplies the content of prefetched files and pieces. */
    @FunctionalInterface
    interface Source {
        Optional<byte[]> take(ObjectName name) throws IOException;
    }

    PrefetchingStore(ObjectStore store, Source files) {
        super(store);
        this.files = files;
    }

    @Override
    Optional<InputStream> open(ObjectName name, IoCall<Optional<InputStream>> request) throws IOException {
        Optional<byte[]> content = files.take(name);
        return content.isPresent() ? Optional.of(new ByteArrayInputStream(content.get())) : request.run();
    }

    @Override
    public Optional<byte[]> read(ObjectName name, int maxBytes) throws IOException {
        Optional<byte[]> content = files.take(name).filter(bytes -> bytes.length <= maxBytes);
        return content.isPresent() ? content : store.read(name, maxBytes);
    }

    @Override
    public ObjectStore pieces() throws IOException {
        return new PrefetchingStore(store.pieces(), files);
    }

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
    public void delete(ObjectName name) throws IOException {
        store.delete(name);
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) throws IOException {
        return store.removeUnfinished(prefix, dryRun);
    }

    @Override
    public StoreCapabilities probe(String owner) throws IOException {
        return store.probe(owner);
    }
}
