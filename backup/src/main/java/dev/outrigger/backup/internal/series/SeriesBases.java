package dev.outrigger.backup.internal.series;

import dev.outrigger.backup.internal.manifest.BackupOrigin;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.names.SeriesId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * The base of each shard for one backup: the list in the newest backup of the series in which this node wrote the shard, else in the newest
 * that has it. Replicas have different files, so those of this node fit best. Immutable.
 */
public final class SeriesBases {

    private final SeriesId series;
    private final Map<Shard, Base> bases = new HashMap<>();

    private record Shard(TableName table, int id) {}

    private record Base(ManifestShard shard, boolean isOwn, long sequence) {

        static final BinaryOperator<Base> BEST =
                BinaryOperator.maxBy(Comparator.comparing(Base::isOwn).thenComparingLong(Base::sequence));
    }

    private SeriesBases(SeriesId series) {
        this.series = series;
    }

    /** Keeps the bases of the last backup, so that its tables do not each read all manifests. Safe for use by many threads. */
    public static final class Cache {

        private record Entry(Location location, String token, SeriesBases bases) {}

        private volatile SoftReference<Entry> last = new SoftReference<>(null);

        /**
         * Returns the bases for a backup; empty if it is whole. Its member file must have been written: a {@link Sweep} relies on that order.
         *
         * @param token of the backup
         */
        public Optional<SeriesBases> get(
                BackupRepository repository, String token, Optional<SeriesId> series, String nodeId)
                throws IOException {
            if (series.isEmpty()) {
                return Optional.empty();
            }
            Entry known = last.get();
            if (known == null
                    || !known.location().equals(repository.location())
                    || !known.token().equals(token)
                    || !known.bases().series.equals(series.get())) {
                known = new Entry(repository.location(), token, read(repository, series.get(), nodeId));
                last = new SoftReference<>(known);
            }
            return Optional.of(known.bases());
        }
    }

    private static SeriesBases read(BackupRepository repository, SeriesId series, String nodeId) throws IOException {
        SeriesBases found = new SeriesBases(series);
        new Series(repository, series).forEachBackup(repository.ownManifests(), backup -> {
            if (backup.recipients().equals(repository.files().recipients())) {
                found.add(backup, nodeId);
            }
        });
        return found;
    }

    private void add(Manifest backup, String nodeId) {
        long sequence = backup.origin().map(BackupOrigin::sequence).orElse(0L);
        for (ManifestTable table : backup.tables()) {
            for (ManifestShard shard : table.shards()) {
                bases.merge(
                        new Shard(table.name(), shard.id()),
                        new Base(shard, shard.node().equals(nodeId), sequence),
                        Base.BEST);
            }
        }
    }

    public SeriesId series() {
        return series;
    }

    /** Returns the base of a shard, if the series has the shard. */
    public Optional<ManifestShard> of(TableName table, int shard) {
        return Optional.ofNullable(bases.get(new Shard(table, shard))).map(Base::shard);
    }
}
