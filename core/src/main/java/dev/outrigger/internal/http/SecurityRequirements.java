package dev.outrigger.internal.http;

import dev.outrigger.http.Access;
import dev.outrigger.http.AuthScheme;
import dev.outrigger.http.Route;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The authentication that the routes require. Immutable.
 *
 * @param schemes the supported schemes, any of which is sufficient; empty if there is no authentication
 * @param certificateRequired whether every connection needs a client certificate
 * @param protectedRoutes accepts the routes that only authenticated callers may call
 */
public record SecurityRequirements(
        Set<AuthScheme> schemes, boolean certificateRequired, Predicate<Route> protectedRoutes) {

    private static final String BEARER = "bearer";
    private static final String CERTIFICATE = "certificate";

    public SecurityRequirements {
        schemes = schemes.isEmpty() ? Set.of() : Set.copyOf(EnumSet.copyOf(schemes));
    }

    /** Returns whether only authenticated callers may call a route. */
    boolean requiresPermission(Route route) {
        return !schemes.isEmpty() && protectedRoutes.test(route);
    }

    /** Returns the supported schemes, by the names that operations reference. */
    Map<String, Object> securitySchemes() {
        Map<String, Object> trees = new LinkedHashMap<>();
        if (schemes.contains(AuthScheme.BEARER_TOKEN)) {
            trees.put(
                    BEARER,
                    securityScheme(
                            "http",
                            "A token with the permission read or write. Write includes read. Unless the host checks tokens itself,"
                                    + " a token may also be the password of Basic authentication, and then only reads.",
                            "bearer"));
        }
        if (certificateRequired || schemes.contains(AuthScheme.CLIENT_CERTIFICATE)) {
            trees.put(CERTIFICATE, securityScheme("mutualTLS", "A client certificate from a trusted authority.", ""));
        }
        return trees;
    }

    private static Map<String, Object> securityScheme(String type, String description, String scheme) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("type", type);
        tree.put("description", description);
        if (!scheme.isEmpty()) {
            tree.put("scheme", scheme);
        }
        return tree;
    }

    /** Returns the alternative requirements of a route. A caller must meet one of them. */
    List<Map<String, Object>> requirementsFor(Route route) {
        List<Map<String, Object>> alternatives = new ArrayList<>();
        if (!requiresPermission(route)) {
            alternatives.add(requirement(Map.of())); // Optional: authenticated callers get more details.
        }
        List<String> permission = List.of(route.access() == Access.WRITE ? "write" : "read");
        if (schemes.contains(AuthScheme.BEARER_TOKEN)) {
            alternatives.add(requirement(Map.of(BEARER, permission)));
        }
        if (schemes.contains(AuthScheme.CLIENT_CERTIFICATE)) {
            alternatives.add(requirement(Map.of(CERTIFICATE, permission)));
        }
        return alternatives;
    }

    private Map<String, Object> requirement(Map<String, List<String>> scheme) {
        Map<String, Object> requirement = new LinkedHashMap<>(scheme);
        if (certificateRequired) {
            requirement.putIfAbsent(CERTIFICATE, List.of());
        }
        return requirement;
    }
}
