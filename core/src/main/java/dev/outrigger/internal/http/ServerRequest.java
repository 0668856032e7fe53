package dev.outrigger.internal.http;

import dev.outrigger.http.Request;

/** A request with what the server knows about its caller, for the library's own routes. */
public interface ServerRequest extends Request {

    /** Tells whether the connection began with a PROXY header. Its client may then be anybody, and gets only verdicts. */
    boolean followsProxyHeader();

    /** Tells whether the caller may call the routes that write. */
    boolean mayWrite();
}
