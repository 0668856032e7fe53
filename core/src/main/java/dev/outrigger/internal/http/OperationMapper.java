package dev.outrigger.internal.http;

import dev.outrigger.http.Access;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Creates the tree of one operation. */
final class OperationMapper {

    private static final String REFERENCE_PREFIX = "#/components/responses/";

    /** The response of a route without a description, whose schema is not known. */
    private static final Map<String, Object> UNDESCRIBED = Map.of("description", "The response of the host.");

    private final Components components;
    private final SecurityRequirements security;

    OperationMapper(Components components, SecurityRequirements security) {
        this.components = components;
        this.security = security;
    }

    /**
     * @param id the unique operation id
     */
    Map<String, Object> of(Route route, String id) {
        Operation operation = route.operation();
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("operationId", id);
        if (!route.summary().isEmpty()) {
            tree.put("summary", route.summary());
        }
        if (!operation.details().isEmpty()) {
            tree.put("description", operation.details());
        }
        tree.put("tags", List.of(operation.tag()));
        List<Object> parameters = parameters(route);
        if (!parameters.isEmpty()) {
            tree.put("parameters", parameters);
        }
        operation.body().ifPresent(body -> tree.put("requestBody", body(body)));
        tree.put("responses", responses(route));
        if (!security.securitySchemes().isEmpty()) {
            tree.put("security", security.requirementsFor(route));
        }
        return tree;
    }

    private List<Object> parameters(Route route) {
        List<Object> trees = new ArrayList<>();
        for (String name : route.path().parameters()) {
            trees.add(parameter("path", name, true, route.operation().pathParameter(name), ""));
        }
        for (Operation.Parameter known : route.operation().parameters()) {
            String location = known.location().name().toLowerCase(Locale.ROOT);
            trees.add(parameter(location, known.name(), known.required(), known.schema(), known.description()));
        }
        return trees;
    }

    private Map<String, Object> parameter(
            String location, String name, boolean required, JsonSchema schema, String description) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("name", name);
        tree.put("in", location);
        if (!description.isEmpty()) {
            tree.put("description", description);
        }
        if (required) {
            tree.put("required", true);
        }
        tree.put("schema", components.schemaOrReference(schema));
        return tree;
    }

    private Map<String, Object> body(JsonSchema json) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("required", true);
        tree.put("content", content(Map.of(Response.JSON, json)));
        return tree;
    }

    private Map<String, Object> responses(Route route) {
        Operation operation = route.operation();
        Map<String, Object> byStatus = new TreeMap<>();
        for (Operation.ResponseSpec response : operation.responses()) {
            String description = response.description();
            byStatus.put(
                    Integer.toString(response.status()),
                    response.isProblem() ? problem(description) : response(description, response.contents()));
        }
        if (security.requiresPermission(route)) {
            byStatus.putIfAbsent("401", reference("Unauthorized"));
        }
        if (security.requiresPermission(route) || route.access() == Access.WRITE) {
            byStatus.putIfAbsent("403", reference("Forbidden"));
        }
        if (operation.body().isPresent()) {
            byStatus.putIfAbsent("413", problem("The body is larger than 64 KiB."));
            byStatus.putIfAbsent("415", problem("The body is not declared as JSON."));
        }
        Map<String, Object> tree = new LinkedHashMap<>(byStatus);
        tree.put("default", operation.responses().isEmpty() ? UNDESCRIBED : reference("Problem"));
        return tree;
    }

    private Map<String, Object> problem(String description) {
        return response(description, Map.of(Response.JSON, Problem.SCHEMA));
    }

    private Map<String, Object> response(String description, Map<String, JsonSchema> contents) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("description", description);
        if (!contents.isEmpty()) {
            tree.put("content", content(contents));
        }
        return tree;
    }

    private Map<String, Object> content(Map<String, JsonSchema> contents) {
        Map<String, Object> tree = new LinkedHashMap<>();
        contents.forEach((mediaType, schema) ->
                tree.put(withoutParameters(mediaType), Map.of("schema", components.schemaOrReference(schema))));
        return tree;
    }

    /** Removes the charset, since clients cannot choose it. */
    private static String withoutParameters(String mediaType) {
        int end = mediaType.indexOf(';');
        return end < 0 ? mediaType : mediaType.substring(0, end);
    }

    private static Map<String, Object> reference(String response) {
        return Map.of("$ref", REFERENCE_PREFIX + response);
    }

    /** Returns the responses that several operations reference, by name. */
    Map<String, Object> sharedResponses() {
        Map<String, Object> shared = new LinkedHashMap<>();
        shared.put("Problem", problem("Any other error."));
        if (!security.schemes().isEmpty()) {
            Map<String, Object> unauthorized = problem("The request has no valid token or certificate.");
            unauthorized.put(
                    "headers",
                    Map.of("WWW-Authenticate", Map.of("schema", components.schemaOrReference(JsonSchema.string()))));
            shared.put("Unauthorized", unauthorized);
        }
        shared.put("Forbidden", problem("The caller lacks the permission, or its address or origin is not allowed."));
        return shared;
    }
}
