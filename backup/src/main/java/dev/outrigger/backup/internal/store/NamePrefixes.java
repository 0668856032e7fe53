package dev.outrigger.backup.internal.store;

import java.util.Collection;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The prefixes of some objects' names.
 *
 * @param shortest the prefixes, without those that begin with another one
 */
public record NamePrefixes(NavigableSet<String> shortest) {

    public static NamePrefixes of(Collection<String> prefixes) {
        NavigableSet<String> shortest = new TreeSet<>();
        for (String prefix : new TreeSet<>(prefixes)) {
            // All texts that begin with a prefix follow it directly.
            if (shortest.isEmpty() || !prefix.startsWith(shortest.last())) {
                shortest.add(prefix);
            }
        }
        return new NamePrefixes(shortest);
    }

    /** Returns whether a name begins with one of the prefixes. */
    public boolean match(String name) {
        String prefix = shortest.floor(name);
        return prefix != null && name.startsWith(prefix);
    }
}
