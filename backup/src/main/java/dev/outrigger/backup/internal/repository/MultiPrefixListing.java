package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.store.NamePrefixes;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Lists the objects of many prefixes that have few objects each, such as the records of all backups of a series.
 *
 * <p>The ids of backups mostly begin alike, so one listing of their common beginning finds them all. If that listing has too many other
 * names, it is given up for one listing of each prefix. No listing jumps ahead, since that would hide a store whose pages are in a wrong
 * order. Safe for use by many threads.
 */
final class MultiPrefixListing {

    /** With a single group, the common prefix of ids from two months would match all tombstones of the year. */
    private static final int MAX_GROUPS = 3;

    private static final int NAMES_PER_PAGE = 1_000;

    /** A group may list one more page for this many prefixes. Pages are sequential, while listings of single prefixes are short and parallel. */
    private static final int PREFIXES_PER_PAGE = 8;

    private final ObjectStore store;

    MultiPrefixListing(ObjectStore store) {
        this.store = store;
    }

    /** Returns the objects, ascending by name. */
    List<StoredObject> list(Collection<String> prefixes) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        if (store.listsAllNames() || prefixes.size() <= 1) {
            store.forEach(prefixes, found::add);
            return found;
        }
        ParallelRequests requests = ParallelRequests.of(store);
        Set<String> givenUp = new ConcurrentSkipListSet<>();
        requests.map(groups(List.copyOf(NamePrefixes.of(prefixes).shortest())), group -> listGroup(group, givenUp))
                .forEach(found::addAll);
        requests.map(givenUp, prefix -> list(List.of(prefix))).forEach(found::addAll);
        found.sort(Comparator.comparing(StoredObject::name));
        return found;
    }

    /** Groups sorted prefixes by their first characters, using as many characters as still give only a few groups. */
    private static Collection<List<String>> groups(List<String> sorted) {
        Collection<List<String>> best = List.of(sorted);
        for (int length = commonBeginning(sorted).length() + 1; best.size() < sorted.size(); length++) {
            Map<String, List<String>> groups = new LinkedHashMap<>();
            for (String prefix : sorted) {
                groups.computeIfAbsent(prefix.substring(0, Math.min(length, prefix.length())), any -> new ArrayList<>())
                        .add(prefix);
            }
            if (groups.size() > MAX_GROUPS) {
                List<String> most = Collections.max(groups.values(), Comparator.comparingInt(List::size));
                return best.size() == 1 && most.size() > sorted.size() / 2 ? groupsApart(most, sorted) : best;
            }
            best = groups.values();
        }
        return best;
    }

    /** Groups the majority separately, so that a few ids chosen by an operator do not shorten the common prefix of the scheduled ids. */
    private static List<List<String>> groupsApart(List<String> most, List<String> sorted) {
        List<String> others = new ArrayList<>(sorted);
        others.removeAll(Set.copyOf(most));
        return Stream.concat(groups(most).stream(), groups(others).stream()).toList();
    }

    private static String commonBeginning(List<String> sorted) {
        String first = sorted.get(0);
        int mismatch = Arrays.mismatch(first.toCharArray(), sorted.getLast().toCharArray());
        return mismatch < 0 ? first : first.substring(0, mismatch);
    }

    private List<StoredObject> listGroup(List<String> group, Set<String> givenUp) throws IOException {
        NamePrefixes wanted = NamePrefixes.of(group);
        AtomicLong allowed = new AtomicLong(NAMES_PER_PAGE * (1L + group.size() / PREFIXES_PER_PAGE));
        List<StoredObject> found = new ArrayList<>();
        try {
            store.forEach(commonBeginning(group), object -> {
                if (wanted.match(object.name().value())) {
                    found.add(object);
                } else if (allowed.decrementAndGet() == 0) {
                    throw new TooManyNames();
                }
            });
            return found;
        } catch (TooManyNames e) {
            givenUp.addAll(group);
            return List.of();
        }
    }

    /** Ends a listing. */
    private static final class TooManyNames extends IOException {
        private static final long serialVersionUID = 1L;
    }
}
