package dev.outrigger.http;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.runtime.Lazy;
import dev.outrigger.json.JsonSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The parameters and responses of a route, for the generated OpenAPI document. The server does not enforce them. Immutable: each
 * method returns another operation.
 *
 * <pre>
 *   Operation.of("cart")
 *         .query("verbose", JsonSchema.bool(), "Returns more fields")
 *         .responses(200, "The cart", Response.JSON, CART)
 *         .error(404, "The cart does not exist")
 * </pre>
 */
public final class Operation {

    /** The operation of a route without a description. */
    public static final Operation UNDESCRIBED =
            new Operation("host", "", List.of(), Map.of(), Optional.empty(), List.of());

    private final Supplier<Parts> parts;

    private Operation(
            String tag,
            String details,
            List<Parameter> parameters,
            Map<String, JsonSchema> path,
            Optional<JsonSchema> body,
            List<ResponseSpec> responses) {
        Parts known = new Parts(
                requireNonNull(tag, "tag"),
                requireNonNull(details, "details"),
                List.copyOf(parameters),
                Map.copyOf(path),
                body,
                List.copyOf(responses));
        this.parts = () -> known;
    }

    /** Stands for an operation that is created when this one is first read. */
    Operation(Supplier<Operation> later) {
        this.parts = new Lazy<>(() -> later.get().parts.get());
    }

    private record Parts(
            String tag,
            String details,
            List<Parameter> parameters,
            Map<String, JsonSchema> path,
            Optional<JsonSchema> body,
            List<ResponseSpec> responses) {}

    /** The location of a parameter in a request. Path parameters come from the {@link PathTemplate} instead. */
    public enum ParameterLocation {
        QUERY,
        HEADER
    }

    /**
     * A parameter.
     *
     * @param required whether a request without the parameter is rejected
     */
    public record Parameter(
            ParameterLocation location, String name, boolean required, JsonSchema schema, String description) {

        public Parameter {
            requireNonNull(location, "location");
            requireNonNull(schema, "schema");
            requireNonNull(description, "description");
            if (name.isBlank()) {
                throw new IllegalArgumentException("parameter: blank (expected: a name)");
            }
        }
    }

    /**
     * The response with one status.
     *
     * @param description when the route returns this response, in one sentence
     * @param contents the schema of each media type, in order of preference; empty for a response without a body and for a
     *     {@link Problem}
     */
    public record ResponseSpec(int status, String description, Map<String, JsonSchema> contents) {

        public ResponseSpec {
            if (status < 100 || status > 599) {
                throw new IllegalArgumentException("status: " + status + " (expected: 100 to 599)");
            }
            requireNonNull(description, "description");
            contents = Collections.unmodifiableMap(new LinkedHashMap<>(contents));
        }

        /** Returns whether the body is a {@link Problem}. */
        public boolean isProblem() {
            return status >= 400 && contents.isEmpty();
        }
    }

    /**
     * Returns an operation without parameters and responses.
     *
     * @param tag the section of the OpenAPI document, in one word
     */
    public static Operation of(String tag) {
        return new Operation(tag, "", List.of(), Map.of(), Optional.empty(), List.of());
    }

    /** Sets a description that is longer than the summary of the route. Default: empty. */
    public Operation details(String newDetails) {
        return new Operation(tag(), newDetails, parameters(), parts.get().path, body(), responses());
    }

    /** Adds an optional query parameter. */
    public Operation query(String name, JsonSchema schema, String description) {
        return with(new Parameter(ParameterLocation.QUERY, name, false, schema, description));
    }

    /** Adds a required query parameter. */
    public Operation requiredQuery(String name, JsonSchema schema, String description) {
        return with(new Parameter(ParameterLocation.QUERY, name, true, schema, description));
    }

    /** Adds an optional header field. */
    public Operation header(String name, JsonSchema schema, String description) {
        return with(new Parameter(ParameterLocation.HEADER, name, false, schema, description));
    }

    private Operation with(Parameter parameter) {
        List<Parameter> more = new ArrayList<>(parameters());
        more.add(parameter);
        return new Operation(tag(), details(), more, parts.get().path, body(), responses());
    }

    /** Sets the schema of a path parameter. Default: a string. */
    public Operation path(String name, JsonSchema schema) {
        Map<String, JsonSchema> more = new LinkedHashMap<>(parts.get().path);
        more.put(name, schema);
        return new Operation(tag(), details(), parameters(), more, body(), responses());
    }

    /** Sets the schema of the required JSON body. Default: no body. */
    public Operation requestBody(JsonSchema json) {
        return new Operation(tag(), details(), parameters(), parts.get().path, Optional.of(json), responses());
    }

    /** Adds a response, or another media type to the response with that status. */
    public Operation responses(int status, String description, String mediaType, JsonSchema schema) {
        return with(new ResponseSpec(status, description, Map.of(mediaType, schema)));
    }

    /** Adds a response without a body. */
    public Operation responses(int status, String description) {
        return with(new ResponseSpec(status, description, Map.of()));
    }

    /**
     * Adds an error response, whose body is a {@link Problem}.
     *
     * @throws IllegalArgumentException if the status is not 400 to 599
     */
    public Operation error(int status, String description) {
        return with(new ResponseSpec(Problem.of(status, description).status(), description, Map.of()));
    }

    private Operation with(ResponseSpec added) {
        List<ResponseSpec> more = new ArrayList<>();
        ResponseSpec merged = added;
        for (ResponseSpec known : responses()) {
            if (known.status() == added.status()) {
                Map<String, JsonSchema> contents = new LinkedHashMap<>(known.contents());
                contents.putAll(added.contents());
                merged = new ResponseSpec(known.status(), known.description(), contents);
            } else {
                more.add(known);
            }
        }
        more.add(merged);
        return new Operation(tag(), details(), parameters(), parts.get().path, body(), more);
    }

    /** Returns the section of the OpenAPI document. */
    public String tag() {
        return parts.get().tag;
    }

    /** Returns the long description; empty if there is none. */
    public String details() {
        return parts.get().details;
    }

    /** Returns the parameters, without those of the path. */
    public List<Parameter> parameters() {
        return parts.get().parameters;
    }

    /** Returns the schema of a path parameter. */
    public JsonSchema pathParameter(String name) {
        return parts.get().path.getOrDefault(name, JsonSchema.string());
    }

    /** Returns the schema of the required JSON body. */
    public Optional<JsonSchema> body() {
        return parts.get().body;
    }

    /** Returns the responses; none for a route without a description. */
    public List<ResponseSpec> responses() {
        return parts.get().responses;
    }
}
