package dev.outrigger.internal.http;

import dev.outrigger.http.Handler;

/**
 * A handler of a reading route that only hands its work to the lane of that route. The server calls it on the event
 * loop, which saves waking a thread for that. A full lane still refuses the request.
 */
public interface LaneHandOffHandler extends Handler {}
