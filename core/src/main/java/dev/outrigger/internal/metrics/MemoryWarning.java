package dev.outrigger.internal.metrics;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.internal.runtime.Log;

/** Logs that scrapes fail for lack of memory, once until one is complete again. Safe for any thread. */
final class MemoryWarning {

    // Not static: this class is first used by a scrape, and a static initialiser that meets a full heap fails for good.
    private final Log log = Log.of("outrigger.metrics");
    private final Problem noMemory = Problem.busy(
            "The node has too little memory for the scrape. Give the JVM more memory, or serve fewer series.", 1);

    private volatile boolean logged;

    /** Returns the exception that ends the scrape. */
    ProblemException report(OutOfMemoryError error) {
        if (!logged) {
            log.warn(
                    "A scrape failed, because the JVM is out of memory (" + error.getMessage()
                            + "). Give the JVM more of what it lacks, or serve fewer series.",
                    error);
            logged = true; // Only now, since the warning needs memory too.
        }
        return noMemory.asException();
    }

    void scrapeCompleted() {
        logged = false;
    }
}
