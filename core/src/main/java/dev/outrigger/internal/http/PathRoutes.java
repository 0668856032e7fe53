package dev.outrigger.internal.http;

import dev.outrigger.http.Access;
import dev.outrigger.http.Method;
import dev.outrigger.http.PathTemplate;
import dev.outrigger.http.Route;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All routes of one path, by method. Immutable. */
public final class PathRoutes {

    private final PathTemplate path;
    private final Map<Method, Route> byMethod;
    private final String allow;

    PathRoutes(PathTemplate path, Map<Method, Route> byMethod) {
        this.path = path;
        this.byMethod = new EnumMap<>(byMethod);
        this.allow = allow(byMethod);
    }

    private static String allow(Map<Method, Route> byMethod) {
        StringBuilder methods = new StringBuilder();
        for (Method method : Method.values()) {
            if (byMethod.containsKey(method == Method.HEAD ? Method.GET : method)) {
                methods.append(method).append(", ");
            }
        }
        return methods.append(Method.OPTIONS).toString();
    }

    /** Returns the path that the routes were declared with. */
    public PathTemplate path() {
        return path;
    }

    /** Returns the routes of this path, in the order of their methods. */
    public List<Route> routes() {
        return List.copyOf(byMethod.values());
    }

    /** Returns the route for a method. The GET route also handles HEAD. */
    public Optional<Route> route(Method method) {
        return Optional.ofNullable(byMethod.get(method == Method.HEAD ? Method.GET : method));
    }

    /** Returns the value of the {@code Allow} header, such as {@code GET, HEAD, OPTIONS}. */
    public String allow() {
        return allow;
    }

    /** Returns the access for OPTIONS and for methods without a route: the least restrictive access of all routes of this path. */
    public Access access() {
        Access least = Access.WRITE;
        for (Route route : byMethod.values()) {
            least = route.access().compareTo(least) < 0 ? route.access() : least;
        }
        return least;
    }
}
