/**
 * The HTTP server: accepts connections, speaks TLS, reads requests, calls handlers, writes responses, and enforces time limits.
 *
 * <p>It speaks HTTP/1.0 and 1.1, with keep-alive, pipelining, HEAD and {@code Expect: 100-continue}.
 *
 * <p>The first check that fails decides the response. The server checks the address of the connection, its certificate and the syntax of the
 * request. The order in the {@link dev.outrigger.netty.internal.server.Dispatcher} is then: the forwarded address (403), the path (404),
 * authentication (401), the permission (403), the origin and host of a write (403), and the method (405).
 *
 * <p>The event loop checks the time limits of all connections periodically, which saves a timer for each request.
 *
 * <p>The server must answer probes when the process runs out of resources. The JVM never retries a failed class
 * initializer, so the start initializes the classes of a probe before the heap can be full. Loading a class from a
 * directory needs a file descriptor, so only a host that runs from jars is safe when descriptors run out.
 *
 * <ul>
 *   <li>If direct memory runs out, probes use memory that was reserved at the start. A connection that needs more is reset.
 *   <li>If descriptors run out, each listener releases its spare ones. A thread of the host can take them first.
 *   <li>If the heap is full, the sidecar restarts its own event loop, and resets the requests that it cannot answer.
 * </ul>
 */
@NullMarked
package dev.outrigger.netty.internal.server;

import org.jspecify.annotations.NullMarked;
