package dev.outrigger.backup.internal.disk;

import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Throws a failure that was caught earlier or on another thread. Jobs decide by the type of an exception, so it is not wrapped. */
public final class CaughtFailures {

    private CaughtFailures() {}

    /** Throws an unchecked failure, and returns any other for the caller to throw. */
    public static IOException rethrowIo(@Nullable Throwable failure) {
        if (rethrow(failure) instanceof RuntimeException runtime) {
            throw runtime;
        }
        return failure instanceof IOException io ? io : new IOException(failure);
    }

    /** Throws an error, and returns any other failure for the caller to throw. */
    public static Exception rethrow(@Nullable Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return (Exception) Objects.requireNonNull(failure);
    }
}
