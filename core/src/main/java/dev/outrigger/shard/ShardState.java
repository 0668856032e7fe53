package dev.outrigger.shard;

import static java.util.Objects.requireNonNull;

import dev.outrigger.text.Bounds;
import java.util.Optional;

/**
 * The state of one shard that is open on this node. Immutable.
 *
 * @param id the id of the shard, 0 or more
 * @param name the name of the shard, if it has one; see {@link ShardVisitor} for the rules
 * @param term the term of its Raft group, or {@link ShardVisitor#UNKNOWN}
 * @param commitIndex the index up to which its log is committed, or {@link ShardVisitor#UNKNOWN}
 * @param lastApplied the index up to which its log is applied here, or {@link ShardVisitor#UNKNOWN}
 */
public record ShardState(
        int id,
        Optional<String> name,
        ShardStatus status,
        Leadership leadership,
        long term,
        long commitIndex,
        long lastApplied) {

    /**
     * @throws IllegalArgumentException if the id is negative
     */
    public ShardState {
        Bounds.requireAtLeast(0, "id", id);
        requireNonNull(name, "name");
        requireNonNull(status, "status");
        requireNonNull(leadership, "leadership");
    }

    /**
     * Creates the state of a shard without a name.
     *
     * @throws IllegalArgumentException if the id is negative
     */
    public ShardState(
            int id, ShardStatus status, Leadership leadership, long term, long commitIndex, long lastApplied) {
        this(id, Optional.empty(), status, leadership, term, commitIndex, lastApplied);
    }

    /** Returns the state of a shard of an engine without replication: led by this node, without a term or a log. */
    public static ShardState unreplicated(int id, ShardStatus status) {
        return new ShardState(
                id, status, Leadership.LOCAL, ShardVisitor.UNKNOWN, ShardVisitor.UNKNOWN, ShardVisitor.UNKNOWN);
    }

    /** Returns this state with a name for the shard, such as {@code orders-3}. */
    public ShardState withName(String newName) {
        return new ShardState(id, Optional.ofNullable(newName), status, leadership, term, commitIndex, lastApplied);
    }

    /** Passes this state to a visitor, and returns whether the visitor wants more. */
    public boolean accept(ShardVisitor visitor) {
        return visitor.shard(id, name.orElse(""), status, leadership, term, commitIndex, lastApplied);
    }
}
