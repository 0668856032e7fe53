package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Holds the results that a process stores and removes against what it has read. Used by one thread at a time.
 */
final class VerificationChecks {

    private final MemoryStore store;
    private final Damage damage;
    private final Map<BackupId, Manifest> everCommitted;
    private final Coverage coverage;

    /** When each result was stored, as the number of changes at the location. */
    private final Map<VerificationRecordName, Long> storedAt = new HashMap<>();

    private final Map<SimulatedProcess, Reads> reads = new HashMap<>();

    private Optional<Violation> violation = Optional.empty();

    /** What one process has read. */
    private static final class Reads {

        /** The series that were known to be damaged when it began, or in which it has found damage. */
        private final Set<String> damagedSeries;

        /** When it has last read each file. */
        private final Map<String, Long> times = new HashMap<>();

        /** What it has read since its last result of a backup that it has verified. */
        private final Set<String> recent = new HashSet<>();

        /** The pieces among them that it had read for another backup. */
        private final Set<String> repeated = new HashSet<>();

        /** The backups that it has found intact. */
        private final Set<BackupId> hasPassed = new HashSet<>();

        private Reads(Set<String> damagedSeries) {
            this.damagedSeries = new HashSet<>(damagedSeries);
        }

        private void add(String name, long time) {
            boolean wasRead = times.put(name, time) != null;
            if (recent.add(name) && wasRead && name.startsWith(Piece.DIRECTORY)) {
                repeated.add(name);
            }
        }
    }

    /** @param everCommitted a view of all backups */
    VerificationChecks(MemoryStore store, Damage damage, Map<BackupId, Manifest> everCommitted, Coverage coverage) {
        this.store = store;
        this.damage = damage;
        this.everCommitted = everCommitted;
        this.coverage = coverage;
    }

    /** Returns the hook of a process that begins now. */
    MemoryStore.Hook watching(MemoryStore.Hook hook, SimulatedProcess process, Set<String> damagedSeries) {
        Reads own = new Reads(damagedSeries);
        reads.put(process, own);
        return new MemoryStore.Hook() {
            @Override
            public <T> T run(Operation operation, String name, Step<T> step) throws IOException {
                if (operation == Operation.READ) {
                    long[] time = new long[1];
                    T content = hook.run(operation, name, () -> {
                        time[0] = store.changes();
                        return step.run();
                    });
                    own.add(name, time[0]);
                    return content;
                }
                boolean writes = StoreFaults.creates(operation) || operation == Operation.REPLACE;
                Optional<VerificationRecordName> result =
                        (writes || operation == Operation.DELETE) && !name.startsWith(Piece.DIRECTORY)
                                ? VerificationRecordName.of(new ObjectName(name))
                                : Optional.empty();
                if (result.isEmpty()) {
                    return hook.run(operation, name, step);
                }
                check(result.get(), own, writes);
                return hook.run(operation, name, () -> {
                    T done = step.run();
                    storedAt.putIfAbsent(result.get(), store.changes());
                    return done;
                });
            }
        };
    }

    private void check(VerificationRecordName result, Reads own, boolean writes) {
        Manifest backup = everCommitted.get(result.id());
        if (backup == null) {
            return;
        }
        if (!writes) {
            requireOlder(result, backup, own);
        } else if (result.outcome().isFine()) {
            requireRead(result, backup, own);
        }
    }

    /** A result may be replaced only on the strength of what was read after it. */
    private void requireOlder(VerificationRecordName removed, Manifest backup, Reads own) {
        for (Piece piece : damage.piecesOf(backup)) {
            if (own.hasPassed.contains(backup.id())
                    && own.times.getOrDefault(piece.toString(), Long.MAX_VALUE) < storedAt.get(removed)) {
                report(
                        "a verification replaces a result that is newer than its reading",
                        removed.file() + ", " + piece);
            }
        }
    }

    private void requireRead(VerificationRecordName result, Manifest backup, Reads own) {
        own.hasPassed.add(backup.id());
        List<String> pieces =
                damage.piecesOf(backup).stream().map(Piece::toString).toList();
        if (!Checks.filesAtLocation(backup).stream().allMatch(file -> own.recent.contains(file.value()))
                || !own.times.keySet().containsAll(pieces)) {
            report("a verification passes a file that it has not read", result.file());
        } else if (!own.recent.containsAll(pieces)) {
            coverage.add(Coverage.Event.VERIFICATIONS_THAT_SHARE, 1);
            if (result.outcome() != VerificationRecordName.Outcome.VERIFIED_STORED) {
                report("a verification records more than it has checked", result.file());
            }
            if (damage.seriesOf(backup).filter(own.damagedSeries::contains).isPresent()) {
                report("a verification shares pieces in a damaged series", result.file());
            }
        }
    }

    private void report(String kind, Object details) {
        violation = violation.or(() -> Optional.of(new Violation(kind, details)));
    }

    /** Throws what an operation has found, since the product may catch what an operation throws. */
    void requireRightOperations() {
        if (violation.isPresent()) {
            throw violation.get();
        }
    }

    /**
     * Called when a process that verifies all backups has ended one of them.
     *
     * @return the pieces that it has read for this backup, and for another one before
     */
    Set<String> endBackup(SimulatedProcess process, VerificationResult result) {
        Reads own = reads.get(process);
        if (!result.isFine()) {
            damage.seriesOf(everCommitted.get(result.id())).ifPresent(own.damagedSeries::add);
        }
        Set<String> repeated = Set.copyOf(own.repeated);
        own.recent.clear();
        own.repeated.clear();
        return repeated;
    }
}
