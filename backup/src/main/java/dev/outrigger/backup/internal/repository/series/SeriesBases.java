package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.pieces.PieceListing;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.Optional;

/** What one backup can reuse of its series: the base of each shard, and the pieces that exist. Safe for use by many threads. */
public final class SeriesBases {

    private final BackupRepository repository;
    private final SeriesId series;
    private final BaseSearch search;
    private final PieceListing readable;

    SeriesBases(BackupRepository repository, SeriesId series, BaseSearch search, PieceListing readable) {
        this.repository = repository;
        this.series = series;
        this.search = search;
        this.readable = readable;
    }

    public SeriesId series() {
        return series;
    }

    /** Returns the base of a shard, if it has one. */
    public Optional<ManifestShard> of(TableName table, int shard) throws IOException {
        return StoreWaitTracker.current().call(() -> find(table, shard));
    }

    /** Holds the lock while it asks the store, so that shards which begin together do not each read the same manifest. */
    private synchronized Optional<ManifestShard> find(TableName table, int shard) throws IOException {
        return search.find(repository, table, shard);
    }

    /** Returns pieces that could be read when the backup began. The check before the commit finds later damage. */
    public PieceListing readable() {
        return readable;
    }
}
