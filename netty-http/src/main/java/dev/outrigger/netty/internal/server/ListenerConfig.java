package dev.outrigger.netty.internal.server;

import java.util.Optional;

/**
 * An address for a server, and what belongs to it alone.
 *
 * @param context its connections, its routes and who may call them, and the objects that all addresses share
 */
public record ListenerConfig(BindAddress address, ListenerContext context, Optional<TlsHandlerFactory> tls) {}
