package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the embedded files of each manifest, lock and tombstone that a process writes. No request shows when a piece list is embedded, so this
 * class also tells the {@link SkipChecks} from which reading each such list comes. Used by one thread at a time.
 */
final class EmbeddingChecks {

    private static final int MAX_BYTES = 1 << 20;

    private final MemoryStore store;
    private final EncryptionChecks encryption;
    private final SkipChecks skips;
    private final Coverage coverage;

    private final Map<SimulatedProcess, Readings> readings = new HashMap<>();

    /** The greatest budget of all processes that have written each backup, since a process takes over the tables of an earlier one. */
    private final Map<BackupId, Integer> budgets = new HashMap<>();

    /** The lists that members of a cluster have embedded. */
    private final Set<ObjectName> ofMembers = new HashSet<>();

    /** The embedded files of all backups that were ever committed. */
    private final Set<ObjectName> committed = new HashSet<>();

    /** The next check throws it, since the product may catch what an operation throws. */
    private Optional<Violation> violation = Optional.empty();

    private record Shard(TableName table, int id) {}

    /** The last complete reading of each shard. The attempts at a job share it while their node lives. */
    static final class Readings {

        private final Map<Shard, ShardReading> byShard = new HashMap<>();
    }

    EmbeddingChecks(MemoryStore store, EncryptionChecks encryption, SkipChecks skips, Coverage coverage) {
        this.store = store;
        this.encryption = encryption;
        this.skips = skips;
        this.coverage = coverage;
    }

    /** Called before a process with a budget makes an attempt at a backup. */
    void addBudget(BackupId backup, int bytes) {
        budgets.merge(backup, bytes, Math::max);
    }

    /** Called before a process reads shards. */
    void begin(SimulatedProcess process, Readings own) {
        readings.put(process, own);
    }

    /** Called by the thread that has stored a shard, or has embedded its list. */
    void shardDone(SimulatedProcess process) {
        skips.finish(process)
                .ifPresent(reading -> readings.get(process)
                        .byShard
                        .put(new Shard(reading.shard.table(), reading.shard.id()), reading));
    }

    /** Called when a member has ended a request, with the shards that it reports or remembers. */
    void addOfMember(SimulatedProcess process, TableName table, List<ManifestShard> shards) {
        for (ManifestShard shard : shards) {
            if (shard.file().isEmbedded() && ofMembers.add(shard.file().name())) {
                skips.embedded(
                        shard.file().name(), readings.get(process).byShard.get(new Shard(table, shard.id())));
            }
        }
    }

    /** Returns the hook of a process, which checks each document that it writes, also one that comes late. */
    MemoryStore.Hook watching(MemoryStore.Hook hook, SimulatedProcess process) {
        return new MemoryStore.Hook() {
            @Override
            public <T> T run(Operation operation, String name, Step<T> step) throws IOException {
                boolean writes = StoreFaults.creates(operation) || operation == Operation.REPLACE;
                Optional<BackupId> backup =
                        writes && !name.startsWith(Piece.DIRECTORY) ? idOf(new ObjectName(name)) : Optional.empty();
                if (backup.isEmpty()) {
                    return hook.run(operation, name, step);
                }
                Map<Shard, ShardReading> soFar = Map.copyOf(readings.getOrDefault(process, new Readings()).byShard);
                return hook.run(operation, name, () -> {
                    T result = step.run();
                    try {
                        checkDocument(backup.get(), new ObjectName(name), soFar);
                    } catch (Violation found) {
                        violation = violation.or(() -> Optional.of(found));
                    }
                    return result;
                });
            }
        };
    }

    private static Optional<BackupId> idOf(ObjectName document) {
        return BackupNames.idOfManifest(document).or(() -> BackupNames.idOfLock(document));
    }

    private void checkDocument(BackupId backup, ObjectName name, Map<Shard, ShardReading> soFar) throws IOException {
        JsonObject document = JsonReader.object(store.read(name, MAX_BYTES).orElseThrow());
        List<EmbeddedFile> files = EmbeddedFile.in(document);
        int bytes = files.stream().mapToInt(EmbeddedFile::documentBytes).sum();
        if (bytes > budgets.getOrDefault(backup, 0)) {
            throw new Violation(
                    "embedded files exceed the budget", name + " has " + bytes + " of " + budgets.get(backup));
        }
        for (EmbeddedFile file : files) {
            encryption.requireHidden(file, name, document.has("recipients"));
            file.shard()
                    .map(id -> soFar.get(new Shard(file.table(), id)))
                    .ifPresent(reading -> skips.embedded(file.name(), reading));
        }
    }

    /** Throws what an operation has found. */
    void requireRightOperations() {
        if (violation.isPresent()) {
            throw violation.get();
        }
    }

    /** Takes note of a new backup, and counts its layouts. */
    void add(Manifest backup) {
        List<ObjectName> embedded = backup.files()
                .filter(BackupFile::isEmbedded)
                .map(BackupFile::name)
                .toList();
        committed.addAll(embedded);
        long lists = embedded.stream().filter(Piece::isList).count();
        boolean isMixed = lists > 0 && lists < backup.shards().count();
        coverage.add(Coverage.Event.EMBEDDED_LISTS, lists);
        coverage.add(
                Coverage.Event.EMBEDDED_AGE_FILES,
                embedded.stream().filter(file -> file.value().endsWith(".age")).count());
        coverage.add(Coverage.Event.BACKUPS_WITH_BOTH_LAYOUTS, isMixed ? 1 : 0);
        coverage.add(
                Coverage.Event.CLUSTER_BACKUPS_WITH_BOTH_LAYOUTS,
                isMixed && embedded.stream().anyMatch(ofMembers::contains) ? 1 : 0);
    }

    /** Checks that no object has the name of an embedded file. No deletion would remove it. */
    void requireNoFiles(Set<ObjectName> objects) {
        for (ObjectName object : objects) {
            if (committed.contains(object)) {
                throw new Violation("an embedded file is also at the location", object);
            }
        }
    }
}
