package dev.outrigger.backup.internal.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult.WrittenShard;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.series.SeriesBases;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskContext;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The shards that this member has written for earlier requests of the same backup, which were interrupted. Their files stay until the backup is
 * committed or aborted, so they need not be written again. Immutable.
 */
public final class AlreadyWrittenShards {

    private final Map<Integer, WrittenShard> shards;

    private AlreadyWrittenShards(Map<Integer, WrittenShard> shards) {
        this.shards = Map.copyOf(shards);
    }

    /** Returns the newest archive of each shard. The archives are of one table, the newest first. */
    public static AlreadyWrittenShards of(Collection<WrittenShard> written) {
        Map<Integer, WrittenShard> newest = new HashMap<>();
        written.forEach(shard -> newest.putIfAbsent(shard.entry().id(), shard));
        return new AlreadyWrittenShards(newest);
    }

    /**
     * Reads the results of ended jobs.
     *
     * @param jobs that write shards, the newest first
     */
    static AlreadyWrittenShards of(Stream<Job> jobs, ShardBackupRequest request) {
        return of(jobs.filter(job -> job.state().isFinal())
                .flatMap(job -> written(job, request))
                .toList());
    }

    private static Stream<WrittenShard> written(Job job, ShardBackupRequest request) {
        ShardBackupRequest earlier = ShardBackupHandler.requestOf(job);
        if (!earlier.isSameBackup(request)
                || !earlier.table().equals(request.table())
                || !earlier.recipients().equals(request.recipients())
                || !earlier.series().equals(request.series())) {
            return Stream.empty();
        }
        try {
            Optional<JsonObject> result = job.result()
                    .object()
                    .or(() -> job.saved()
                            .map(saved -> JsonReader.object(saved.getBytes(UTF_8), TaskContext.MAX_SAVED_BYTES)));
            return result.isEmpty() ? Stream.empty() : ShardBackupResult.parse(result.get(), earlier).shards().stream();
        } catch (JsonFormatException | IllegalArgumentException e) {
            return Stream.empty(); // Saved by another version.
        }
    }

    boolean isEmpty() {
        return shards.isEmpty();
    }

    /** Encodes the shards written so far. A job saves this text if it ends before it has written all. */
    static String encode(ShardBackupResult written) {
        return new String(JsonWriter.object(written::writeTo), UTF_8);
    }

    /**
     * Returns the archive of a shard, if it is unchanged.
     *
     * @param now describes the shard in a new snapshot. If its log is shorter, or unknown, the table may have been dropped and created again
     */
    Optional<WrittenShard> find(
            ShardDescription now, BackupRepository repository, Optional<SeriesBases> series, JobControl control)
            throws IOException, InterruptedException {
        Optional<WrittenShard> written =
                Optional.ofNullable(shards.get(now.id())).filter(shard -> isEarlier(shard.description(), now));
        return written.isPresent()
                        && hasItsFile(written.get(), repository)
                        && hasItsPieces(written.get().entry(), repository, series, control)
                ? written
                : Optional.empty();
    }

    private static boolean hasItsFile(WrittenShard shard, BackupRepository repository) throws IOException {
        return shard.entry().file().isEmbedded()
                || repository.stat(shard.stored().name()).equals(Optional.of(shard.stored()));
    }

    /** Checks the pieces now. The coordinator would notice a missing piece only just before the commit, and the whole backup would fail. */
    private static boolean hasItsPieces(
            ManifestShard shard, BackupRepository repository, Optional<SeriesBases> series, JobControl control)
            throws IOException, InterruptedException {
        return shard.pieces().isEmpty()
                || repository.pieces().isUnchanged(shard, series.orElseThrow().readable(), control);
    }

    private static boolean isEarlier(ShardDescription written, ShardDescription now) {
        return written.appliedIndex() != ShardDescription.UNKNOWN
                && written.appliedIndex() <= now.appliedIndex()
                && written.term() <= now.term()
                && written.range().equals(now.range())
                && written.name().equals(now.name());
    }
}
