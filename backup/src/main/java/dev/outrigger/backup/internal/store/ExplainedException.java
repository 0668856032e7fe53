package dev.outrigger.backup.internal.store;

import dev.outrigger.internal.runtime.ExpectedFailure;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A failure of something other than the store or a disk, such as the host or a record. Clients read its message, which has cause and remedy.
 * Jobs treat it like any other {@link IOException}.
 */
public sealed class ExplainedException extends IOException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message is whole sentences, without secrets and paths of the machine. */
    public ExplainedException(String message) {
        this(message, null);
    }

    /** Creates an exception whose cause only the log shows. */
    public ExplainedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns a failure that is part of normal operation, so that the log has one line for it and no stack. */
    public static ExplainedException expected(String message, IOException cause) {
        return new Expected(message, cause);
    }

    /** Returns the failure of the host's {@code ShardPlacement}. */
    public static ExplainedException ofPlacement(Exception cause) {
        return new ExplainedException(
                "The application cannot tell which members keep the shards. Check that a majority of the members is running,"
                        + " and that this one belongs to the cluster. The log has the error.",
                cause);
    }

    private static final class Expected extends ExplainedException implements ExpectedFailure {

        private static final long serialVersionUID = 1L;

        Expected(String message, IOException cause) {
            super(message, cause);
        }
    }
}
