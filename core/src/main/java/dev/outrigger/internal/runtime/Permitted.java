package dev.outrigger.internal.runtime;

import java.util.Optional;
import java.util.function.Supplier;

/** Asks the JVM for facts that the sidecar can do without, and that a security manager may refuse. */
public final class Permitted {

    private Permitted() {}

    /** Returns the fact, or nothing if it is refused. */
    public static <T> Optional<T> get(Supplier<T> fact) {
        try {
            return Optional.of(fact.get());
        } catch (SecurityException e) {
            return Optional.empty();
        }
    }

    /** Returns the stack of another thread. It is empty if it is refused. */
    public static StackTraceElement[] stackOf(Thread thread) {
        return get(thread::getStackTrace).orElse(new StackTraceElement[0]);
    }
}
