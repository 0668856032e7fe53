package dev.outrigger.health;

import java.util.Locale;

/** What a failed check means. */
public enum CheckKind {

    /** The process cannot recover by itself. An orchestrator should restart it. A pause for a backup or restore excuses the failure. */
    LIVENESS,

    /** The node should receive no traffic for now. */
    READINESS;

    /** Returns the name of this kind in responses and metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
