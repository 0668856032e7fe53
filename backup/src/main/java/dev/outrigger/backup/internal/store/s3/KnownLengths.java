package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoredObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The lengths that objects had when they were last written, asked for or listed. A proxy can cut a response and its {@code Content-Length}, so a reader
 * needs the length from another source. A job reads its manifest several times, and this saves it a request each time. An outdated length only
 * costs one. Safe for use by many threads.
 */
final class KnownLengths {

    private static final int MAX_OBJECTS = 1_000;

    /** The least recently used first. Guarded by this. */
    private final Map<Key, Long> lengths = new LinkedHashMap<>(16, 0.75f, true);

    private record Key(S3Location location, ObjectName name) {}

    synchronized Optional<Long> of(S3Location location, ObjectName name) {
        return Optional.ofNullable(lengths.get(new Key(location, name)));
    }

    /** Notes the length of an object, and returns the object. */
    StoredObject note(S3Location location, StoredObject object) {
        note(location, object.name(), object.bytes());
        return object;
    }

    synchronized void note(S3Location location, ObjectName name, long bytes) {
        lengths.put(new Key(location, name), bytes);
        if (lengths.size() > MAX_OBJECTS) {
            lengths.remove(lengths.keySet().iterator().next());
        }
    }

    synchronized void forget(S3Location location, ObjectName name) {
        lengths.remove(new Key(location, name));
    }
}
