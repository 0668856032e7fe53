package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.names.ChangeRecordName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The latest change records that this process has written. A node that has only public keys cannot read their paths at the location. Safe
 * for use by many threads.
 */
final class WrittenChanges {

    private final Map<ChangeRecordName, ChangeRecord> latest = new LinkedHashMap<>(); // guarded by this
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

    synchronized long count() {
        return count;
    }
}
