package dev.outrigger.netty;

import dev.outrigger.netty.internal.server.Dispatcher;
import dev.outrigger.netty.internal.server.EndpointTable;
import dev.outrigger.netty.internal.server.TlsHandlerFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A listener whose certificates and keys have been read. Immutable. */
record OpenListener(Listener listener, Optional<TlsHandlerFactory> tls) {

    /**
     * Reads the files of all listeners of a sidecar. That of the main address is the first.
     *
     * @throws dev.outrigger.file.UnusableFileException if a file cannot be used
     * @throws IllegalArgumentException if clients are asked for certificates that nothing uses
     */
    static List<OpenListener> openAll(SidecarConfig config) {
        List<OpenListener> open = new ArrayList<>();
        for (Listener listener : config.allListeners()) {
            open.add(new OpenListener(listener, config.access.openTls(listener.tls(), config.wallClock)));
        }
        return open;
    }

    /** Returns the dispatcher for the routes that this listener offers. */
    Dispatcher dispatcher(EndpointTable all, AccessConfig access) {
        return new Dispatcher(listener.isProbesOnly() ? all.probesOnly() : all, access.accessControl(listener));
    }
}
