package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.spi.TableName;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** Adds up the uncompressed size of a backup, and reports it to the job once the sizes of all tables are known. Used by one thread. */
public final class BackupSizeReporter {

    private final JobControl control;
    private final Set<TableName> unknown = new HashSet<>();
    private long bytes;
    private int shards;

    BackupSizeReporter(JobControl control) {
        this.control = control;
    }

    void expect(Collection<TableName> tables) {
        unknown.addAll(tables);
    }

    void add(TableWithFiles table) {
        add(table.name(), table.bytes(), table.shards().size());
    }

    /** Adds a table, unless it was added before. */
    public void add(TableName table, long tableBytes, int tableShards) {
        if (unknown.remove(table)) {
            bytes += tableBytes;
            shards += tableShards;
            if (unknown.isEmpty()) {
                control.total(bytes, shards);
            }
        }
    }
}
