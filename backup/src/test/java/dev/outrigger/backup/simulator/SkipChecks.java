package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Checks which files a backup has not read. It learns that from the files that a process opens, and never from the product. Used by one
 * thread at a time.
 */
final class SkipChecks {

    /** Each file is read once in so many backups. */
    static final int BACKUPS_PER_READING = 30;

    private final ChangeChecks changes;
    private final Coverage coverage;

    /** The shard that each branch of a process is writing. */
    private final Map<Branch, ShardReading> running = new HashMap<>();

    /** How each archive and list was written. */
    private final Map<ObjectName, ShardReading> written = new HashMap<>();

    /** The contents that a boot has read of a file that it may remember. */
    private final Map<Known, Set<String>> everRead = new HashMap<>();

    /** How many backups of a boot have skipped a file since it was last read. */
    private final Map<Known, Integer> unreadFor = new HashMap<>();

    /** When each file was last opened, and each reading has begun, as the number of files that were opened before. */
    private final Map<Known, Long> lastOpened = new HashMap<>();

    private final Map<ShardReading, Long> begun = new HashMap<>();

    private long openings;

    private record Known(Boot boot, ShardReading.Key file) {}

    /** One thread reads a shard, and commits its archive or list. */
    private record Branch(SimulatedProcess process, Thread thread) {

        static Branch current(SimulatedProcess process) {
            return new Branch(process, Thread.currentThread());
        }
    }

    SkipChecks(ChangeChecks changes, Coverage coverage) {
        this.changes = changes;
        this.coverage = coverage;
    }

    /** Called when a process opens a file of a snapshot. */
    @SuppressWarnings("ReferenceEquality") // Another snapshot of the same shard is another reading.
    void opened(SimulatedProcess process, Boot boot, ShardState shard, String path) {
        ShardReading reading = running.compute(
                Branch.current(process),
                (any, last) -> last != null && last.shard == shard ? last : new ShardReading(boot, shard));
        reading.add(path);
        begun.putIfAbsent(reading, ++openings);
        DiskFile file = shard.files().get(path);
        if (reading.mayRemember(file)) {
            Known known = new Known(boot, reading.key(file));
            everRead.computeIfAbsent(known, any -> new HashSet<>()).add(file.content());
            lastOpened.put(known, openings);
            int skips = Objects.requireNonNullElse(unreadFor.remove(known), 0);
            coverage.add(Coverage.Event.FILES_READ_AFTER_A_MONTH, skips > BACKUPS_PER_READING / 2 ? 1 : 0);
        }
        changes.read(reading, file);
    }

    /** Returns the hook of a process, which records the reading from which it creates each shard. */
    MemoryStore.Hook watching(MemoryStore.Hook hook, SimulatedProcess process) {
        return new MemoryStore.Hook() {
            @Override
            public <T> T run(Operation operation, String name, Step<T> step) throws IOException {
                if (!StoreFaults.creates(operation) || !name.startsWith("shard-")) {
                    return hook.run(operation, name, step);
                }
                ShardReading reading = running.get(Branch.current(process));
                return hook.run(operation, name, () -> {
                    T created = step.run();
                    written.put(new ObjectName(name), reading);
                    changes.written(process, reading);
                    return created;
                });
            }
        };
    }

    /** Called when the current branch of a process has done a shard. Returns its reading, if it has read one. */
    Optional<ShardReading> finish(SimulatedProcess process) {
        Optional<ShardReading> reading = Optional.ofNullable(running.remove(Branch.current(process)));
        reading.ifPresent(done -> changes.written(process, done));
        return reading;
    }

    /** Records the reading of an embedded list when its name first appears. Later documents only repeat the list. */
    void embedded(ObjectName list, ShardReading reading) {
        written.putIfAbsent(list, reading);
    }

    /**
     * Checks that a shard of a new backup has the files of its snapshot. Only a file that was rightly skipped may have an older content.
     *
     * @param stored the content of each file in the backup, by its path
     */
    void require(Manifest backup, ObjectName name, ShardState snapshot, Map<String, String> stored) {
        ShardReading reading = written.get(name);
        if (!stored.keySet().equals(snapshot.files().keySet())) {
            throw new Violation("a shard differs from its snapshot", name);
        }
        snapshot.files().forEach((path, file) -> {
            if (!reading.hasOpened(path)) {
                requireSkippable(reading, file, stored.get(path), path + " of " + name);
                changes.requireNotNoticed(reading, file, stored.get(path));
            } else if (!stored.get(path).equals(file.content())) {
                throw new Violation("a shard differs from its snapshot", path + " of " + name);
            }
        });
        changes.committed(backup, reading, stored, Piece.isList(name));
    }

    private void requireSkippable(ShardReading reading, DiskFile file, String stored, String where) {
        Known known = new Known(reading.boot, reading.key(file));
        if (!reading.mayRemember(file) || !everRead.containsKey(known)) {
            throw new Violation("a file is skipped that this process has not read at rest", where);
        }
        if (!reading.hasOwnPieces(file)) {
            throw new Violation("a file is skipped that shares its piece", where);
        }
        if (!everRead.get(known).contains(stored)) {
            throw new Violation("a skipped file has a content that was never read", where);
        }
        // A backup can be committed after a later one has read the file.
        int backups = unreadFor.merge(known, begun.get(reading) > lastOpened.get(known) ? 1 : 0, Integer::sum);
        if (backups >= BACKUPS_PER_READING) {
            throw new Violation("a file stays unread for too many backups", where);
        }
        coverage.add(Coverage.Event.SKIPPED_FILES, 1);
        coverage.add(Coverage.Event.SKIPPED_CHANGES, stored.equals(file.content()) ? 0 : 1);
    }
}
