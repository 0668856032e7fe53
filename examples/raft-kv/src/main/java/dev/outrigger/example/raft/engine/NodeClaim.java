package dev.outrigger.example.raft.engine;

/**
 * What a node says about its data directory.
 *
 * @param cluster the id of its cluster; if it has recorded none, its own uid and those of the members that it has stored
 * @param recorded whether the id is that of its {@link NodeIdentity}
 */
record NodeClaim(State state, ClusterId cluster, boolean recorded) {

    /** How far a node is. */
    enum State {
        /** It has no data and belongs to no cluster. */
        BLANK,
        /** It belongs to a cluster, but does not take part yet. */
        WAITING,
        /** It takes part in its cluster. */
        OPEN
    }

    /** Returns whether the nodes belong to different clusters. The uid of one node alone can only be compared with a recorded id. */
    boolean contradicts(NodeClaim other) {
        boolean comparable = recorded || other.recorded || (knowsOthers() && other.knowsOthers());
        return comparable && !cluster.overlaps(other.cluster);
    }

    private boolean knowsOthers() {
        return cluster.uids().size() > 1;
    }
}
