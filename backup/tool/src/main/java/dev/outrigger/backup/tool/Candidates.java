package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.SeriesId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The backups that a failed restore offers instead: the newest few, and the newest against which nothing speaks. Used by one thread, once. */
final class Candidates {

    private static final int NEWEST = 5;

    private final OpenLocation at;
    private final WriterHistory history;
    private final Objections objections;
    private final List<Candidate> found = new ArrayList<>();
    private final Map<SeriesId, Boolean> damagedSeries = new HashMap<>();

    /** @param doubt what speaks against it */
    private record Candidate(PastBackup backup, Optional<String> doubt) {

        PastBackup.Content content() {
            return backup.content().orElseThrow();
        }

        String describe() {
            return backup.id().clientId() + " (" + Wording.time(content().time()) + ", "
                    + Wording.size(content().sizeBytes())
                    + doubt.map(", "::concat).orElse("") + ")";
        }
    }

    private Candidates(OpenLocation at, WriterHistory history, Objections objections) {
        this.at = at;
        this.history = history;
        this.objections = objections;
    }

    /** @param excluded a backup that has just proved to be damaged */
    static Candidates find(OpenLocation at, WriterHistory history, Objections objections, Optional<BackupId> excluded)
            throws IOException {
        Candidates candidates = new Candidates(at, history, objections);
        for (PastBackup backup : history.backups()) {
            if (backup.refusal().isEmpty() && !excluded.equals(Optional.of(backup.id()))) {
                candidates.consider(backup);
            }
        }
        return candidates;
    }

    /** Returns the newest backup against which nothing speaks. */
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

    private void consider(PastBackup backup) throws IOException {
        if (found.size() < NEWEST || best().isEmpty()) {
            Optional<String> doubt = doubt(backup);
            if (found.size() < NEWEST || doubt.isEmpty()) {
                found.add(new Candidate(backup, doubt));
            }
        }
    }

    private Optional<String> doubt(PastBackup backup) throws IOException {
        Optional<Objections.Objection> objection = objections.to(backup);
        if (objection.isPresent()) {
            return objection.map(Objections.Objection::label);
        }
        PastBackup.Content content = backup.content().orElseThrow();
        if (!at.canRead(content.recipients())) {
            return Optional.of("needs another private key");
        }
        return content.series().isPresent()
                        && !history.listing().hasPassed(backup.id())
                        && isDamaged(content.series().get())
                ? Optional.of("not verified, in a damaged series")
                : Optional.empty();
    }

    private boolean isDamaged(SeriesId series) throws IOException {
        if (!damagedSeries.containsKey(series)) {
            damagedSeries.put(series, at.repository().pieces().isDamaged(series));
        }
        return damagedSeries.getOrDefault(series, true);
    }
}
