package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The backups that a failed restore offers instead: a few of the newest, and one without any known problem.
 *
 * <p>The tool remembers nothing between runs, so its advice must not lead back to a backup that has failed. After damage it therefore offers older
 * backups. If none of them is suitable, it offers a newer one that it has verified. Used by one thread, once.
 */
final class AlternativeBackups {

    private static final int NEWEST = 5;

    private final OpenLocation at;
    private final WriterHistory history;
    private final RestoreObjections objections;
    private final List<Candidate> found = new ArrayList<>();
    private final Map<SeriesId, Boolean> damagedSeries = new HashMap<>();

    /** A backup that is offered, with the reason against it if there is one. */
    private record Candidate(WriterHistoryEntry backup, Optional<String> doubt) {

        BackupContents content() {
            return backup.content().orElseThrow();
        }

        String describe() {
            return backup.id().clientId() + " (" + DisplayFormats.time(content().time()) + ", "
                    + DisplayFormats.size(content().sizeBytes())
                    + doubt.map(", "::concat).orElse("") + ")";
        }
    }

    private AlternativeBackups(OpenLocation at, WriterHistory history, RestoreObjections objections) {
        this.at = at;
        this.history = history;
        this.objections = objections;
    }

    /** @param excluded a backup that was just found to be damaged */
    static AlternativeBackups find(
            OpenLocation at, WriterHistory history, RestoreObjections objections, Optional<BackupId> excluded)
            throws IOException {
        AlternativeBackups candidates = new AlternativeBackups(at, history, objections);
        List<WriterHistoryEntry> all = history.backups();
        int failed = excluded.map(all.stream().map(WriterHistoryEntry::id).toList()::indexOf)
                .orElse(-1);
        for (WriterHistoryEntry older : all.subList(failed + 1, all.size())) {
            candidates.consider(older, false);
        }
        for (int newer = 0; newer < failed && candidates.best().isEmpty(); newer++) {
            candidates.consider(all.get(newer), true);
        }
        candidates.found.sort(Comparator.comparingInt(candidate -> all.indexOf(candidate.backup())));
        return candidates;
    }

    /** Returns the newest backup without any known problem. */
    Optional<BackupId> best() {
        return found.stream()
                .filter(candidate -> candidate.doubt().isEmpty())
                .findFirst()
                .map(candidate -> candidate.backup().id());
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    String describe() {
        return found.stream().map(Candidate::describe).collect(Collectors.joining(", "));
    }

    void write(Output output) {
        output.array("candidates");
        found.forEach(candidate -> output.element(
                json -> json.field("backup_id", candidate.backup().id().clientId())
                        .field("timestamp", candidate.content().time())
                        .field("size_bytes", candidate.content().sizeBytes())
                        .field("doubt", candidate.doubt().orElse(null))));
    }

    private void consider(WriterHistoryEntry backup, boolean verifies) throws IOException {
        if (backup.refusal().isEmpty() && (found.size() < NEWEST || best().isEmpty())) {
            Optional<String> doubt = doubt(backup);
            if (doubt.isEmpty()) {
                doubt = findDamage(backup, verifies);
            }
            if (found.size() < NEWEST || doubt.isEmpty()) {
                found.add(new Candidate(backup, doubt));
            }
        }
    }

    private Optional<String> doubt(WriterHistoryEntry backup) throws IOException {
        Optional<RestoreObjections.Objection> objection = objections.to(backup);
        if (objection.isPresent()) {
            return objection.map(RestoreObjections.Objection::label);
        }
        BackupContents content = backup.content().orElseThrow();
        if (!at.canRead(content.recipients())) {
            return Optional.of("needs another private key");
        }
        Optional<SeriesId> unverified = history.listing().checks(backup.id()).unverifiedSeries(content);
        return unverified.isPresent() && isDamaged(unverified.get())
                ? Optional.of("not verified, in a damaged series")
                : Optional.empty();
    }

    private Optional<String> findDamage(WriterHistoryEntry backup, boolean verifies) throws IOException {
        boolean mayShare = backup.content()
                .flatMap(BackupContents::series)
                .filter(at.damage()::isIn)
                .isPresent();
        if (!mayShare && !verifies) {
            return Optional.empty();
        }
        try {
            Manifest manifest = at.repository().manifests().existing(backup.id());
            if (mayShare && at.damage().affects(at.repository(), manifest)) {
                return Optional.of("damaged");
            }
            return verifies && !at.isIntact(manifest) ? Optional.of("damaged or unreadable") : Optional.empty();
        } catch (BadManifestException | RejectedRequestException | StoreException | ToolException e) {
            return Optional.of("could not be checked"); // That must hide neither the damage nor the other candidates.
        }
    }

    private boolean isDamaged(SeriesId series) throws IOException {
        if (!damagedSeries.containsKey(series)) {
            damagedSeries.put(series, at.repository().pieces().isDamaged(series));
        }
        return damagedSeries.getOrDefault(series, true);
    }
}
