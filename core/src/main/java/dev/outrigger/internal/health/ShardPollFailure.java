package dev.outrigger.internal.health;

import java.util.Optional;

/**
 * Why the last refresh of the shard states failed. Immutable.
 *
 * @param message the error message of the provider; never shown to anonymous readers
 * @param redactedMessage what stands for the message if that is the {@linkplain ExceptionText text of an exception}
 */
public record ShardPollFailure(Kind kind, String message, Optional<String> redactedMessage) {

    /** Creates a failure without the text of an exception. */
    public ShardPollFailure(Kind kind, String message) {
        this(kind, message, Optional.empty());
    }

    /** The kind of failure. */
    public enum Kind {

        /** The call has not returned within a second. */
        HUNG,

        /** The call threw, or told nothing that can be used. */
        FAILED
    }
}
