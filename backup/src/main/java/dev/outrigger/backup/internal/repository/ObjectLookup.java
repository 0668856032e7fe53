package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.ShardThreads;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Asks a store for many objects. Several requests run at once: an object store needs some 20 ms for each, and there can be 10,000 shards. */
public final class ObjectLookup {

    private static final int MAX_REQUESTS = 16;

    private ObjectLookup() {}

    /**
     * Returns length and version of each object, in the order of the names; empty for those that do not exist.
     *
     * @param parallelShards how many shards the node processes at once; up to 1, the calling thread sends one request after the other
     */
    public static List<Optional<StoredObject>> stat(ObjectStore store, List<ObjectName> names, int parallelShards)
            throws IOException {
        List<Callable<Optional<StoredObject>>> requests = new ArrayList<>();
        names.forEach(name -> requests.add(() -> store.stat(name)));
        return new ShardThreads("lookup", parallelShards <= 1 ? 0 : MAX_REQUESTS).runIo(requests);
    }
}
