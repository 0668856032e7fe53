package dev.outrigger.shard;

/** Whether a replica votes. */
public enum ReplicaRole {

    /** It votes. A majority of the voters elects the leader and commits writes. */
    VOTER,

    /** It does not vote: a learner, or any replica of an engine that replicates without votes. */
    NON_VOTER
}
