package dev.outrigger.naming;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The things of one kind that the host and the library register by name. Who gets a name is decided when all are known, so their order
 * does not matter. Not thread-safe.
 *
 * @param <T> what has a name
 */
public final class Namespace<T> {

    private final NameKind kind;
    private final List<Entry<T>> entries = new ArrayList<>();

    private record Entry<T>(String name, boolean givesWay, T value) {}

    /** Creates an empty namespace. */
    public Namespace(NameKind kind) {
        this.kind = kind;
    }

    /**
     * Adds something.
     *
     * @throws IllegalArgumentException if the name is taken, and neither of the two gives way to the other
     */
    public void add(String name, boolean ofLibrary, T value) {
        Entry<T> entry = entry(name, ofLibrary, value);
        if (indexOfRival(entry) >= 0) {
            throw new IllegalArgumentException(
                    kind.label() + ": '" + name + "' (expected: a name that no other " + kind.label() + " has)");
        }
        entries.add(entry);
    }

    /** Adds something. If the name is taken, and neither of the two gives way to the other, it replaces the earlier one. */
    public void put(String name, boolean ofLibrary, T value) {
        Entry<T> entry = entry(name, ofLibrary, value);
        int rival = indexOfRival(entry);
        if (rival >= 0) {
            entries.set(rival, entry);
        } else {
            entries.add(entry);
        }
    }

    /** Tells whether the library has added something with a name that gives way. */
    public boolean hasOfLibrary(String name) {
        return entries.stream().anyMatch(entry -> entry.givesWay && entry.name.equals(name));
    }

    /** Returns all things by the names that are in effect, in the order of their registration. Records each change in {@code names}. */
    public Map<String, T> resolve(LibraryNames names) {
        Map<String, T> resolved = new LinkedHashMap<>();
        for (Entry<T> entry : entries) {
            String name = entry.givesWay && count(entry.name) > 1
                    ? names.rename(kind, entry.name, other -> count(other) > 0 || resolved.containsKey(other))
                    : entry.name;
            resolved.put(name, entry.value);
        }
        return resolved;
    }

    private Entry<T> entry(String name, boolean ofLibrary, T value) {
        return new Entry<>(name, ofLibrary && !ReservedLibraryNames.has(kind, name), value);
    }

    private int indexOfRival(Entry<T> entry) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).name.equals(entry.name) && entries.get(i).givesWay == entry.givesWay) {
                return i;
            }
        }
        return -1;
    }

    private int count(String name) {
        int count = 0;
        for (Entry<T> entry : entries) {
            count += entry.name.equals(name) ? 1 : 0;
        }
        return count;
    }
}
