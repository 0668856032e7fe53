package dev.outrigger.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.text.Bounds;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The description of a task to enqueue. Immutable: each setter returns a copy.
 *
 * @param type selects the handler: letters, digits, {@code . _ -}, at most 63
 * @param payload the input of the handler in any text format, such as JSON; at most 64 KiB in UTF-8. It is stored, so
 *     it must not contain secrets
 * @param priority the lowest number runs first
 * @param maxAttempts the number of attempts after which the task has failed, at least 1
 * @param due the earliest start; empty for at once
 */
public record TaskRequest(String type, String payload, int priority, int maxAttempts, Optional<Instant> due) {

    /** The maximum size of a payload. */
    public static final int MAX_PAYLOAD_BYTES = 64 * 1024;

    private static final int DEFAULT_MAX_ATTEMPTS = 5;

    /** Safe as a metric label. */
    private static final Pattern TYPE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    public TaskRequest {
        if (!TYPE.matcher(type).matches()) {
            throw new IllegalArgumentException("task type: '" + type + "' (expected: " + TYPE + ")");
        }
        // A char needs at least one byte, so a text with too many chars need not be encoded.
        int bytes = payload.length() > MAX_PAYLOAD_BYTES ? payload.length() : payload.getBytes(UTF_8).length;
        if (bytes > MAX_PAYLOAD_BYTES) {
            throw new IllegalArgumentException(
                    "payload: " + bytes + " bytes or more (expected: at most " + MAX_PAYLOAD_BYTES + ")");
        }
        requireNonNull(due, "due");
        Bounds.requireAtLeast(1, "max attempts", maxAttempts);
    }

    /**
     * Returns a request that is due at once, with priority 0 and at most 5 attempts.
     *
     * @param type selects the handler: 1 to 63 letters, digits or {@code . _ -}, beginning with a letter or a digit
     * @param payload the input of the handler. It is stored, so it must not contain secrets
     * @throws IllegalArgumentException if the type is malformed, or the payload has more than 64 KiB in UTF-8
     */
    public static TaskRequest of(String type, String payload) {
        return new TaskRequest(type, payload, 0, DEFAULT_MAX_ATTEMPTS, Optional.empty());
    }

    /**
     * Sets the priority. Of the tasks that are due, the one with the lowest number runs first, so a negative number
     * puts a task ahead of those with the default.
     *
     * <p>Default: 0.
     */
    public TaskRequest priority(int newPriority) {
        return new TaskRequest(type, payload, newPriority, maxAttempts, due);
    }

    /**
     * Sets the number of attempts after which the task has failed. With 1, a task that has failed is not tried again.
     * An attempt that a shutdown or a wait ends does not count, so the handler can still run more than once.
     *
     * <p>Default: 5.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    public TaskRequest maxAttempts(int newMaxAttempts) {
        return new TaskRequest(type, payload, priority, newMaxAttempts, due);
    }

    /**
     * Sets the earliest time at which the task starts, for work that is to be done later.
     *
     * <p>Default: the task is due at once.
     */
    public TaskRequest due(Instant newDue) {
        return new TaskRequest(type, payload, priority, maxAttempts, Optional.of(newDue));
    }
}
