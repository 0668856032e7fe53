package dev.outrigger.shard;

import dev.outrigger.internal.health.ShardFacts;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of one shard on this node, for {@link ShardProvider#named}. Immutable: each setter returns a copy.
 *
 * <pre>{@code
 * NamedShard.of("orders-3")
 * NamedShard.of("orders-4").status(ShardStatus.UNAVAILABLE, "the log directory is offline")
 * NamedShard.of("1_3").movable().recovering(restoredRecords, allRecords)
 * }</pre>
 *
 * <p>No argument makes a method throw, not even null, since that would cost the states of all shards.
 */
public final class NamedShard {

    final String name;
    final @Nullable Leadership leadership;
    final ShardFacts facts;
    private final @Nullable ShardStatus status;

    private NamedShard(String name, @Nullable ShardStatus status, @Nullable Leadership leadership, ShardFacts facts) {
        this.name = name;
        this.status = status;
        this.leadership = leadership;
        this.facts = facts;
    }

    /**
     * Returns a healthy shard that this node leads, and that exists on this node only.
     *
     * @param name any text that tells the shard from the others on this node. Everybody who may read {@code /health}
     *     sees its first 256 characters, with a replacement for each control character
     */
    public static NamedShard of(String name) {
        return new NamedShard(
                Objects.requireNonNullElse(name, ""), ShardStatus.HEALTHY, Leadership.LOCAL, ShardFacts.NONE);
    }

    /**
     * Sets the status, without a reason. Default: {@link ShardStatus#HEALTHY}. Null counts as degraded. If all shards
     * have null, the provider counts as failed.
     */
    public NamedShard status(ShardStatus status) {
        return status(status, "");
    }

    /**
     * Sets the status, and says why the shard has it.
     *
     * @param reason for operators, who see its first 256 characters. Like the message of a check, it is logged, but
     *     never shown to anonymous readers
     */
    public NamedShard status(ShardStatus status, String reason) {
        return new NamedShard(name, status, leadership, facts.withReason(reason));
    }

    /**
     * Says that the shard serves no requests yet, because it is loading or replaying its data. It counts as unavailable,
     * whatever its status, but raises no alert while the recovery advances. Report a shard that serves requests while it
     * catches up as {@link ShardStatus#DEGRADED} instead.
     *
     * <p>Only a new maximum of {@code done} is progress, so a recovery that starts over again and again counts as
     * stalled. The maximum is forgotten when the shard is available or no longer listed. A shard whose {@code done} has
     * never been above 0 may be waiting for its turn. It counts as stalled only while no recovery on this node advances
     * or ends.
     *
     * @param done how much is recovered, in any unit, such as records or bytes. It must grow across all phases
     * @param total how much there is to recover, in the same unit; 0 or negative if that is not known
     */
    public NamedShard recovering(long done, long total) {
        return new NamedShard(name, status, leadership, facts.withProgress(done, total));
    }

    /** Sets where the leader of the shard is. Default: {@link Leadership#LOCAL}. Null counts as no leader. */
    public NamedShard leadership(Leadership leadership) {
        return new NamedShard(name, status, leadership, facts);
    }

    /**
     * Says that another node takes the shard over when this node stops, without losing data. A restart is then safe for
     * the shard if another member of the cluster is up, answers and is ready. If the host reports no cluster, nobody
     * knows that. A restart is then never called safe, but no alert fires for it. If the shard also has
     * {@link #replicas}, they must allow the restart too.
     */
    public NamedShard movable() {
        return new NamedShard(name, status, leadership, facts.asMovable());
    }

    /**
     * Says that the shard has replicas on other nodes. Do not call it for a shard that has none. A restart is safe for
     * the shard if at least one of them is in sync, and no fewer than a write needs. The replica on this node counts as
     * in sync unless the shard is unavailable.
     *
     * @param remoteInSync how many replicas on other nodes have all acknowledged writes
     * @param minInSync the smallest number of in-sync replicas with which the shard accepts writes, including the leader
     */
    public NamedShard replicas(int remoteInSync, int minInSync) {
        return new NamedShard(name, status, leadership, facts.withReplicas(remoteInSync, minInSync));
    }

    /** Tells whether the other object is a shard with the same name and state. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NamedShard shard
                && name.equals(shard.name)
                && status == shard.status
                && leadership == shard.leadership
                && facts.equals(shard.facts);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, status, leadership, facts);
    }

    /** Returns the name and the state, in a form that may change. */
    @Override
    public String toString() {
        return "NamedShard[" + name + ", " + status + ", " + leadership + ", " + facts + "]";
    }

    @Nullable
    ShardStatus effectiveStatus() {
        return facts.isRecovering() ? ShardStatus.UNAVAILABLE : status;
    }

    /** Returns the worse of two entries with the same name. */
    NamedShard repeatedBy(NamedShard other) {
        return other.severity() > severity()
                ? new NamedShard(name, other.status, other.leadership, other.facts.repeatedBy(facts))
                : new NamedShard(name, status, leadership, facts.repeatedBy(other.facts));
    }

    /** A shard that has failed is worse than one that recovers, which raises no alert. */
    private int severity() {
        int ofStatus = facts.isRecovering()
                ? 4
                : switch (Objects.requireNonNullElse(status, ShardStatus.DEGRADED)) {
                    case HEALTHY -> 0;
                    case DEGRADED -> 2;
                    case UNAVAILABLE -> 6;
                };
        return ofStatus + (leadership == null || leadership == Leadership.NONE ? 1 : 0);
    }
}
