package dev.outrigger.example.raft.engine;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * The configuration of Raft: for several nodes with several groups each in one process, and for durable writes.
 *
 * <p>A write is acknowledged when a majority has forced it to the disk. Concurrent writes are forced together.
 */
final class RaftTuning {

    /** The maximum size of an entry: the largest request of a client, and some overhead. */
    private static final SizeInBytes MAX_ENTRY_SIZE = SizeInBytes.valueOf("3MB");

    private static final SizeInBytes WRITE_BUFFER =
            SizeInBytes.valueOf("3136KB"); // more than the largest entry and eight bytes
    private static final SizeInBytes PREALLOCATED = SizeInBytes.valueOf("256KB");
    private static final SizeInBytes SEGMENT_CACHE = SizeInBytes.valueOf("16MB");
    private static final SizeInBytes SNAPSHOT_CHUNK = SizeInBytes.valueOf("1MB");
    private static final int FORCE_SYNC_BATCH = 1024;
    private static final TimeDuration APPEND_BATCH_DELAY = TimeDuration.valueOf(5, TimeUnit.MILLISECONDS);
    private static final int RETAINED_SNAPSHOTS = 2;
    private static final long RETAINED_ENTRIES = 1_000; // a follower that lags by fewer entries needs no snapshot
    private static final TimeDuration RETRY_CACHE_EXPIRY = TimeDuration.valueOf(60, TimeUnit.SECONDS);
    private static final TimeDuration NEVER = TimeDuration.valueOf(365, TimeUnit.DAYS);

    private RaftTuning() {}

    static RaftProperties of(RaftEngineSettings settings) {
        RaftProperties properties = new RaftProperties();
        GrpcConfigKeys.Server.setHost(properties, settings.self().host());
        GrpcConfigKeys.Server.setPort(properties, settings.self().raftPort());
        elections(properties, settings.electionTimeout());
        log(properties, settings);
        snapshots(properties, settings);
        reads(properties, settings);
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, RETRY_CACHE_EXPIRY); // longer than any call
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, millis(settings.callTimeout()));
        return properties;
    }

    private static void elections(RaftProperties properties, Duration timeout) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(timeout));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(timeout.multipliedBy(2)));
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        // A leader without contact to a majority steps down, so that waiting calls fail.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(timeout.multipliedBy(4)));
        // After the process was suspended, the server steps down and continues. It must not close itself.
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
    }

    private static void log(RaftProperties properties, RaftEngineSettings settings) {
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setForceSyncNum(properties, FORCE_SYNC_BATCH);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(settings.segmentBytes()));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, PREALLOCATED);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SEGMENT_CACHE);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, WRITE_BUFFER);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, MAX_ENTRY_SIZE);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SNAPSHOT_CHUNK);
        // Entries and commits are sent to followers in batches, since separate messages would cost more than the
        // entries.
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, APPEND_BATCH_DELAY);
        // With this, Ratis 3.3.0 acknowledges an append without writing it if one with the same first index is pending,
        // whatever its term and length. The leader counts entries that the follower lacks, and never sends them again.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // An offline member must not keep the others from deleting old log entries. It gets a snapshot when it is back.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(
                properties, Math.min(RETAINED_ENTRIES, settings.snapshotThreshold()));
    }

    private static void snapshots(RaftProperties properties, RaftEngineSettings settings) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, settings.snapshotThreshold());
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, RETAINED_SNAPSHOTS);
        RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    }

    private static void reads(RaftProperties properties, RaftEngineSettings settings) {
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, true);
        RaftServerConfigKeys.Read.setTimeout(properties, millis(settings.callTimeout()));
    }

    private static TimeDuration millis(Duration time) {
        return TimeDuration.valueOf(time.toMillis(), TimeUnit.MILLISECONDS);
    }
}
