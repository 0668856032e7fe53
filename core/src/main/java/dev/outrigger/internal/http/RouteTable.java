package dev.outrigger.internal.http;

import dev.outrigger.http.Method;
import dev.outrigger.http.PathTemplate;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All routes of a sidecar. Immutable: the routes are fixed when the sidecar is built. Disabled routes are not included.
 */
public final class RouteTable {

    private final String prefix;
    private final List<PathRoutes> paths;

    /** The same paths, those with the most literal segments first. */
    private final List<PathRoutes> mostLiteralFirst;

    private RouteTable(String prefix, List<PathRoutes> paths) {
        this.prefix = prefix;
        this.paths = List.copyOf(paths);
        this.mostLiteralFirst = new ArrayList<>(paths);
        mostLiteralFirst.sort(Comparator.comparingInt(path -> -path.path().literalSegments()));
    }

    /**
     * Creates a table.
     *
     * @param prefix the prefix of all paths: empty, or {@code /literal} segments
     * @throws IllegalArgumentException if two routes have the same method and path, or their paths are
     *     {@linkplain PathTemplate#isAmbiguousWith ambiguous}
     */
    public static RouteTable of(String prefix, List<Route> routes) {
        if (!prefix.isEmpty() && (prefix.equals("/") || !PathTemplate.of(prefix).isLiteral())) {
            throw new IllegalArgumentException("prefix: '" + prefix + "' (expected: empty, or /literal segments)");
        }
        Map<PathTemplate, Map<Method, Route>> byPath = new LinkedHashMap<>();
        for (Route route : routes) {
            Map<Method, Route> byMethod = byPath.getOrDefault(route.path(), new EnumMap<>(Method.class));
            byPath.put(route.path(), byMethod);
            if (byMethod.putIfAbsent(route.method(), route) != null) {
                throw new IllegalArgumentException("The node has two routes for " + route.method() + " " + route.path()
                        + ", of which one may be Outrigger's. Give yours another path.");
            }
        }
        List<PathRoutes> paths = new ArrayList<>();
        for (Map.Entry<PathTemplate, Map<Method, Route>> path : byPath.entrySet()) {
            paths.add(new PathRoutes(path.getKey(), path.getValue()));
        }
        requireUnambiguous(paths);
        return new RouteTable(prefix, paths);
    }

    private static void requireUnambiguous(List<PathRoutes> paths) {
        for (int i = 0; i < paths.size(); i++) {
            for (int j = i + 1; j < paths.size(); j++) {
                if (paths.get(i).path().isAmbiguousWith(paths.get(j).path())) {
                    throw new IllegalArgumentException("route: " + paths.get(j).path() + " (expected: a path that "
                            + paths.get(i).path() + " does not match)");
                }
            }
        }
    }

    /** Returns the prefix of all paths; empty by default. */
    public String prefix() {
        return prefix;
    }

    /** Returns all paths, in the order of the routes that the table was created with. */
    public List<PathRoutes> paths() {
        return paths;
    }

    /**
     * Finds the routes of a path.
     *
     * @param rawPath the percent-encoded path of the request, without the query
     * @throws ProblemException with 400 if the percent-encoding is malformed
     */
    public Optional<RouteMatch> match(String rawPath) {
        if (!rawPath.startsWith(prefix + "/") && !rawPath.equals(prefix)) {
            return Optional.empty();
        }
        List<String> segments = decoded(withoutTrailingSlash(rawPath.substring(prefix.length())));
        for (PathRoutes candidate : mostLiteralFirst) {
            Optional<Map<String, String>> parameters = candidate.path().match(segments);
            if (parameters.isPresent()) {
                return Optional.of(new RouteMatch(candidate, "/" + String.join("/", segments), parameters.get()));
            }
        }
        return Optional.empty();
    }

    private static String withoutTrailingSlash(String path) {
        return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    private static List<String> decoded(String path) {
        List<String> segments = new ArrayList<>();
        for (String segment : PathTemplate.split(path)) {
            segments.add(PercentDecoding.pathSegment(segment));
        }
        return segments;
    }

    /**
     * The result of a lookup by path.
     *
     * @param path the decoded path, without the prefix of the sidecar
     * @param parameters the decoded values of the path parameters
     */
    public record RouteMatch(PathRoutes routes, String path, Map<String, String> parameters) {

        public RouteMatch {
            parameters = Map.copyOf(parameters);
        }
    }
}
