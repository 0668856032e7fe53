package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.Location;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides in which series a {@link PieceSweep} reads the lists, which have 60 MB for each terabyte of each backup. In the others it removes only
 * whole piece groups. Both are safe, so this decides only how soon space is free. Safe for use by many threads.
 */
public final class SweepReadPolicy {

    public static final SweepReadPolicy ALWAYS = new SweepReadPolicy(use -> true, use -> {});
    public static final SweepReadPolicy NEVER = new SweepReadPolicy(use -> false, use -> {});

    /** Lists up to this total length are worth reading, however little a deletion frees. */
    private static final long SMALL_BYTES = 16 << 20;

    private final Predicate<SeriesSweepSummary> isDue;
    private final Consumer<SeriesSweepSummary> done;

    private SweepReadPolicy(Predicate<SeriesSweepSummary> isDue, Consumer<SeriesSweepSummary> done) {
        this.isDue = isDue;
        this.done = done;
    }

    boolean isDue(SeriesSweepSummary use) {
        return use.mayHaveUnusedPieces() && isDue.test(use);
    }

    /** Records that all lists of a series were read, and that its unused pieces are removed. */
    void done(SeriesSweepSummary use) {
        done.accept(use);
    }

    /** Remembers in which series this process has left no unused piece. Safe for use by many threads. */
    public static final class History {

        private static final int MAX_SERIES = 10_000;

        private record Key(Location location, SeriesId series) {}

        /** How many backups of each series had been deleted at its last complete sweep. Guarded by this; oldest first. */
        private final Map<Key, Integer> deleted = new LinkedHashMap<>();

        /** Returns the policy for a job that an operator has requested. It reads the lists of each series that may have unused pieces. */
        public SweepReadPolicy onRequest(Location location) {
            return new SweepReadPolicy(use -> true, use -> record(location, use));
        }

        /** Returns the policy for a routine cleanup. It reads only this writer's lists, or each node would read those of all others every day. */
        public SweepReadPolicy routine(Location location, WriterName own) {
            return new SweepReadPolicy(
                    use -> use.isOf(own) && hasNewDeletion(location, use), use -> record(location, use));
        }

        /** Returns the policy for the sweep after a backup, which may run every few minutes. It leaves long lists to the daily cleanup. */
        public SweepReadPolicy afterBackup(Location location, WriterName own) {
            SweepReadPolicy routine = routine(location, own);
            return new SweepReadPolicy(
                    routine.isDue.and(use -> use.listBytes() <= Math.max(SMALL_BYTES, use.addedByNewest())),
                    routine.done);
        }

        private synchronized boolean hasNewDeletion(Location location, SeriesSweepSummary use) {
            return use.deleted() != deleted.getOrDefault(new Key(location, use.series()), 0);
        }

        private synchronized void record(Location location, SeriesSweepSummary use) {
            deleted.put(new Key(location, use.series()), use.deleted());
            if (deleted.size() > MAX_SERIES) {
                deleted.remove(deleted.keySet().iterator().next());
            }
        }
    }
}
