package dev.outrigger.http;

import static java.util.Objects.requireNonNull;

import java.util.function.Supplier;

/**
 * A route: the handler for one method and one path.
 *
 * <p>Example: {@code Route.get("/ready").access(PROBE).lane(LOOP).summary("…").handledBy(handler)}. A GET route also
 * handles HEAD.
 *
 * @param method never HEAD, OPTIONS or UNKNOWN, which the server handles
 * @param path without the prefix of the sidecar
 * @param access who may call the route; always {@link Access#WRITE} for methods other than GET
 * @param lane where the handler runs
 * @param summary one line for {@code /}, the list of routes and the OpenAPI document
 * @param operation parameters and responses for the OpenAPI document
 * @param handler handles the requests
 */
public record Route(
        Method method,
        PathTemplate path,
        Access access,
        Lane lane,
        String summary,
        Operation operation,
        Handler handler) {

    public Route {
        requireNonNull(path, "path");
        requireNonNull(lane, "lane");
        requireNonNull(summary, "summary");
        requireNonNull(operation, "operation");
        requireNonNull(handler, "handler");
        if (method == Method.HEAD || method == Method.OPTIONS || method == Method.UNKNOWN) {
            throw new IllegalArgumentException(
                    "method of " + path + ": " + method + " (expected: GET or a writing one)");
        }
        if (method == Method.GET == (access == Access.WRITE)) {
            throw new IllegalArgumentException("access of " + method + " " + path + ": " + access
                    + " (expected: WRITE for every method but GET, and for no GET)");
        }
    }

    /**
     * Returns a builder of a GET route. By default the route has {@link Access#READ} and runs on {@link Lane#OPS}.
     *
     * @param path a path such as {@code /carts/{id}}, without the prefix of the sidecar
     * @throws IllegalArgumentException if the path is not a valid {@link PathTemplate}
     */
    public static Builder get(String path) {
        return new Builder(Method.GET, PathTemplate.of(path), Access.READ, Lane.OPS, "", Operation.UNDESCRIBED);
    }

    /**
     * Returns a builder of a route that writes. The route has {@link Access#WRITE}, and by default runs on
     * {@link Lane#OPS}.
     *
     * @param method a method that writes, such as POST. {@link Builder#handledBy} refuses the others
     * @param path a path such as {@code /carts/{id}}, without the prefix of the sidecar
     * @throws IllegalArgumentException if the path is not a valid {@link PathTemplate}
     */
    public static Builder writing(Method method, String path) {
        return new Builder(method, PathTemplate.of(path), Access.WRITE, Lane.OPS, "", Operation.UNDESCRIBED);
    }

    /** Builds a route. Immutable: each method returns another builder. */
    public record Builder(
            Method method, PathTemplate path, Access access, Lane lane, String summary, Operation operation) {

        /**
         * Sets who may call the route. {@link Access#PROBE} opens a GET route to clients that cannot authenticate, such
         * as load balancers.
         *
         * <p>Default: {@link Access#READ} for GET, and {@link Access#WRITE} for other methods.
         *
         * <p>{@link #handledBy} throws an {@link IllegalArgumentException} if the access does not fit the method.
         */
        public Builder access(Access access) {
            return new Builder(method, path, access, lane, summary, operation);
        }

        /**
         * Sets the threads on which the handler runs. {@link Lane#LOOP} answers even while all other threads are busy,
         * but its handler must never block.
         *
         * <p>Default: {@link Lane#OPS}, where it may block.
         */
        public Builder lane(Lane lane) {
            return new Builder(method, path, access, lane, summary, operation);
        }

        /**
         * Sets the line that describes the route in the list of routes and in the OpenAPI document.
         *
         * <p>Default: empty.
         */
        public Builder summary(String summary) {
            return new Builder(method, path, access, lane, summary, operation);
        }

        /**
         * Describes the parameters and responses in the OpenAPI document. The server does not enforce them.
         *
         * <p>Default: {@link Operation#UNDESCRIBED}.
         */
        public Builder describedBy(Operation operation) {
            return new Builder(method, path, access, lane, summary, operation);
        }

        /**
         * Describes the route as {@link #describedBy(Operation)} does, but creates the description only when it is
         * first read, so that it does not delay the start.
         *
         * <p>Default: {@link Operation#UNDESCRIBED}.
         *
         * @param operation called on the thread that reads the description. If it throws, the request for the OpenAPI
         *     document fails, and the next one calls it again
         */
        public Builder describedBy(Supplier<Operation> operation) {
            return describedBy(new Operation(requireNonNull(operation, "operation")));
        }

        /**
         * Sets the handler and returns the route.
         *
         * @throws IllegalArgumentException if the method is HEAD, OPTIONS or UNKNOWN, if a GET route has
         *     {@link Access#WRITE}, or if a route with another method does not have it
         */
        public Route handledBy(Handler handler) {
            return new Route(method, path, access, lane, summary, operation, handler);
        }
    }
}
