package dev.outrigger.internal.health;

import java.util.Locale;

/** The status of one check in a report. */
public enum CheckStatus {

    /** The check passes. */
    HEALTHY,

    /** The check passes, but reports a problem that an operator should look at. */
    DEGRADED,

    /** The check fails. */
    UNHEALTHY,

    /** The check fails because its call has timed out and is still running. */
    HUNG,

    /** The check fails because its last result is too old. */
    STALE,

    /** There are not enough results yet. A node with such a critical check is live but not ready. */
    UNKNOWN;

    /** Returns the name of this status in responses. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Tells whether the check passes. */
    public boolean isPassing() {
        return this == HEALTHY || this == DEGRADED;
    }

    /** Tells whether the check fails. An {@link #UNKNOWN} check neither passes nor fails. */
    public boolean isFailing() {
        return !isPassing() && this != UNKNOWN;
    }
}
