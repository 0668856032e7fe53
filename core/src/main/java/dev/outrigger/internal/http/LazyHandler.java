package dev.outrigger.internal.http;

import dev.outrigger.http.Handler;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.runtime.Lazy;
import java.util.List;
import java.util.function.Supplier;

/**
 * A handler for the event loop that is created at its first request, so that it does not delay the start. Creating it reads classes and files, so
 * the server {@linkplain #load loads} it on another thread, and then calls it on the event loop. Safe for use by any thread.
 */
public final class LazyHandler implements LaneHandOffHandler {

    private final Lazy<Handler> handler;

    /** @param factory must not call the host, and must not be the first to check a setting: a wrong one has to fail the start */
    public LazyHandler(Supplier<Handler> factory) {
        this.handler = new Lazy<>(factory);
    }

    /** Loads the handlers of routes now if the host may have wrapped them, since the server cannot see through a wrapper. */
    public static void loadIfWrapped(List<Route> routes, List<Route> edited) {
        List<Handler> handlers = routes.stream().map(Route::handler).toList();
        if (edited.stream().anyMatch(route -> !handlers.contains(route.handler()))) {
            for (Handler handler : handlers) {
                if (handler instanceof LazyHandler lazy) {
                    lazy.load();
                }
            }
        }
    }

    /** Returns whether the event loop can call this handler without reading files. */
    public boolean isLoaded() {
        return handler.isCreated();
    }

    /** Returns the handler, and creates it if that has not succeeded yet. */
    public Handler load() {
        return handler.get();
    }

    @Override
    public Response handle(Request request) throws Exception {
        return load().handle(request);
    }
}
