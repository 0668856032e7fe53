package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The uncompressed sizes of the completed tables of one backup, in the order of its manifest. It has no names itself, since a node holds it for
 * thousands of backups that share theirs. Immutable.
 */
public final class TableSizes {

    /** Below this, the exact size of a copy cannot decide whether its table has shrunk. */
    public static final long NEGLIGIBLE_BYTES = 1024 * 1024 / 10;

    /** The sizes of a backup whose tables are all too small to matter. They count as 0. */
    public static final TableSizes NEGLIGIBLE = new TableSizes(new long[0]);

    private final long[] bytes;

    private TableSizes(long[] bytes) {
        this.bytes = bytes;
    }

    public static TableSizes of(Manifest backup) {
        return of(backup.tables().stream()
                .filter(table -> table.status() == TableStatus.COMPLETED)
                .mapToLong(ManifestTable::rawBytes)
                .toArray());
    }

    public static TableSizes of(long... bytes) {
        return Arrays.stream(bytes).allMatch(size -> size < NEGLIGIBLE_BYTES)
                ? NEGLIGIBLE
                : new TableSizes(bytes.clone());
    }

    public long bytes(int table) {
        return bytes.length == 0 ? 0 : bytes[table];
    }

    /** Returns the sizes of some of the tables, all of which {@code tables} lists. */
    public <T> TableSizes retain(List<T> tables, Predicate<T> stays) {
        return of(IntStream.range(0, bytes.length)
                .filter(table -> stays.test(tables.get(table)))
                .mapToLong(this::bytes)
                .toArray());
    }

    /** Returns roughly how many bytes of memory the sizes need. */
    int memory() {
        return Long.BYTES * bytes.length;
    }
}
