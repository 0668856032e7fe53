package dev.outrigger.internal.cluster;

import java.util.Locale;

/** Whether this node can reach a dependency or a peer. */
public enum ConnectivityStatus {

    /** The last check succeeded. */
    ONLINE,

    /** The last check failed. */
    OFFLINE,

    /** There is no result yet. */
    UNKNOWN;

    /** Returns the name of this status in responses. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
