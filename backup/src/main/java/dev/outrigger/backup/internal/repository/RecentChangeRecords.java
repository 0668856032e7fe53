package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The latest change records that this process has written. A node that has only public keys cannot read their paths at the location. Safe
 * for use by many threads.
 */
final class RecentChangeRecords {

    private final Map<ChangeRecordName, ChangeRecord> latest = new LinkedHashMap<>(); // guarded by this
    private final Map<WriterName, WriterName> redirections = new HashMap<>(); // guarded by this
    private long count; // guarded by this

    synchronized void add(ChangeRecordName name, ChangeRecord record) {
        count++;
        latest.put(name, record);
        if (latest.size() > ChangeRecords.MAX_READ) {
            latest.remove(latest.keySet().iterator().next());
        }
    }

    synchronized Optional<ChangeRecord> get(ChangeRecordName name) {
        return Optional.ofNullable(latest.get(name));
    }

    /** Remembers that a record of one writer was stored under the name of another writer. */
    synchronized void redirected(WriterName from, WriterName to) {
        redirections.put(from, to);
    }

    synchronized Optional<WriterName> redirection(WriterName from) {
        return Optional.ofNullable(redirections.get(from));
    }

    synchronized long count() {
        return count;
    }
}
