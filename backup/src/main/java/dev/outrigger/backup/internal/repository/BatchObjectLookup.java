package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Finds length and version of many files with few requests. It jumps ahead in listings and may miss a file, so its callers ask again for
 * those. {@link MultiPrefixListing} finds files whose names are unknown, and must miss none.
 */
final class BatchObjectLookup {

    private static final int PAGE = 1_000;

    /** One page of a listing costs as much as a dozen requests for single files, and pages cannot be fetched in parallel. */
    private static final int MIN_NAMES_PER_PAGE = 10;

    /** This many pages are always allowed, because the metadata and the shards of even a small backup are far apart in a listing. */
    private static final int FREE_PAGES = 3;

    /** A page that finds fewer files takes longer than asking for them all at once. */
    static final int MIN_READABLE_PER_PAGE = 32;

    private static final int HEAP_BYTES_PER_PAGE = 16 << 20;

    private BatchObjectLookup() {}

    /** Finds data files, which are evenly spread among those of other backups. So the first pages show whether more are worth it. */
    static Map<ObjectName, StoredObject> findDataFiles(ObjectStore store, Collection<ObjectName> names)
            throws IOException {
        return find(store, names, 0, new TreeSet<>());
    }

    /** Finds manifests. The oldest come first and are far apart, while the newest are close together. */
    static Map<ObjectName, StoredObject> findManifests(ObjectStore store, Collection<ObjectName> names)
            throws IOException {
        NavigableSet<String> rest = new TreeSet<>();
        Map<ObjectName, StoredObject> found = find(store, names, names.size(), rest);
        ParallelRequests.of(store)
                .map(names.stream().filter(name -> rest.contains(name.value())).toList(), name -> stat(store, name))
                .forEach(answer -> answer.ifPresent(object -> found.put(object.name(), object)));
        return found;
    }

    /**
     * Finds files that are certainly not archived, for a caller that waits for the result. The names are known, so the pages can be listed in
     * parallel. Each round shows how many of the names a page holds, and so where the pages of the next round begin.
     */
    static Map<ObjectName, StoredObject> findReadable(ObjectStore store, Collection<ObjectName> names)
            throws IOException {
        Map<ObjectName, StoredObject> found = new HashMap<>();
        ParallelRequests requests =
                ParallelRequests.of(store).atMost(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_PAGE);
        List<ObjectName> wanted = names.stream().distinct().sorted().toList();
        int perPage = Math.max(MIN_READABLE_PER_PAGE, wanted.size() / FREE_PAGES + 1);
        while (Math.min(perPage, wanted.size()) >= MIN_READABLE_PER_PAGE && !store.listsAllNames()) {
            List<List<StoredObject>> pages = requests.map(runs(wanted, perPage), run -> listReadable(store, run));
            pages.forEach(page -> page.forEach(object -> found.put(object.name(), object)));
            perPage = pages.stream().mapToInt(List::size).max().orElse(0);
            wanted = wanted.stream().filter(name -> !found.containsKey(name)).toList();
        }
        return found;
    }

    private static List<List<ObjectName>> runs(List<ObjectName> names, int length) {
        return IntStream.iterate(0, from -> from < names.size(), from -> from + length)
                .mapToObj(from -> names.subList(from, Math.min(from + length, names.size())))
                .toList();
    }

    /** Returns those of some sorted names that are on the page that begins with the first. */
    private static List<StoredObject> listReadable(ObjectStore store, List<ObjectName> run) throws IOException {
        String first = run.get(0).value();
        Set<ObjectName> wanted = new HashSet<>(run);
        List<StoredObject> found = new ArrayList<>();
        try {
            store.forEachReadableOnPage(
                    commonPrefix(first, run.getLast().value()), first.substring(0, first.length() - 1), object -> {
                        if (wanted.remove(object.name())) {
                            found.add(object);
                        }
                    });
        } catch (StoreException e) {
            if (!e.isPermanent()) {
                throw e;
            }
            // A caller that may not list can still ask for each file.
        }
        return found;
    }

    private static Optional<StoredObject> stat(ObjectStore store, ObjectName name) throws IOException {
        try {
            return store.stat(name);
        } catch (StoreException e) {
            if (!e.isPermanent() && !e.mayConcernOneObject()) {
                throw e;
            }
            return Optional.empty(); // Its reader finds out what is wrong with it.
        }
    }

    /**
     * Lists only the pages on which the names are, and gives up if other files spread them over too many. So a file may exist although the
     * result lacks it.
     *
     * @param expected how many names the listing is expected to find; a greater number allows more pages
     * @param wanted receives the names that no page has reached
     */
    private static Map<ObjectName, StoredObject> find(
            ObjectStore store, Collection<ObjectName> names, int expected, NavigableSet<String> wanted)
            throws IOException {
        Map<ObjectName, StoredObject> found = new HashMap<>();
        Function<ObjectName, Optional<StoredObject>> quick = store.quickLookup();
        for (ObjectName name : names) {
            quick.apply(name).ifPresentOrElse(object -> found.put(name, object), () -> wanted.add(name.value()));
        }
        if (!found.isEmpty()) { // This is a directory, which each page would read as a whole.
            return found;
        }
        for (int pages = 0;
                !wanted.isEmpty() && pages < FREE_PAGES + Math.max(expected, found.size()) / MIN_NAMES_PER_PAGE;
                pages++) {
            String first = wanted.first();
            List<StoredObject> page =
                    store.list(commonPrefix(first, wanted.last()), first.substring(0, first.length() - 1), PAGE);
            page.stream()
                    .filter(object -> wanted.contains(object.name().value()))
                    .forEach(object -> found.put(object.name(), object));
            String end = page.size() < PAGE
                    ? wanted.last()
                    : page.get(PAGE - 1).name().value();
            wanted.headSet(end, true).clear();
        }
        return found;
    }

    /** Returns a common prefix that is shorter than {@code first}, since some stores require the start key of a listing to have the prefix. */
    private static String commonPrefix(String first, String last) {
        int length = 0;
        while (length < Math.min(first.length() - 1, last.length()) && first.charAt(length) == last.charAt(length)) {
            length++;
        }
        return first.substring(0, length);
    }
}
