package dev.outrigger.backup.spi;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores each plan in a host's map as its version, a space, and its content in Base64. Only {@code replace} decides a race, since maps differ in
 * what {@code putIfAbsent} returns, and reading back cannot tell who has written a value.
 */
record MapPlanStore<E>(
        Iterable<E> entries,
        Function<E, String> key,
        Function<String, @Nullable String> get,
        BiConsumer<String, String> putIfAbsent,
        PlanStore.Replace replace,
        Consumer<String> removeKey)
        implements PlanStore {

    /** Gives the first write something to replace. Reads as a plan that does not exist. */
    private static final String PLACEHOLDER = ABSENT + " ";

    /** A write is repeated only if its key was removed meanwhile, so more attempts mean that the map is broken. */
    private static final int MAX_ATTEMPTS = 10;

    MapPlanStore {
        requireNonNull(entries, "entries");
        requireNonNull(key, "key");
        requireNonNull(get, "get");
        requireNonNull(putIfAbsent, "putIfAbsent");
        requireNonNull(replace, "replace");
        requireNonNull(removeKey, "remove");
    }

    @Override
    public List<StoredPlan> list() throws IOException {
        return call(() -> {
            List<StoredPlan> plans = new ArrayList<>();
            for (E entry : entries) { // An iterator may return old values.
                read(new RestoreId(key.apply(entry))).ifPresent(plans::add);
            }
            return plans;
        });
    }

    @Override
    public Optional<StoredPlan> read(RestoreId restore) throws IOException {
        return call(() -> Optional.ofNullable(get.apply(restore.value()))
                .map(value -> decode(restore, value))
                .filter(plan -> plan.version() != ABSENT));
    }

    @Override
    public OptionalLong write(RestoreId restore, long expectedVersion, byte[] content) throws IOException {
        String next = (expectedVersion + 1) + " " + Base64.getEncoder().encodeToString(content);
        return call(() -> {
            for (int i = 0; i < MAX_ATTEMPTS; i++) {
                if (expectedVersion == ABSENT) {
                    putIfAbsent.accept(restore.value(), PLACEHOLDER);
                }
                String old = requireNonNullElse(get.apply(restore.value()), PLACEHOLDER);
                if (decode(restore, old).version() != expectedVersion) {
                    return OptionalLong.empty();
                }
                if (replace.replace(restore.value(), old, next)) {
                    return OptionalLong.of(expectedVersion + 1);
                }
            }
            throw new IOException("The map of plans does not replace the value that it returns."
                    + " Check the operations that the application passes to PlanStore.ofMap.");
        });
    }

    @Override
    public void remove(RestoreId restore) throws IOException {
        call(() -> {
            removeKey.accept(restore.value());
            return true;
        });
    }

    private static StoredPlan decode(RestoreId restore, String value) {
        int space = value.indexOf(' ');
        return new StoredPlan(
                restore,
                Long.parseLong(value, 0, space, 10),
                Base64.getDecoder().decode(value.substring(space + 1)));
    }

    private static <T> T call(Operation<T> operation) throws IOException {
        try {
            return operation.run();
        } catch (RuntimeException e) {
            throw new IOException(
                    "The map of plans has failed, or holds something else. Check that the engine is available,"
                            + " and that nothing else writes to that map.",
                    e);
        }
    }

    private interface Operation<T> {

        T run() throws IOException;
    }
}
