package dev.outrigger.backup.spi;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores the plans of restores, so that restores continue after a crash. A single node stores them in files. A cluster provides a store
 * that all members share and that is consistent: a read returns at least every write that completed before it, on any member, and of two
 * writes over the same version only one succeeds. The library also keeps a small document there for each unfinished backup.
 *
 * <p>Safe for use by many threads.
 */
public interface PlanStore {

    /** The version of a plan that does not exist. */
    long ABSENT = 0;

    /**
     * Returns a store in a map of strings that the members share, such as a {@code ConcurrentMap} or a cache of JCache.
     *
     * {@snippet :
     * PlanStore.ofMap(map.entrySet(), Map.Entry::getKey, map::get, map::putIfAbsent, map::replace, map::remove);
     * PlanStore.ofMap(cache, Cache.Entry::getKey, cache::get, cache::putIfAbsent, cache::replace, cache::remove);
     * }
     *
     * <p>The map must hold nothing else. Each operation must be atomic, durable when it returns, and see all that have completed on any
     * member. The store turns their unchecked exceptions into {@link IOException}.
     *
     * @param entries a live view of the map, which is iterated for each listing
     * @param key returns the key of an entry
     * @param get returns the value of a key, or {@code null} if it has none
     * @param putIfAbsent stores a value unless the key has one
     * @param remove removes a key if it exists
     */
    static <E> PlanStore ofMap(
            Iterable<E> entries,
            Function<E, String> key,
            Function<String, @Nullable String> get,
            BiConsumer<String, String> putIfAbsent,
            Replace replace,
            Consumer<String> remove) {
        return new MapPlanStore<>(entries, key, get, putIfAbsent, replace, remove);
    }

    /**
     * Returns all plans, in any order.
     *
     * @throws IOException if they cannot be read
     */
    List<StoredPlan> list() throws IOException;

    /**
     * Returns a plan, if it exists.
     *
     * @throws IOException if it cannot be read
     */
    Optional<StoredPlan> read(RestoreId restore) throws IOException;

    /**
     * Writes a plan if its stored version is the expected one. When this method returns, the plan survives a crash.
     *
     * @param expectedVersion {@link #ABSENT} for a new plan
     * @return the new version; empty if the stored version is another, and nothing was written
     * @throws IOException if it is unknown whether the plan was written
     */
    OptionalLong write(RestoreId restore, long expectedVersion, byte[] content) throws IOException;

    /**
     * Removes a plan of any version. Does nothing if it does not exist.
     *
     * @throws IOException if the plan may still exist
     */
    void remove(RestoreId restore) throws IOException;

    /** The compare-and-set operation of a {@linkplain #ofMap map}. */
    @FunctionalInterface
    interface Replace {

        /** Stores a new value if the key has one that equals the expected value, and tells whether it has done so. */
        boolean replace(String key, String expected, String value);
    }

    /**
     * A stored plan.
     *
     * @param restore the id of the restore
     * @param version increases with each write; never {@link #ABSENT}
     * @param content belongs to the caller, who may change it
     */
    record StoredPlan(RestoreId restore, long version, byte[] content) {}
}
