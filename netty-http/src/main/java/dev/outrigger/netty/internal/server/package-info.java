/**
 * The HTTP server: accepts connections, reads requests, calls handlers, writes responses, and enforces time limits.
 *
 * <p>The event loop checks the time limits of all connections periodically, which saves a timer for each request.
 *
 * <p>The server must answer probes when the process runs out of resources. The JVM never retries a failed class
 * initializer, so the start initializes the classes of a probe before the heap can be full. Loading a class from a
 * directory needs a file descriptor, so only a host that runs from jars is safe when descriptors run out.
 */
@NullMarked
package dev.outrigger.netty.internal.server;

import org.jspecify.annotations.NullMarked;
