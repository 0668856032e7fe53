package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The known files that were read with another checksum, until each has a record at the location. They outlast the backup that has found
 * them, which may fail before it can write that. Safe for use by many threads.
 */
public final class UnrecordedFileChanges {

    /** Held while a change record is written, so that no other thread assumes that it is already stored. */
    private final ReentrantLock recording = new ReentrantLock();

    /** The paths of the changed files for each finding. Guarded by this. */
    private final Map<Finding, List<String>> unrecorded = new LinkedHashMap<>();

    /**
     * What the files of one record have in common.
     *
     * @param storedIn the last backup that had the earlier content; it may have failed
     * @param committedIn the last backup with the earlier content that is known to have been committed
     */
    public record Finding(
            TableName table, int shard, BackupId storedIn, Optional<BackupId> committedIn, BackupId foundBy) {}

    /** Writes a record durably. */
    @FunctionalInterface
    public interface Recorder {
        void write(Finding finding, List<String> paths) throws IOException;
    }

    UnrecordedFileChanges() {}

    synchronized void add(Finding finding, String path) {
        unrecorded.computeIfAbsent(finding, any -> new ArrayList<>()).add(path);
    }

    synchronized boolean concern(KnownShard shard) {
        return unrecorded.keySet().stream()
                .anyMatch(finding -> finding.table().equals(shard.table) && finding.shard() == shard.id);
    }

    /** @param recorded is told of each finding when it has its record */
    void recordAll(Recorder recorder, Consumer<Finding> recorded) throws IOException, InterruptedException {
        recording.lockInterruptibly();
        try {
            for (Map.Entry<Finding, List<String>> files : copy().entrySet()) {
                recorder.write(files.getKey(), files.getValue());
                remove(files.getKey(), files.getValue().size());
                recorded.accept(files.getKey());
            }
        } finally {
            recording.unlock();
        }
    }

    private synchronized Map<Finding, List<String>> copy() {
        Map<Finding, List<String>> copy = new LinkedHashMap<>();
        unrecorded.forEach((finding, paths) -> copy.put(finding, List.copyOf(paths)));
        return copy;
    }

    private synchronized void remove(Finding finding, int recorded) {
        unrecorded.computeIfPresent(
                finding,
                (any, paths) ->
                        paths.size() == recorded ? null : new ArrayList<>(paths.subList(recorded, paths.size())));
    }
}
