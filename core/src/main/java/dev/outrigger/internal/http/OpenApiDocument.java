package dev.outrigger.internal.http;

import dev.outrigger.http.Route;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Creates an OpenAPI 3.1 document in YAML from a route table.
 *
 * <p>The server dispatches requests with the same table, so the document contains exactly the paths that exist. It omits OPTIONS
 * and HEAD, which follow from the other methods. The same table always gives the same bytes.
 */
public final class OpenApiDocument {

    private static final String VERSION = "3.1.0";

    private final Components components;
    private final OperationMapper operations;
    private final SecurityRequirements security;
    private final Set<String> operationIds = new HashSet<>();

    private OpenApiDocument(Components components, SecurityRequirements security) {
        this.components = components;
        this.security = security;
        this.operations = new OperationMapper(components, security);
    }

    /**
     * Creates the document.
     *
     * @param version the version of the API
     * @param hostRoutes the routes in the table that are the host's; their schemas keep their names
     * @throws IllegalArgumentException if two different schemas of the host, or two of the library, have the same name
     */
    public static byte[] of(
            String title, String version, RouteTable table, List<Route> hostRoutes, SecurityRequirements security) {
        Components components = Components.keepingNamesOf(hostRoutes);
        return Yaml.document(new OpenApiDocument(components, security).tree(title, version, table));
    }

    private Map<String, Object> tree(String title, String version, RouteTable table) {
        Map<String, Object> info = new LinkedHashMap<>();
        info.put("title", title);
        info.put("version", version);
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("openapi", VERSION);
        tree.put("info", info);
        tree.put("tags", tags(table));
        tree.put("paths", paths(table));
        tree.put("components", components());
        return tree;
    }

    private static List<Map<String, String>> tags(RouteTable table) {
        return table.paths().stream()
                .flatMap(path -> path.routes().stream())
                .map(route -> Map.of("name", route.operation().tag()))
                .distinct()
                .toList();
    }

    private Map<String, Object> paths(RouteTable table) {
        Map<String, Object> paths = new LinkedHashMap<>();
        for (PathRoutes path : table.paths()) {
            Map<String, Object> methods = new LinkedHashMap<>();
            for (Route route : path.routes()) {
                String method = route.method().name().toLowerCase(Locale.ROOT);
                methods.put(
                        method,
                        operations.of(route, operationId(method, path.path().toString())));
            }
            paths.put(table.prefix() + path.path(), methods);
        }
        return paths;
    }

    /** Returns a unique id, which client generators use as a function name. */
    private String operationId(String method, String path) {
        String words = path.equals("/") ? "_root" : path.replaceAll("[^A-Za-z0-9]+", "_");
        String base = method + words.replaceAll("_$", "");
        String id = base;
        for (int number = 2; !operationIds.add(id); number++) {
            id = base + "_" + number;
        }
        return id;
    }

    private Map<String, Object> components() {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("responses", operations.sharedResponses());
        tree.put("schemas", components.schemas());
        Map<String, Object> schemes = security.securitySchemes();
        if (!schemes.isEmpty()) {
            tree.put("securitySchemes", schemes);
        }
        return tree;
    }
}
