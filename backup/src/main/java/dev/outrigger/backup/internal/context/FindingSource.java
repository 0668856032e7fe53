package dev.outrigger.backup.internal.context;

import java.io.IOException;
import java.util.List;

/** A part of the node that has {@linkplain Finding findings}, and ends them on request. Safe for use by many threads. */
public interface FindingSource {

    /** Returns the findings that the node knows now. Asks no store, since the status page polls them. */
    List<Finding> findings();

    /**
     * Ends the findings that a request {@linkplain Acknowledgement#covers covers}. May block. A repeated request has no further effect.
     *
     * @param dryRun whether nothing may change
     * @return the findings that have ended, or would end
     */
    List<Finding> accept(Acknowledgement request, boolean dryRun) throws IOException, RejectedRequestException;
}
