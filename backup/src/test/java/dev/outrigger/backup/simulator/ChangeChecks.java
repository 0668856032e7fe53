package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks what follows when a backup reads other content in an immutable file: a record before the commit, full readings of the table, and
 * a retention that keeps the earlier backup. Reads no record, and knows only that its name has the writer and the table. Used by one thread
 * at a time.
 */
final class ChangeChecks {

    private static final String PART = "~changed~";

    private final MemoryStore store;
    private final Coverage coverage;

    /** What each boot must know: the files in the last backup that it has committed of each shard. */
    private final Map<Boot, Map<ShardReading.Key, Copy>> known = new HashMap<>();

    private final Map<Inode, String> lastRead = new HashMap<>();

    /** The known copies from which the files of a shard have differed. */
    private final Map<ShardReading, List<Copy>> differences = new HashMap<>();

    /** Those of each boot that have no record yet. A boot has an entry as soon as it may have noticed any difference. */
    private final Map<Boot, Set<Copy>> unrecorded = new HashMap<>();

    private final Set<String> everRecorded = new HashSet<>();

    /** When each process began, and each shard that one has written, as the number of changes at the location. */
    private final Map<SimulatedProcess, Long> begun = new HashMap<>();

    private final Map<ShardReading, Long> writerBegun = new HashMap<>();
    private final Map<BackupId, Long> committedAt = new HashMap<>();

    /** The content of the files in each backup that was ever committed. */
    private final Map<BackupId, Map<ShardReading.Key, String>> contents = new HashMap<>();

    /** The records that exist. */
    private final Map<String, Recorded> records = new TreeMap<>();

    /** When the difference from a copy was first recorded. */
    private final Map<Copy, Long> recordedAt = new HashMap<>();

    private Optional<Violation> violation = Optional.empty();

    /** A file that a boot has read, whatever its ends are. A node may report a change of those too. */
    private record Inode(Boot boot, ShardReading.Key file) {

        static Inode of(ShardReading reading, DiskFile file) {
            return new Inode(
                    reading.boot,
                    reading.key(file.with(" ".repeat(file.content().length()))));
        }
    }

    /** A file in a backup. */
    private record Copy(BackupId backup, ShardReading.Key file, String content) {}

    /** @param earlier the copies that differ from what its writer has read */
    private record Recorded(long time, List<Copy> earlier) {}

    ChangeChecks(MemoryStore store, Coverage coverage) {
        this.store = store;
        this.coverage = coverage;
    }

    static boolean isRecord(String name) {
        return name.contains(PART);
    }

    /** Returns the hook of a process that begins now, which follows the records and manifests that it writes. */
    MemoryStore.Hook watching(MemoryStore.Hook hook, SimulatedProcess process) {
        begun.put(process, store.changes());
        return new MemoryStore.Hook() {
            @Override
            public <T> T run(Operation operation, String name, Step<T> step) throws IOException {
                boolean writes = StoreFaults.creates(operation) || operation == Operation.REPLACE;
                if (name.startsWith(Piece.DIRECTORY) || !(writes || operation == Operation.DELETE)) {
                    return hook.run(operation, name, step);
                }
                return hook.run(operation, name, () -> {
                    T result = step.run();
                    if (isRecord(name)) {
                        update(process, name, writes);
                    } else if (writes) {
                        BackupNames.idOfManifest(new ObjectName(name))
                                .ifPresent(id -> committedAt.putIfAbsent(id, store.changes()));
                    }
                    return result;
                });
            }
        };
    }

    private void update(SimulatedProcess process, String name, boolean writes) {
        Set<Copy> pending = unrecorded.get(process.boot());
        if (!writes || pending == null) {
            String kind = writes ? "a change is recorded that nobody has read" : "a job removes the record of a change";
            violation = violation.or(() -> Optional.of(new Violation(kind, name)));
        } else if (everRecorded.add(name)) {
            List<Copy> earlier = pending.stream()
                    .filter(copy -> name.contains(PART + copy.file().table() + "~"))
                    .toList();
            earlier.forEach(pending::remove);
            earlier.forEach(copy -> recordedAt.put(copy, store.changes()));
            records.put(name, new Recorded(store.changes(), earlier));
            coverage.add(Coverage.Event.RECORDED_CHANGES, 1);
        }
    }

    /** Throws what an operation has found, since the product may catch what an operation throws. */
    void requireRightOperations() {
        if (violation.isPresent()) {
            throw violation.get();
        }
    }

    /** Returns the records that exist. */
    List<String> records() {
        return List.copyOf(records.keySet());
    }

    /** An operator removes all records of the table that has a record. */
    void removeAllLike(String name) throws IOException {
        String prefix = name.substring(0, name.indexOf('~', name.indexOf(PART) + PART.length()) + 1);
        for (String other : records()) {
            if (other.startsWith(prefix)) {
                store.delete(new ObjectName(other));
                records.remove(other);
            }
        }
    }

