/**
 * Finds the route of a parsed request: address filter, authentication, permissions, and the table of endpoints.
 *
 * <p>The first check that fails decides the response. The server has already checked the address of the connection, its
 * certificate and the syntax of the request. The order here is: the forwarded address (403), the path (404),
 * authentication (401), the permission (403), the origin and host of a write (403), and the method (405).
 */
@NullMarked
package dev.outrigger.netty.internal.dispatch;

import org.jspecify.annotations.NullMarked;
