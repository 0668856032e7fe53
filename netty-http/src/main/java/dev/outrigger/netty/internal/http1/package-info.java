/**
 * The HTTP/1.1 codec: parses requests strictly and encodes responses. Independent of routes.
 *
 * <p>Netty's {@code HttpServerCodec} is not used, because not every host can load it. Cassandra excludes Netty's HTTP codec from its
 * class path, and the codec of Netty 4.2 does not link beside Cassandra's Netty 4.1.
 *
 * <p>That codec also allocates objects that a probe does not need, and accepts ambiguous requests, such as those with folded
 * lines. Rejecting them would mean parsing each header twice.
 */
@NullMarked
package dev.outrigger.netty.internal.http1;

import org.jspecify.annotations.NullMarked;
