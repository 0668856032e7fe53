package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What verifications and restores have found, and whether that is right. Used by one thread at a time. */
final class Findings {

    private static final Pattern PIECE = Pattern.compile("piece: (pieces/\\S+\\.zst(\\.age)?)");

    private final Damage damage;
    private final Coverage coverage;

    /** The results of verifications that exist now, with the damaged files that each names. */
    private final Map<VerificationRecordName, Set<String>> results = new HashMap<>();

    private final Set<BackupId> everVerified = new HashSet<>();
    private final Set<BackupId> everDamaged = new HashSet<>();

    /** The pieces whose finder has stored all its results. */
    private final Set<Piece> knownPieces = new HashSet<>();

    private final Set<Piece> piecesInDoubt = new HashSet<>();
    private final Set<BackupId> everCertainlyDamaged = new HashSet<>();

    /** The results that have a file in doubt, which a later verification may end. */
    private final Set<VerificationRecordName> withDoubt = new HashSet<>();

    private final Set<BackupId> withEndedDoubt = new HashSet<>();

    Findings(Damage damage, Coverage coverage) {
        this.damage = damage;
        this.coverage = coverage;
    }

    /** @param exists whether the backup of the result exists */
    void add(VerificationRecordName name, byte[] content, boolean exists) {
        Set<String> files = new HashSet<>();
        if (name.outcome() == Outcome.DAMAGED) {
            everDamaged.add(name.id());
            for (JsonObject finding : JsonReader.object(content).objects("findings")) {
                ObjectName file = new ObjectName(finding.string("file"));
                boolean isDoubt = isDoubt(finding.string("reason"));
                if (exists && !(isDoubt ? damage.explains(file) : damage.concerns(file))) {
                    throw new Violation("a good file is recorded as damaged", file);
                }
                files.add(file.value());
                if (isDoubt) {
                    withDoubt.add(name);
                    coverage.add(Coverage.Event.FILES_IN_DOUBT, 1);
                } else {
                    everCertainlyDamaged.add(name.id());
                }
            }
        } else if (name.outcome().isFine()) {
            everVerified.add(name.id());
        }
        results.put(name, files);
    }

    private static boolean isDoubt(String reason) {
        return reason.contains(" cannot be read: ");
    }

    void remove(VerificationRecordName name) {
        results.remove(name);
        if (withDoubt.remove(name)) {
            withEndedDoubt.add(name.id());
        }
    }

    /** Checks that no verification has hidden damage. No history repairs a file. */
    void requireStillDamaged(Predicate<BackupId> exists) {
        for (BackupId id : everCertainlyDamaged) {
            if (exists.test(id)
                    && results.keySet().stream()
                            .noneMatch(name -> name.id().equals(id) && name.outcome() == Outcome.DAMAGED)) {
                throw new Violation("a damaged backup has lost its result", id);
            }
        }
    }

    /** Returns whether doubt that was once known of a backup may have ended. */
    boolean mayHaveRecovered(BackupId id) {
        return withEndedDoubt.contains(id);
    }

    /** Returns whether a file of a backup was ever found missing or corrupt, and not only unreadable. */
    boolean wasCertainlyDamaged(BackupId id) {
        return everCertainlyDamaged.contains(id);
    }

    /** Returns the pieces whose doubt a finder has recorded so far. */
    Set<Piece> piecesInDoubt() {
        return Set.copyOf(piecesInDoubt);
    }

    boolean wasVerified(BackupId id) {
        return everVerified.contains(id);
    }

    boolean wasDamaged(BackupId id) {
        return everDamaged.contains(id);
    }

    /**
     * Checks that the damaged pieces of a stored result have marked all backups that have them.
     *
     * @param backups that existed when the finder began, and still do
     */
    void requireShared(VerificationResult stored, List<Manifest> backups, Set<String> markedSeries) {
        for (DamagedFile finding : stored.findings()) {
            Matcher reason = PIECE.matcher(finding.reason());
            if (reason.lookingAt()) {
                Piece piece = Piece.parse(reason.group(1));
                boolean isDoubt = isDoubt(finding.reason());
                if (!isDoubt && !markedSeries.contains(piece.series())) {
                    throw new Violation("a damaged piece does not mark its series", piece);
                }
                List<Manifest> others = backups.stream()
                        .filter(backup -> !backup.id().equals(stored.id()))
                        .filter(backup -> has(backup, Set.of(piece)))
                        .filter(backup -> !isDoubt || !mayHaveRecovered(backup.id()))
                        .toList();
                others.forEach(other -> requireMarked(other, piece));
                coverage.add(Coverage.Event.SHARED_DAMAGE_FOUND, others.isEmpty() ? 0 : 1);
                (isDoubt ? piecesInDoubt : knownPieces).add(piece);
            } else if (Piece.isList(finding.file())
                    && !damage.isChanged(finding.file())
                    && !isDoubt(finding.reason())) {
                throw new Violation("a finding does not name its piece", finding);
            }
        }
    }

    private boolean has(Manifest backup, Set<Piece> pieces) {
        return backup.files().anyMatch(file -> isReadableListWith(file.name(), pieces));
    }

    /** Nobody can know what a damaged list names. */
    private boolean isReadableListWith(ObjectName file, Set<Piece> pieces) {
        return damage.names(file, pieces) && !damage.isChanged(file);
    }

    private void requireMarked(Manifest backup, Piece piece) {
        Knowledge known = knowledge(Set.of(), Set.of(), 0);
        boolean isMarked = backup.files()
                .map(BackupFile::name)
                .filter(file -> isReadableListWith(file, Set.of(piece)))
                .allMatch(list -> known.damagedFiles().contains(list.value()));
        if (!isMarked || !known.isDamaged(backup.id())) {
            throw new Violation("a damaged piece does not mark a backup that has it", piece + " of " + backup.id());
        }
    }

    /** Returns what is known now. In a marked series, a damaged piece counts as known to all backups that have passed no verification. */
    Knowledge knowledge(Set<String> markedSeries, Set<DroppedCopies.Copy> dropped, long time) {
        Set<Piece> known = Set.copyOf(knownPieces);
        Set<Piece> suspected = damage.pieces().stream()
                .filter(piece -> markedSeries.contains(piece.series()))
                .collect(Collectors.toSet());
        return Knowledge.of(
                results,
                Set.copyOf(everVerified),
                (backup, file) ->
                        isReadableListWith(file, known) || (!wasVerified(backup) && damage.names(file, suspected)),
                dropped,
                time);
    }
}
