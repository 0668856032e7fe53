package dev.outrigger.http.internal;

import dev.outrigger.http.PathTemplate;
import dev.outrigger.http.Route;
import dev.outrigger.naming.LibraryNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Moves routes of the library to other paths if the host uses their paths. {@link RouteTable} refuses the clashes that remain. */
public final class RouteClashResolver {

    private RouteClashResolver() {}

    /**
     * Returns the routes in the same order, with the paths that are in effect. All methods of a path move together, also if the host has
     * only other methods there: permissions such as {@code anonymous(…)} are given to a path.
     *
     * @param routes those of the library and of the host
     * @param ofHost the instances in {@code routes} that are the host's
     * @param names records each move
     */
    public static List<Route> resolve(List<Route> routes, List<Route> ofHost, LibraryNames names) {
        Set<Route> hosts = Collections.newSetFromMap(new IdentityHashMap<>());
        hosts.addAll(ofHost);
        List<PathTemplate> hostPaths = new ArrayList<>();
        List<PathTemplate> allPaths = new ArrayList<>();
        for (Route route : routes) {
            allPaths.add(route.path());
        }
        for (Route route : ofHost) {
            hostPaths.add(route.path());
        }
        Map<PathTemplate, List<Route>> clashing = new LinkedHashMap<>();
        for (Route route : routes) {
            if (!hosts.contains(route)
                    && !names.isFixed(route.method().name(), route.path().toString())
                    && isTaken(route.path(), hostPaths)) {
                clashing.computeIfAbsent(route.path(), any -> new ArrayList<>()).add(route);
            }
        }
        List<Route> resolved = new ArrayList<>(routes);
        for (Map.Entry<PathTemplate, List<Route>> clash : clashing.entrySet()) {
            PathTemplate other = PathTemplate.of(names.move(
                    clash.getValue().stream()
                            .map(route -> route.method().name())
                            .toList(),
                    clash.getKey().toString(),
                    path -> isTaken(PathTemplate.of(path), allPaths)));
            allPaths.add(other);
            clash.getValue().forEach(route -> resolved.set(resolved.indexOf(route), at(other, route)));
        }
        return resolved;
    }

    /**
     * Resolves clashes again after the host has edited the result of {@link #resolve}. The library's routes are recognized by method, path and
     * summary, because a route that the host has wrapped is another instance.
     */
    public static List<Route> resolveEdited(
            List<Route> before, List<Route> edited, List<Route> ofHost, LibraryNames names) {
        List<Route> ofHostNow = new ArrayList<>(edited);
        for (Route original : before) {
            if (!ofHost.contains(original)) {
                ofHostNow.removeIf(route -> route.method() == original.method()
                        && route.path().equals(original.path())
                        && route.summary().equals(original.summary()));
            }
        }
        return resolve(edited, ofHostNow, names);
    }

    /**
     * Tells whether another path is the same, is ambiguous with this one, or would get some of its requests. A more general one, such as
     * {@code /api/v1/{table}}, is no clash: it coexists with this path as it does with the fixed routes.
     */
    private static boolean isTaken(PathTemplate path, List<PathTemplate> others) {
        for (PathTemplate other : others) {
            if (path.isAmbiguousWith(other)
                    || path.match(PathTemplate.split(other.toString())).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static Route at(PathTemplate path, Route route) {
        return new Route(
                route.method(),
                path,
                route.access(),
                route.lane(),
                route.summary(),
                route.operation(),
                route.handler());
    }
}
