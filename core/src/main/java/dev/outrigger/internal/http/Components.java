package dev.outrigger.internal.http;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts schemas to trees. Collects the schemas with a name, which are written once and referenced elsewhere. */
final class Components {

    private static final String REFERENCE_PREFIX = "#/components/schemas/";
    private static final String LIBRARY_PREFIX = "Outrigger";

    private final Map<String, JsonSchema> named = new TreeMap<>();
    private final Map<String, JsonSchema> ofHost;

    private Components(Map<String, JsonSchema> ofHost) {
        this.ofHost = ofHost;
    }

    /**
     * Returns components in which the schemas of these routes keep their names. A schema of the library that has one of
     * these names gets a prefix, since clients that were generated for the host use the name.
     *
     * @throws IllegalArgumentException if two different schemas of these routes have the same name
     */
    static Components keepingNamesOf(List<Route> hostRoutes) {
        Components host = new Components(Map.of());
        for (Route route : hostRoutes) {
            Operation operation = route.operation();
            route.path().parameters().forEach(name -> host.schemaOrReference(operation.pathParameter(name)));
            operation.parameters().forEach(parameter -> host.schemaOrReference(parameter.schema()));
            operation.body().ifPresent(host::schemaOrReference);
            operation.responses().forEach(response -> host.map(response.contents()));
        }
        host.schemas(); // Finds the names that occur only within other named schemas.
        return new Components(host.named);
    }

    /**
     * Returns the tree of a schema, or a reference if it has a name.
     *
     * @throws IllegalArgumentException if a different schema has the same name, and neither gives way
     */
    Map<String, Object> schemaOrReference(JsonSchema schema) {
        if (schema.keywords().get("$ref") instanceof JsonSchema target) {
            Map<String, Object> described = new LinkedHashMap<>(schema.keywords());
            described.putAll(schemaOrReference(target));
            return described;
        }
        return schema.name().map(name -> reference(name, schema)).orElseGet(() -> map(schema.keywords()));
    }

    private Map<String, Object> reference(String name, JsonSchema schema) {
        if (!ofHost.getOrDefault(name, schema).equals(schema)) {
            return reference(LIBRARY_PREFIX + name, schema);
        }
        JsonSchema known = named.putIfAbsent(name, schema);
        if (known != null && !known.equals(schema)) {
            throw new IllegalArgumentException("schema: " + name + " (expected: one schema with this name)");
        }
        return Map.of("$ref", REFERENCE_PREFIX + name);
    }

    /** Returns the trees of all referenced schemas, by name. */
    Map<String, Object> schemas() {
        Map<String, Object> trees = new TreeMap<>();
        while (trees.size() < named.size()) {
            Map.copyOf(named).forEach((name, schema) -> trees.computeIfAbsent(name, any -> map(schema.keywords())));
        }
        return trees;
    }

    private Object value(Object value) {
        if (value instanceof JsonSchema schema) {
            return schemaOrReference(schema);
        }
        if (value instanceof Map<?, ?> map) {
            return map(map);
        }
        if (value instanceof List<?> list) {
            return list.stream().map(this::value).toList();
        }
        return value;
    }

    private Map<String, Object> map(Map<?, ?> map) {
        Map<String, Object> copy = new LinkedHashMap<>();
        map.forEach((key, value) -> copy.put(String.valueOf(key), value(value)));
        return copy;
    }
}
