package dev.outrigger.internal.probe;

import dev.outrigger.http.Request;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.HealthReport;

/** How much of a report a reader may see. The verdicts and the status codes are the same for all readers. */
enum DetailLevel {

    /** Names and verdicts only. */
    SUMMARY,

    /** Also the messages and details that were written for a reader. Of an exception, only the class. */
    REDACTED,
    /** Also the messages and stacks of exceptions. */
    FULL;

    static DetailLevel of(Request request) {
        return of(request, true);
    }

    /** @param hasExceptionText false if the answer has no text of an exception, which spares a probe the look at its headers */
    static DetailLevel of(Request request, boolean hasExceptionText) {
        if (!request.canSeeDetails()) {
            return SUMMARY;
        }
        return hasExceptionText && request.canSeeExceptions() ? FULL : REDACTED;
    }

    boolean showsDetails() {
        return this != SUMMARY;
    }

    /** Returns the report from which to make the answer for such a reader. */
    HealthReport view(HealthReport report) {
        return this == FULL ? report : report.redacted();
    }

    CheckReport view(CheckReport check) {
        return this == FULL ? check : check.redacted();
    }
}
