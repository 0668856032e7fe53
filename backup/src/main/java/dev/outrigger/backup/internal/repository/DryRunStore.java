package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStore.Protection;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A store that reads another one, and passes no write and no deletion on. The latest deleted objects look deleted,
 * except in listings, so that a file that both a manifest and a lock name is counted once. It remembers no more, since
 * memory must not grow with the number of files. Safe for use by many threads.
 *
 * <p>It keeps no tombstones, since they could fill the memory. A dry cleanup does not remove old markers first, so the
 * marker of a finished restore still protects its backup.
 */
final class DryRunStore extends ReadForwardingStore {

    private static final int MAX_REMEMBERED = 20_000;

    private final Set<ObjectName> deleted = new LinkedHashSet<>(); // guarded by this; oldest first

    DryRunStore(ObjectStore store) {
        super(store);
    }

    @Override
    public ObjectSink create(ObjectName name, long maxBytes) {
        throw new IllegalStateException("a dry run writes no archive");
    }

    @Override
    public StoredObject putIfAbsent(ObjectName name, byte[] content) {
        return replace(name, content);
    }

    @Override
    public StoredObject replace(ObjectName name, byte[] content) {
        return new StoredObject(name, content.length, "");
    }

    @Override
    public synchronized void delete(ObjectName name) {
        deleted.add(name);
        if (deleted.size() > MAX_REMEMBERED) {
            deleted.remove(deleted.iterator().next());
        }
    }

    private synchronized boolean isDeleted(ObjectName name) {
        return deleted.contains(name);
    }

    @Override
    public Optional<StoredObject> stat(ObjectName name) throws IOException {
        return isDeleted(name) ? Optional.empty() : store.stat(name);
    }

    @Override
    public Optional<InputStream> read(ObjectName name) throws IOException {
        return isDeleted(name) ? Optional.empty() : store.read(name);
    }

    @Override
    public Optional<ObjectStatus> status(ObjectName name) throws IOException {
        return isDeleted(name) ? Optional.empty() : store.status(name);
    }

    @Override
    public Optional<Protection> protection(ObjectName name) throws IOException {
        return isDeleted(name) ? Optional.empty() : store.protection(name);
    }

    @Override
    public ObjectStore pieces() throws IOException {
        return new DryRunStore(store.pieces());
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) throws IOException {
        return store.removeUnfinished(prefix, true);
    }

    @Override
    public StoreCapabilities probe(String owner) {
        throw new IllegalStateException("a dry run writes no probe");
    }
}