    /** Called when a process opens a file. */
    void read(ShardReading reading, DiskFile file) {
        String before = lastRead.get(Inode.of(reading, file));
        if (before != null && !before.equals(file.content())) {
            unrecorded.putIfAbsent(reading.boot, new HashSet<>());
        }
        if (!reading.mayRemember(file)) {
            return;
        }
        lastRead.put(Inode.of(reading, file), file.content());
        Copy earlier = knownTo(reading.boot).get(reading.key(file));
        if (earlier != null && !earlier.content().equals(file.content())) {
            differences.computeIfAbsent(reading, any -> new ArrayList<>()).add(earlier);
            if (!recordedAt.containsKey(earlier)) {
                unrecorded.computeIfAbsent(reading.boot, any -> new HashSet<>()).add(earlier);
            }
        }
    }

    private Map<ShardReading.Key, Copy> knownTo(Boot boot) {
        return known.computeIfAbsent(boot, any -> new HashMap<>());
    }

    /** Called when a shard is at the location, or its list is embedded. Its boot may forget the files that the shard does not have. */
    void written(SimulatedProcess process, ShardReading reading) {
        if (writerBegun.put(reading, begun.get(process)) != null) {
            return;
        }
        Set<ShardReading.Key> present = reading.shard.files().values().stream()
                .filter(reading::mayRemember)
                .map(reading::key)
                .collect(Collectors.toSet());
        knownTo(reading.boot)
                .keySet()
                .removeIf(key -> key.table().equals(reading.shard.table())
                        && key.shard() == reading.shard.id()
                        && !present.contains(key));
    }

    /** Checks that a skipped file has no content of which its node knew that it is outdated. */
    void requireNotNoticed(ShardReading reading, DiskFile file, String stored) {
        Copy last = knownTo(reading.boot).get(reading.key(file));
        if (last != null
                && committedAt.get(last.backup()) <= writerBegun.get(reading)
                && last.content().equals(file.content())
                && !stored.equals(file.content())) {
            throw new Violation("a skipped file has the content from before a change that was read", last.backup());
        }
    }

    /**
     * Checks a shard of a new backup.
     *
     * @param stored the content of each file in the backup, by its path
     */
    void committed(Manifest backup, ShardReading reading, Map<String, String> stored, boolean isIncremental) {
        for (Copy earlier : differences.getOrDefault(reading, List.of())) {
            if (recordedAt.getOrDefault(earlier, Long.MAX_VALUE) > committedAt.get(backup.id())) {
                throw new Violation(
                        "a changed file is committed without a record", backup.id() + ": " + earlier.file());
            }
            coverage.add(Coverage.Event.COMMITTED_CHANGES, 1);
        }
        if (isIncremental) {
            requireFullReading(backup, reading);
        }
        reading.shard.files().forEach((path, file) -> {
            ShardReading.Key key = reading.key(file);
            contents.computeIfAbsent(backup.id(), any -> new HashMap<>()).put(key, stored.get(path));
            if (!stored.get(path).equals(lastRead.get(Inode.of(reading, file)))) {
                return; // A later backup has overtaken this one.
            }
            if (isIncremental && reading.mayRemember(file) && reading.hasOwnPieces(file)) {
                knownTo(reading.boot).put(key, new Copy(backup.id(), key, stored.get(path)));
            } else {
                knownTo(reading.boot)
                        .computeIfPresent(key, (any, old) -> old.content().equals(stored.get(path)) ? old : null);
            }
        });
    }

    private void requireFullReading(Manifest backup, ShardReading reading) {
        String prefix = backup.origin().orElseThrow().writer() + PART + reading.shard.table() + "~";
        if (records.entrySet().stream()
                .anyMatch(found ->
                        found.getKey().startsWith(prefix) && found.getValue().time() <= writerBegun.get(reading))) {
            if (!reading.shard.files().keySet().stream().allMatch(reading::hasOpened)) {
                throw new Violation("a file is skipped although its table has a record", backup.id());
            }
            coverage.add(Coverage.Event.SHARDS_READ_FOR_A_RECORD, 1);
        }
    }

    /**
     * Returns since when a record protects a backup, if it has the last copy of a file from before a change.
     *
     * @param others the backups of its writer that exist, or that an operator has deleted in any case
     */
    OptionalLong protectedSince(BackupId id, List<Manifest> others) {
        return records.values().stream()
                .filter(found -> found.earlier().stream()
                        .anyMatch(copy ->
                                copy.backup().equals(id) && others.stream().noneMatch(other -> has(other, copy))))
                .mapToLong(Recorded::time)
                .min();
    }

    /** Returns whether a boot knows a file of which a backup has the last copy. */
    boolean hasLastCopy(BackupId id, Boot boot, List<Manifest> others) {
        return knownTo(boot).values().stream()
                .anyMatch(copy -> copy.backup().equals(id) && others.stream().noneMatch(other -> has(other, copy)));
    }

    private boolean has(Manifest backup, Copy copy) {
        return copy.content()
                .equals(contents.getOrDefault(backup.id(), Map.of()).get(copy.file()));
    }
}
