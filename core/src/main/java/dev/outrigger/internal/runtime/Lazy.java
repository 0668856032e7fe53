package dev.outrigger.internal.runtime;

import static java.util.Objects.requireNonNull;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value that is created once, at its first use. If that fails, for example for lack of memory, the next use tries again, which a static
 * initialiser never does. Safe for use by any thread; takes no lock once the value exists.
 */
public final class Lazy<T> implements Supplier<T> {

    private final Supplier<? extends T> factory;
    private volatile @Nullable T value;

    public Lazy(Supplier<? extends T> factory) {
        this.factory = factory;
    }

    /** Returns whether {@link #get} returns at once. */
    public boolean isCreated() {
        return value != null;
    }

    @Override
    public T get() {
        T known = value;
        return known != null ? known : create();
    }

    private synchronized T create() {
        T known = value;
        if (known == null) {
            known = requireNonNull(factory.get(), "the supplier returned null");
            value = known;
        }
        return known;
    }
}
