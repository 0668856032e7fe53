package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.store.Location;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The series in which this process has found damage, but could not write the damage marker. A disk that fails to read often turns read-only too. Safe
 * for use by many threads.
 */
final class PendingDamageMarks {

    private record Mark(Location location, SeriesId series) {}

    private final Set<Mark> marks = ConcurrentHashMap.newKeySet();

    void write(BackupRepository repository, SeriesId series) throws IOException {
        Mark mark = new Mark(repository.location(), series);
        marks.add(mark);
        repository.pieces().add(new SeriesMarkName.DamageMark(series));
        marks.remove(mark);
    }

    boolean contains(Location location, SeriesId series) {
        return marks.contains(new Mark(location, series));
    }
}
