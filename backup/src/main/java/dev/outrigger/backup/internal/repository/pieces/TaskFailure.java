package dev.outrigger.backup.internal.repository.pieces;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Brings the failure of a task back to the thread of its shard. Jobs decide by the type of an exception, so it is not wrapped. */
final class TaskFailure {

    private TaskFailure() {}

    /** Throws an unchecked failure, and returns any other for the caller to throw. */
    static IOException rethrow(@Nullable Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure instanceof RuntimeException runtime) {
            throw runtime;
        }
        return failure instanceof IOException io ? io : new IOException(failure);
    }
}
