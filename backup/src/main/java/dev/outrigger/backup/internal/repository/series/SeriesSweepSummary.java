package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupReferences;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What a sweep has learned about a series from its manifests and tombstones. Used by one thread. */
final class SeriesSweepSummary {

    private final SeriesId series;
    private final Map<BackupId, String> tokens = new LinkedHashMap<>();
    private Optional<BackupOrigin> newest = Optional.empty();
    private long addedByNewest;
    private long listBytes;
    private int deleted;
    private boolean hasDivisibleGroup;

    SeriesSweepSummary(SeriesId series) {
        this.series = series;
    }

    void addBackup(BackupReferences.Facts backup) {
        tokens.put(backup.id(), backup.token());
        listBytes += backup.listBytes();
        if (sequenceOf(backup.origin()) >= sequenceOf(newest)) {
            newest = backup.origin();
            addedByNewest = backup.addedBytes();
        }
    }

    private static long sequenceOf(Optional<BackupOrigin> origin) {
        return origin.map(BackupOrigin::sequence).orElse(0L);
    }

    /** @param hasLargeGroup whether a piece group that the backup has written still has several pieces */
    void addDeleted(boolean hasLargeGroup) {
        deleted++;
        hasDivisibleGroup |= hasLargeGroup;
    }

    SeriesId series() {
        return series;
    }

    /** Returns the token of each backup that exists. The manifests themselves may not fit into memory. */
    Map<BackupId, String> tokens() {
        return Collections.unmodifiableMap(tokens);
    }

    /** Returns how many backups were deleted. The number never falls, since tombstones and membership files stay. */
    int deleted() {
        return deleted;
    }

    /**
     * Tells whether a piece group in use can have unused pieces. The backup that has written a group uses all of it, and so does each user of a
     * group that has one piece.
     */
    boolean mayHaveUnusedPieces() {
        return hasDivisibleGroup && !tokens.isEmpty();
    }

    boolean isOf(WriterName writer) {
        return newest.filter(origin -> origin.writer().equals(writer)).isPresent();
    }

    /** Returns what it costs to read all lists, in bytes. */
    long listBytes() {
        return listBytes;
    }

    /** Returns what the newest backup has stored. A deletion frees about as much. */
    long addedByNewest() {
        return addedByNewest;
    }
}
