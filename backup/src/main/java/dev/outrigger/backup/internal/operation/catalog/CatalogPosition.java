package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.format.names.BackupId;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * The position of a backup in a list: the newest first, then by id; backups without a known time last. Its text is the cursor for clients:
 * {@code 2026-01-01T00:00:00Z~b1}. The cursor stays valid when the backup is deleted.
 */
record CatalogPosition(Optional<Instant> timestamp, BackupId id) implements Comparable<CatalogPosition> {

    private static final Comparator<CatalogPosition> ORDER = Comparator.comparing(
                    (CatalogPosition position) -> position.timestamp().orElse(Instant.MIN), Comparator.reverseOrder())
            .thenComparing(CatalogPosition::id);
    private static final char SEPARATOR = '~';

    /**
     * Parses a cursor.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static CatalogPosition parse(String cursor) {
        int separator = cursor.indexOf(SEPARATOR);
        if (separator < 0) {
            throw new IllegalArgumentException("cursor: no " + SEPARATOR + " in it");
        }
        try {
            String timestamp = cursor.substring(0, separator);
            return new CatalogPosition(
                    timestamp.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(timestamp)),
                    new BackupId(cursor.substring(separator + 1)));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("cursor: no time in it", e);
        }
    }

    String cursor() {
        return timestamp.map(Instant::toString).orElse("") + SEPARATOR + id;
    }

    @Override
    public int compareTo(CatalogPosition other) {
        return ORDER.compare(this, other);
    }
}
