package dev.outrigger.internal.admin;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.OpenApiDocument;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.http.SecurityRequirements;
import dev.outrigger.internal.runtime.Lazy;
import dev.outrigger.json.JsonSchema;
import java.util.List;
import java.util.function.Supplier;

/** Serves {@code GET /openapi.yaml}: an OpenAPI 3.1 document of all routes, created at the first request. */
public final class OpenApiRoute {

    private static final String YAML = "application/yaml";
    private static final String TITLE = "Outrigger ops sidecar";

    private OpenApiRoute() {}

    /**
     * Returns the route.
     *
     * @param version the version of the host's product
     * @param table called at the first request, when all routes are registered
     * @param hostRoutes the routes in the table that are the host's
     * @param security how clients authenticate
     */
    public static Route of(
            String version, Supplier<RouteTable> table, List<Route> hostRoutes, SecurityRequirements security) {
        Lazy<Response> document = new Lazy<>(
                () -> Response.of(200, YAML, OpenApiDocument.of(TITLE, version, table.get(), hostRoutes, security)));
        return Route.get("/openapi.yaml")
                .summary("All routes as an OpenAPI document")
                .describedBy(OpenApiRoute::operation)
                .handledBy(request -> document.get());
    }

    private static Operation operation() {
        return Operation.of("documentation").responses(200, "This document.", YAML, JsonSchema.string());
    }
}
