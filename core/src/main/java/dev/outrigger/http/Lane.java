package dev.outrigger.http;

/** The threads on which a route's handler runs. */
public enum Lane {

    /**
     * The event loop. Only for handlers that read existing data from memory. They must not block, take a contended lock or call
     * the host, since all connections wait for them. The {@link Request} is valid only during the call.
     */
    LOOP,

    /** A few threads for metrics scrapes, so that slow scrapes do not delay other requests. A read that succeeds is logged like a probe. */
    SCRAPE,

    /** The threads for all other requests. The default. */
    OPS
}
