package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.WriterName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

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

    /** Ends the latest loss, and returns the last sequence number before it. */
    long restore(WriterName writer, long last) {
        of(writer).put(of(writer).lastKey(), last);
        return of(writer).lastKey();
    }

    /** Declares the backups of the latest loss real, and those of the losses that still have a hold. */
    void dismiss(WriterName writer, List<Long> held) {
        of(writer)
                .replaceAll((last, restored) ->
                        held.contains(last) || of(writer).lastKey().equals(last) ? last : restored);
    }

    /** Tells whether a backup must not displace another one, since a disk was lost between them and not restored yet. */
    boolean isInterimFor(Manifest backup, Manifest older) {
        BackupOrigin origin = older.origin().orElseThrow();
        long sequence = backup.origin().orElseThrow().sequence();
        return of(origin.writer()).tailMap(origin.sequence(), true).entrySet().stream()
                .anyMatch(loss -> sequence > loss.getKey() && sequence <= loss.getValue());
    }
}
