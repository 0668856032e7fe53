package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.WriterName;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Knows which backups were begun between a lost disk and its restore. Used by one thread at a time. */
final class Losses {

    private static final long NOT_RESTORED = Long.MAX_VALUE;

    /** For each writer, the last sequence number before each loss, and the last one before its restore. */
    private final Map<WriterName, NavigableMap<Long, Long>> losses = new HashMap<>();

    private NavigableMap<Long, Long> of(WriterName writer) {
        return losses.computeIfAbsent(writer, any -> new TreeMap<>());
    }

    void add(WriterName writer, long last) {
        of(writer).put(last, NOT_RESTORED);
    }

    boolean awaitsRestore(WriterName writer) {
        return !of(writer).isEmpty() && of(writer).lastEntry().getValue() == NOT_RESTORED;
    }

    /** Ends the latest loss. */
    void restore(WriterName writer, long last) {
        of(writer).put(of(writer).lastKey(), last);
    }

    /** Returns the stamp of a backup that begins now, if its writer shows a notice. */
    Optional<LineageStamp> stamp(WriterName writer, boolean ofAllTables) {
        return open(writer)
                .max(Long::compare)
                .map(last -> new LineageStamp(
                        "1", 1, last, ofAllTables, Doubt.NEW_DATA, false, Optional.of(last), Optional.empty()));
    }

    private Stream<Long> open(WriterName writer) {
        return of(writer).entrySet().stream()
                .filter(loss -> loss.getValue() == NOT_RESTORED)
                .map(Map.Entry::getKey);
    }

    /** Declares the backups real from the first loss that was not restored, or else those of the latest. Returns that loss. */
    Optional<Long> dismiss(WriterName writer) {
        Optional<Long> first = open(writer)
                .findFirst()
                .or(() -> of(writer).descendingKeySet().stream().findFirst());
        first.ifPresent(from -> of(writer).tailMap(from, true).replaceAll((last, restored) -> last));
        return first;
    }

    /** Tells whether a backup must not displace another one, since a disk was lost between them and not restored yet. */
    boolean isInterimFor(Manifest backup, Manifest older) {
        BackupOrigin origin = older.origin().orElseThrow();
        long sequence = backup.origin().orElseThrow().sequence();
        return of(origin.writer()).tailMap(origin.sequence(), true).entrySet().stream()
                .anyMatch(loss -> sequence > loss.getKey() && sequence <= loss.getValue());
    }
}
