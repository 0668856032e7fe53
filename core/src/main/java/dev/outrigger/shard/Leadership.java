package dev.outrigger.shard;

/** Where the leader of a shard is. An engine without replication always reports {@link #LOCAL}. */
public enum Leadership {

    /** This node leads the shard. */
    LOCAL,

    /** Another node leads the shard. */
    REMOTE,

    /** No node is known to lead the shard. */
    NONE
}
