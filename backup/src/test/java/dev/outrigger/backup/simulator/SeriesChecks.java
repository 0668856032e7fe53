package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks what a new backup shares with others, and counts it. Used by one thread at a time. */
final class SeriesChecks {

    private final Damage damage;
    private final Findings findings;
    private final Coverage coverage;

    /** The pieces that were in doubt when each backup was requested, by its token. */
    private final Map<String, Set<Piece>> doubted = new HashMap<>();

    /** The pieces of which the store could tell that they were damaged when each backup was requested, by its token. */
    private final Map<String, Set<Piece>> noticeable = new HashMap<>();

    /** The series whose damage was known when the process began that has created each manifest. */
    private final Map<BackupId, Set<String>> ended = new HashMap<>();

    /** The first backup of each series. */
    private final Map<String, Manifest> first = new HashMap<>();

    SeriesChecks(Damage damage, Findings findings, Coverage coverage) {
        this.damage = damage;
        this.findings = findings;
        this.coverage = coverage;
    }

    void addRequest(BackupRequest request) {
        noticeable.put(request.token(), damage.noticeablePieces());
        doubted.put(request.token(), findings.piecesInDoubt());
    }

    /** Returns the hook of a process, which records the manifest that the process creates. */
    MemoryStore.Hook watching(MemoryStore.Hook process, Set<String> endedSeries) {
        return new MemoryStore.Hook() {
            @Override
            public <T> T run(Operation operation, String name, Step<T> step) throws IOException {
                if (operation != Operation.PUT_IF_ABSENT || name.startsWith(Piece.DIRECTORY)) {
                    return process.run(operation, name, step);
                }
                return process.run(operation, name, () -> {
                    T created = step.run();
                    BackupNames.idOfManifest(new ObjectName(name)).ifPresent(id -> ended.put(id, endedSeries));
                    return created;
                });
            }
        };
    }

    /** Checks a new backup whose lists were read. */
    void check(Manifest backup) {
        List<Piece> pieces = damage.piecesOf(backup);
        if (pieces.isEmpty()) {
            return;
        }
        String series = pieces.get(0).series();
        if (pieces.stream().anyMatch(piece -> !piece.series().equals(series))) {
            throw new Violation("a backup has pieces of two series", backup.id());
        }
        // The name of such a piece protects the others if the member file is lost.
        if (pieces.stream().noneMatch(piece -> piece.writer().equals(backup.id()))) {
            throw new Violation("a backup has no piece of its own", backup.id());
        }
        BackupOrigin origin = backup.origin().orElseThrow();
        BackupOrigin other =
                first.computeIfAbsent(series, any -> backup).origin().orElseThrow();
        if (origin.rule().isEmpty() || !origin.writer().equals(other.writer())) {
            throw new Violation("a backup is in a series that is not of its writer and rule", backup.id());
        }
        if (pieces.stream().anyMatch(doubted.get(backup.token())::contains)) {
            throw new Violation("a backup rests on a piece that was in doubt before", backup.id());
        }
        if (ended.get(backup.id()).contains(series)) {
            throw new Violation(
                    "a backup continues a series that is known to be damaged", backup.id() + " in " + series);
        }
        if (pieces.stream().anyMatch(noticeable.get(backup.token())::contains)) {
            throw new Violation("a backup uses a piece that was missing or replaced before", backup.id());
        }
        count(backup, pieces);
    }

    private void count(Manifest backup, List<Piece> pieces) {
        int shared = (int) pieces.stream()
                .filter(piece -> !piece.writer().equals(backup.id()))
                .count();
        coverage.add(Coverage.Event.INCREMENTAL_BACKUPS, 1);
        coverage.add(Coverage.Event.BACKUPS_THAT_SHARE, shared > 0 ? 1 : 0);
        coverage.add(Coverage.Event.WITH_AN_ID_USED_AGAIN, backup.id().use() > 1 ? 1 : 0);
        coverage.add(Coverage.Event.LISTED_PIECES, pieces.size());
        coverage.add(Coverage.Event.SHARED_PIECES, shared);
        coverage.add(
                Coverage.Event.SHARDS_WITHOUT_A_NEW_PIECE,
                backup.shards()
                        .filter(shard -> damage.piecesOf(shard.file().name()).stream()
                                .noneMatch(piece -> piece.writer().equals(backup.id())))
                        .count());
    }
}
