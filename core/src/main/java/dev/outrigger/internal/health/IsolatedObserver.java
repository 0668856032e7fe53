package dev.outrigger.internal.health;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardStatus;
import org.jspecify.annotations.Nullable;

/** Keeps the failures of a {@link ShardObserver} from the poll, also a lack of memory for very many shards. Used by one poll after the other. */
final class IsolatedObserver {

    private static final Log LOG = Log.of("outrigger.health");

    private final ShardObserver observer;
    private ShardObserver.@Nullable Visit visit;
    private boolean wantsMore;

    /** Whether a failure has been logged since the last complete visit. */
    private boolean logged;

    IsolatedObserver(ShardObserver observer) {
        this.observer = observer;
    }

    void begin() {
        try {
            visit = observer.beginVisit();
            wantsMore = true;
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    void beginNamedShards() {
        if (visit instanceof NamedShardListener listener) {
            listener.beginNamedShards();
        }
    }

    void census(ShardCensus census) {
        if (visit instanceof NamedShardListener listener) {
            listener.census(census);
        }
    }

    void shard(
            int id,
            String name,
            ShardStatus status,
            Leadership leadership,
            long term,
            long commitIndex,
            long lastApplied) {
        try {
            wantsMore = wantsMore
                    && visit != null
                    && visit.shard(id, name, status, leadership, term, commitIndex, lastApplied);
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    void complete(int totalShards) {
        try {
            if (visit != null) {
                visit.complete(totalShards);
                visit = null;
                logged = false;
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void fail(Throwable cause) {
        visit = null;
        try {
            if (!logged) {
                LOG.warn(
                        "The shards could not be recorded for the metrics or for other members. The probes are not affected.",
                        cause);
                logged = true;
            }
        } catch (OutOfMemoryError e) {
            // The JVM needs memory even to call the log.
        }
    }
}
