package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * What one listing tells about the series of a new backup. A {@link PieceSweep} would also read the manifest of each member.
 *
 * @param bytes the total length of the pieces of the series
 * @param needsSweep whether attempts at the backup may have left pieces or unfinished writes
 */
public record SeriesSize(long bytes, boolean needsSweep) {

    public static SeriesSize of(BackupRepository repository, SeriesMarkName.Member backup) throws IOException {
        Set<PieceGroupId> used = usedGroups(repository, backup.id());
        PieceStore pieces = repository.pieces();
        AtomicLong bytes = new AtomicLong();
        AtomicBoolean hasUnused = new AtomicBoolean();
        pieces.forEach(List.of(backup.series()), (name, length) -> {
            bytes.addAndGet(length);
            // The backup that has written a piece group uses all of it, or none.
            if (name.writer().equals(backup.id()) && !used.contains(name.group())) {
                hasUnused.set(true);
            }
        });
        return new SeriesSize(
                bytes.get(),
                hasUnused.get()
                        || pieces.unfinished().stream()
                                .map(PieceSweep::writerOf)
                                .anyMatch(Optional.of(backup)::equals));
    }

    private static Set<PieceGroupId> usedGroups(BackupRepository repository, BackupId id) throws IOException {
        try {
            return repository.manifests().readOrMalformed(id).stream()
                    .flatMap(Manifest::groups)
                    .collect(Collectors.toSet());
        } catch (BadManifestException e) {
            return Set.of(); // The sweep reports it.
        }
    }
}
