package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Tells whether the writer of an unfinished backup has done nothing for a day. That never decides whether a file is removed, since the writer
 * may continue. Safe for use by many threads.
 */
public record AbandonedBackupCheck(BackupRepository repository, BackupId backup) {

    static final Duration MAX_IDLE = Duration.ofDays(1);

    /**
     * Returns when the writer has last written its lock file, if that and its last piece are more than a day old.
     *
     * @param series of the backup, if it is incremental
     */
    public Optional<Instant> since(Optional<SeriesId> series, Instant now) throws IOException {
        Instant limit = now.minus(MAX_IDLE);
        Optional<Instant> written =
                repository.modifiedAt(new RepositoryFileName.LockName(backup)).filter(limit::isAfter);
        return written.isPresent() && series.isPresent() && hasPieceAfter(series.get(), limit)
                ? Optional.empty()
                : written;
    }

    /** Returns the request that aborts the backup, for messages. */
    public String abortRequest(BackupContext context) {
        return RepositoryFactory.withLocation(
                context.request("DELETE", "/backups/" + backup.clientId()) + "?unfinished=true", repository.location());
    }

    /** Tells whether the backup has written a piece after a time. The lock file is written only between tables, and one table can take days. */
    private boolean hasPieceAfter(SeriesId series, Instant limit) throws IOException {
        PieceStore pieces = repository.pieces();
        Map<PieceGroupId, PieceName> lastOfGroups = new LinkedHashMap<>();
        pieces.forEach(List.of(series), (name, bytes) -> {
            if (name.writer().equals(backup)) {
                lastOfGroups.merge(
                        name.group(), name, BinaryOperator.maxBy(Comparator.comparingLong(PieceName::number)));
            }
        });
        for (PieceName last : lastOfGroups.values()) {
            if (pieces.modifiedAt(last).filter(limit::isBefore).isPresent()) {
                return true;
            }
        }
        return false;
    }
}
