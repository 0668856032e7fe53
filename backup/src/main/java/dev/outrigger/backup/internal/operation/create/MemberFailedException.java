package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.internal.runtime.ExpectedFailure;

/** Thrown if members of the cluster do not write the requested shards. The message is for people. */
public final class MemberFailedException extends Exception implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    public MemberFailedException(String message) {
        super(message);
    }
}
