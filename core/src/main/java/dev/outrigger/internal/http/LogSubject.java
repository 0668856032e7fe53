package dev.outrigger.internal.http;

import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.runtime.LogText;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The details of a request that its handler provides for the logs. Immutable.
 *
 * @param table the name of the table
 * @param operation the operation on the table
 * @param backend the backend that served the request
 * @param cache {@code hit} or {@code miss}
 * @param rows the number of rows that were read or written
 */
public record LogSubject(
        Optional<String> table,
        Optional<String> operation,
        Optional<String> backend,
        Optional<String> cache,
        OptionalLong rows) {

    /** No details. */
    public static final LogSubject UNKNOWN = new LogSubject(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), OptionalLong.empty());

    void addTo(LogEntry event) {
        add(event, "table", table);
        add(event, "operation", operation);
        add(event, "backend", backend);
        add(event, "cache", cache);
        rows.ifPresent(count -> event.with("rows", count));
    }

    private static void add(LogEntry event, String key, Optional<String> value) {
        value.ifPresent(text -> event.with(key, LogText.sanitize(text)));
    }
}
