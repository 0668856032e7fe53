package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.WriterName;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What a sweep has learned about a series from its manifests and tombstones. Used by one thread. */
final class SeriesSweepSummary {

    /** A shorter piece list that is not embedded counts as this many bytes, to account for the cost of its request. */
    private static final long MIN_LIST_BYTES = 64 << 10;

    private final SeriesId series;
    private final Map<BackupId, String> tokens = new LinkedHashMap<>();
    private Optional<BackupOrigin> newest = Optional.empty();
    private long addedByNewest;
    private long listBytes;
    private int deleted;

    SeriesSweepSummary(SeriesId series) {
        this.series = series;
    }

    void addBackup(Manifest backup) {
        tokens.put(backup.id(), backup.token());
        listBytes += backup.shards()
                .mapToLong(shard -> Math.max(
                        shard.file().isEmbedded() ? 0 : MIN_LIST_BYTES,
                        shard.file().bytes()))
                .sum();
        if (sequenceOf(backup.origin()) >= sequenceOf(newest)) {
            newest = backup.origin();
            addedByNewest = backup.addedBytes();
        }
    }

    private static long sequenceOf(Optional<BackupOrigin> origin) {
        return origin.map(BackupOrigin::sequence).orElse(0L);
    }

    void addDeleted() {
        deleted++;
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

    /** Tells whether a piece group in use can have unused pieces. The backup that has written a group uses all of it. */
    boolean mayHaveUnusedPieces() {
        return deleted > 0 && !tokens.isEmpty();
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
