package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Method;
import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.text.EditDistance;
import dev.outrigger.netty.internal.http1.ProtocolErrors;
import dev.outrigger.netty.internal.http1.RequestHead;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a request and calls its handler. The order of the checks is: address, path, authentication, method. Turns
 * everything that a handler throws into a response.
 *
 * <p>A 404 or 405 names a route with a similar path. If that route needs authentication, it is named only to an
 * authenticated caller.
 */
public record Dispatcher(EndpointTable endpointTable, AccessControl accessControl) {

    private static final Log LOG = Log.of("outrigger.http");

    /**
     * Returns the endpoint for the path of a request.
     *
     * @throws ProblemException if there is none, or the client's address is not allowed
     */
    public Endpoint findEndpoint(RequestHead head) {
        accessControl.addressFilter().resolveClientAddress(head);
        Endpoint endpoint = endpointTable.find(head);
        if (endpoint == null) {
            throw noRoute(head).asException();
        }
        return endpoint;
    }

    /**
     * Returns the endpoint of a request that is acceptable only as a probe: it follows a PROXY header, or has an invalid {@code Host}.
     *
     * @throws ProblemException with 400 if it is no probe, whether its path exists or not; with 403 if the client's address is not allowed
     */
    public Endpoint findProbe(RequestHead head) {
        accessControl.addressFilter().resolveClientAddress(head);
        Endpoint endpoint = endpointTable.find(head);
        if (endpoint == null || !endpoint.isProbe(head.method())) {
            throw head.peer().hasProxyHeader()
                    ? ProtocolErrors.unexpectedProxyHeader().asException()
                    : ProtocolErrors.invalidHost();
        }
        return endpoint;
    }

    private Problem noRoute(RequestHead head) {
        List<Route> visible = endpointTable.routes(accessControl.isKnown(head));
        Optional<Route> similar = nearest(head, visible);
        if (similar.isPresent()) {
            return Problem.notFound("No route has this path. " + suggest(similar.get()));
        }
        String remedy = "Check the path and the port, and that the route is enabled.";
        for (Route route : visible) {
            if (route.method() == Method.GET && route.path().toString().equals("/")) {
                remedy += " GET " + endpointTable.prefix() + "/ lists the routes.";
            }
        }
        return Problem.notFound("No route has this path. " + remedy);
    }

    private Problem noMethod(RequestHead head, Endpoint endpoint) {
        Optional<Route> similar = nearest(head, endpointTable.routes(accessControl.isKnown(head)));
        String remedy = similar.isPresent() ? suggest(similar.get()) : "Use one that the Allow header lists.";
        return Problem.of(405, "This path does not take this method. " + remedy)
                .withHeader("Allow", endpoint.routes().allow());
    }

    /** Finds a route with the method of a request. Compares the last words, because people know them better than the prefix of a path. */
    private static Optional<Route> nearest(RequestHead head, List<Route> routes) {
        Map<String, Route> byLastWord = new LinkedHashMap<>();
        for (Route route : routes) {
            String word = lastWord(route.path().toString());
            if (route.method() == head.method() && !word.isEmpty()) {
                byLastWord.putIfAbsent(word, route);
            }
        }
        Optional<String> word = EditDistance.nearest(lastWord(head.rawPath()), byLastWord.keySet());
        return word.isPresent() ? Optional.ofNullable(byLastWord.get(word.get())) : Optional.empty();
    }

    private static String lastWord(String path) {
        int end = path.endsWith("/") ? path.length() - 1 : path.length();
        return path.substring(path.lastIndexOf('/', end - 1) + 1, end);
    }

    private String suggest(Route route) {
        return "Did you mean " + route.method() + " " + endpointTable.prefix() + route.path() + "?";
    }

    /**
     * Returns the route for the method of a request, if the caller may call it.
     *
     * @throws ProblemException with 401, 403 or 405 if not
     */
    public Route authorise(RequestHead head, Endpoint endpoint) {
        Optional<Route> route = endpoint.route(head.method());
        accessControl.authorise(
                head,
                endpoint,
                route.isPresent() ? route.get().access() : endpoint.routes().access());
        return route.orElseThrow(() -> noMethod(head, endpoint).asException());
    }

    /** Calls a handler. Runs on the thread of the route's lane. */
    public Response handle(Route route, Request request) {
        try {
            Response response = route.handler().handle(request);
            return response != null
                    ? response
                    : errorResponse(request, new NullPointerException("the handler returned null"));
        } catch (Throwable e) { // Whatever the host's code throws must fail this request only.
            return errorResponse(request, e);
        }
    }

    /** Returns the response of a handler that answered asynchronously, or an error response if it failed. */
    public Response toResponse(Request request, @Nullable Response response, @Nullable Throwable failure) {
        if (response != null) {
            return response;
        }
        if (failure == null) {
            return errorResponse(request, new NullPointerException("the handler completed its response with null"));
        }
        Throwable unwrapped = failure instanceof CompletionException ? failure.getCause() : null;
        return errorResponse(request, unwrapped == null ? failure : unwrapped);
    }

    /** Returns the response to a request that failed, and logs unexpected errors. */
    public Response errorResponse(Request request, Throwable cause) {
        if (cause instanceof ProblemException problem) {
            return problem.problem().toResponse(request.requestId());
        }
        LogEntry.error(LOG)
                .with("request_id", request.requestId())
                .with("path", request.path())
                .cause(cause)
                .log("Request " + request.requestId() + " to " + request.path() + " failed");
        return Problem.of(
                        500,
                        "The request has failed in the node. Search the node's log for this request_id to"
                                + " find the cause.")
                .toResponse(request.requestId());
    }
}
