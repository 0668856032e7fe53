package dev.outrigger.internal.admin;

import dev.outrigger.http.Problem;
import java.util.concurrent.atomic.AtomicBoolean;

/** Admits one recording or class histogram at a time, so that their pauses do not add up. Any thread may release it. */
final class ProfilingPermit {

    private final AtomicBoolean taken = new AtomicBoolean();

    /** @throws dev.outrigger.http.ProblemException with 409 if another request has the permit */
    void acquire() {
        if (!taken.compareAndSet(false, true)) {
            throw Problem.of(
                            409, "A recording or a class histogram is being made already. Try again when it has ended.")
                    .asException();
        }
    }

    void release() {
        taken.set(false);
    }
}
