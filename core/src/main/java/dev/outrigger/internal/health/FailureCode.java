package dev.outrigger.internal.health;

import java.util.Locale;

/** Why a call of a check gave no result. */
public enum FailureCode {

    /** The call gave no result within its timeout. */
    TIMEOUT,

    /** The call threw, returned {@code null}, or could not be started. */
    ERROR;

    /** Returns the name of this code in responses. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
