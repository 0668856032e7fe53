package dev.outrigger.internal.probe;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;

/** One kind of probe, with its verdict. Called on the event loop. */
interface Probe {

    /** Returns the response to a query. */
    Response respond(ProbeResponses responses, ProbeQuery query);

    /** Tells whether the response may list shards, and hence the page parameters apply. */
    default boolean listsShards() {
        return false;
    }

    /** Tells whether the response may show the uptime or the age of a check, or depend on them. */
    default boolean showsTimes(ProbeResponses responses) {
        return false;
    }

    /**
     * Renews the encoded response that answers a query, if it is outdated.
     *
     * @return false if there is no such response, since the query is answered from the report
     */
    default boolean renew(ProbeResponses responses, ProbeQuery query, long uptimeNanos) {
        return true;
    }

    /** Returns the tag that identifies the current verdict. */
    VerdictETag etag(ProbeResponses responses);

    /** Adds the header fields of a response that depends on the query. If the reader selected checks, there is no tag. */
    default CompleteResponse addHeaders(CompleteResponse response, ProbeResponses responses, ProbeQuery query) {
        CompleteResponse varying = response.withHeader("Vary", "Accept");
        return query.checks().isAll()
                ? varying.withHeader("ETag", etag(responses).headerValue())
                : varying;
    }
}
