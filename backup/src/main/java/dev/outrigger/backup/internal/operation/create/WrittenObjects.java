package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The files that an attempt has written, with their versions at that time. Safe for use by many threads. */
public final class WrittenObjects {

    private final List<StoredObject> objects = new ArrayList<>(); // guarded by this

    public synchronized void add(StoredObject file) {
        objects.add(file);
    }

    /** Removes files from this list, because they are deleted. */
    synchronized void forget(Collection<ObjectName> names) {
        Set<ObjectName> deleted = Set.copyOf(names);
        objects.removeIf(file -> deleted.contains(file.name()));
    }

    synchronized List<StoredObject> all() {
        return List.copyOf(objects);
    }
}
