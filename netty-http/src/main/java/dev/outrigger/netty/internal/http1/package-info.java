/**
 * The HTTP/1.1 codec: parses requests strictly and encodes responses. Independent of routes.
 *
 * <p>Netty's {@code HttpServerCodec} is not used, because it allocates objects that a probe does not need. It also
 * accepts ambiguous requests, such as those with folded lines. Rejecting them would mean parsing each header twice.
 */
@NullMarked
package dev.outrigger.netty.internal.http1;

import org.jspecify.annotations.NullMarked;
