package dev.outrigger.internal.metrics;

import dev.outrigger.internal.runtime.ExpectedFailure;

/**
 * Says why some samples are missing although no code has failed, so it has no stack. It is logged once, even if the
 * samples come and go with their values.
 */
public final class SampleLossException extends RuntimeException implements ExpectedFailure {

    private static final long serialVersionUID = 1;

    private final String kind;

    public SampleLossException(String message) {
        this("", message);
    }

    /** @param kind tells the losses of one subject apart, so that each is logged */
    public SampleLossException(String kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public String kind() {
        return kind;
    }

    /** The name of this class would tell the reader of a log nothing. */
    @Override
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return String.valueOf(getMessage());
    }
}
