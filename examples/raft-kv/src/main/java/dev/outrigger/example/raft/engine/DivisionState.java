package dev.outrigger.example.raft.engine;

/** Whether a node's replica of a group can be read and written. */
public enum DivisionState {
    /** It is being opened, or has not been added to the group yet. */
    OPENING,
    /** It applies the committed entries. */
    SERVING,
    /** It cannot apply a committed entry, and downloads the state of another replica instead. */
    REPAIRING,
    /** It has failed until the node is restarted. */
    FAILED,
    /** It is closed, because the node stops. */
    CLOSED
}
