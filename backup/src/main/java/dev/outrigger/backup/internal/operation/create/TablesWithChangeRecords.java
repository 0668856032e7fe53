package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.ChangeRecords;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Knows from one listing which tables have a change record. Safe for use by many threads. */
final class TablesWithChangeRecords {

    private final ChangeRecords records;
    private final WriterName writer;

    /** Null until a file could be skipped, so that other backups send no request. Guarded by this. */
    private @Nullable Predicate<TableName> listed;

    TablesWithChangeRecords(ChangeRecords records, WriterName writer) {
        this.records = records;
        this.writer = writer;
    }

    synchronized boolean contains(TableName table) throws IOException {
        if (listed == null) {
            listed = records.tables(writer);
        }
        return listed.test(table);
    }

    /** Discards the cached listing. Called when the job has written a change record. */
    synchronized void forget() {
        listed = null;
    }
}
