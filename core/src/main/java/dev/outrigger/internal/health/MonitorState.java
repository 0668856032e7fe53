package dev.outrigger.internal.health;

/** Whether the thread of the monitor still publishes reports. */
public enum MonitorState {

    /** It does. */
    RUNNING,

    /** It has published nothing for some seconds. The node should receive no traffic. */
    STALLED,

    /** It has published nothing for so long that no result of a check counts any more. Only a restart helps. */
    DEAD
}
