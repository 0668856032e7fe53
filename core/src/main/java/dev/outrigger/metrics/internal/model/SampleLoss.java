package dev.outrigger.metrics.internal.model;

/**
 * Says why some samples are missing although no code has failed, so it has no stack. It is logged once, even if the
 * samples come and go with their values.
 */
public final class SampleLoss extends RuntimeException {

    private static final long serialVersionUID = 1;

    public SampleLoss(String message) {
        super(message, null, false, false);
    }

    /** The name of this class would tell the reader of a log nothing. */
    @Override
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return String.valueOf(getMessage());
    }
}
