package dev.outrigger.internal.metrics;

import dev.outrigger.internal.runtime.ExpectedFailure;

/** Says why values of the host cannot be served as they are, and what to do. No code has failed, so the log shows no stack. */
public final class UnservableException extends IllegalArgumentException implements ExpectedFailure {

    private static final long serialVersionUID = 1;

    public UnservableException(String message) {
        super(message);
    }
}
