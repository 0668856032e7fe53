package dev.outrigger.http;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.text.Bounds;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Details of a request for the access log and the audit log. The handler sets them; they must not contain secrets. A detail that
 * is not set is omitted from the log.
 *
 * <p>Not thread-safe, like the {@link Request}.
 */
public final class RequestNotes {

    private @Nullable String table;
    private @Nullable String operation;
    private @Nullable String backend;
    private @Nullable String cache;
    private long rows = -1;
    private boolean periodic;

    /** Creates empty notes. */
    public RequestNotes() {}

    /** Sets the table that the request uses. */
    public RequestNotes table(String name) {
        this.table = requireNonNull(name, "table");
        return this;
    }

    /** Sets the operation, such as {@code scan}. */
    public RequestNotes operation(String name) {
        this.operation = requireNonNull(name, "operation");
        return this;
    }

    /** Sets the backend that serves the request, such as the name of an engine or a bucket. */
    public RequestNotes backend(String name) {
        this.backend = requireNonNull(name, "backend");
        return this;
    }

    /** Sets whether the response came from a cache. */
    public RequestNotes cacheHit(boolean hit) {
        this.cache = hit ? "hit" : "miss";
        return this;
    }

    /**
     * Sets the number of rows that were read or written.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public RequestNotes rows(long count) {
        Bounds.requireAtLeast(0, "rows", count);
        this.rows = count;
        return this;
    }

    /**
     * Marks this request as routine polling that was answered normally. The access log then records it at the level
     * DEBUG, like a probe, even if the answer is a 503.
     */
    public RequestNotes periodic() {
        this.periodic = true;
        return this;
    }

    /** Returns the table, if set. */
    public Optional<String> table() {
        return Optional.ofNullable(table);
    }

    /** Returns the operation, if set. */
    public Optional<String> operation() {
        return Optional.ofNullable(operation);
    }

    /** Returns the backend, if set. */
    public Optional<String> backend() {
        return Optional.ofNullable(backend);
    }

    /** Returns {@code hit} or {@code miss}, if set. */
    public Optional<String> cache() {
        return Optional.ofNullable(cache);
    }

    /** Returns the number of rows, if set. */
    public OptionalLong rows() {
        return rows < 0 ? OptionalLong.empty() : OptionalLong.of(rows);
    }

    /** Returns whether clients repeat this request all the time. */
    public boolean isPeriodic() {
        return periodic;
    }
}
