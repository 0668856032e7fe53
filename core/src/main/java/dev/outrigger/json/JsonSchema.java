package dev.outrigger.json;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A JSON schema. Supports the part of JSON Schema (draft 2020-12) that the sidecar needs. Immutable: each method returns another
 * schema.
 *
 * <pre>
 *   JsonSchema.object()
 *         .field("address", JsonSchema.string())
 *         .field("version", JsonSchema.string().nullable(), "Null if the member does not answer.")
 *         .named("Member")
 * </pre>
 *
 * <p>The OpenAPI document defines a named schema once, and refers to it wherever it is used.
 */
public final class JsonSchema {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");

    private final Optional<String> name;
    private final Map<String, Object> keywords;

    private JsonSchema(Optional<String> name, Map<String, Object> keywords) {
        this.name = name;
        this.keywords = Collections.unmodifiableMap(keywords);
    }

    /** Returns the schema of any value. */
    public static JsonSchema any() {
        return new JsonSchema(Optional.empty(), Map.of());
    }

    /** Returns the schema of a string. */
    public static JsonSchema string() {
        return ofType("string");
    }

    /** Returns the schema of a string that matches a JavaScript regular expression as a whole. */
    public static JsonSchema pattern(String pattern) {
        return string().with("pattern", "^" + pattern + "$");
    }

    /** Returns the schema of one of these strings. */
    public static JsonSchema enumOf(String... values) {
        return string().with("enum", List.of(values));
    }

    /** Returns the schema of the name of one of these constants, in lower case. */
    public static JsonSchema enumOf(Enum<?>[] values) {
        String[] names = new String[values.length];
        for (int i = 0; i < names.length; i++) {
            names[i] = values[i].name().toLowerCase(Locale.ROOT);
        }
        return enumOf(names);
    }

    /** Returns the schema of the label of one of these values, such as the constants of an enum. */
    public static <T> JsonSchema enumOf(T[] values, Function<? super T, String> label) {
        return string().with("enum", Stream.of(values).map(label).toList());
    }

    /** Returns the schema of a time in the format of RFC 3339. */
    public static JsonSchema time() {
        return string().with("format", "date-time");
    }

    /** Returns the schema of a boolean. */
    public static JsonSchema bool() {
        return ofType("boolean");
    }

    /** Returns the schema of a number, with or without a fraction. */
    public static JsonSchema number() {
        return ofType("number");
    }

    /** Returns the schema of a 64-bit integer. */
    public static JsonSchema integer() {
        return ofType("integer").with("format", "int64");
    }

    /** Returns the schema of an integer from {@code min} to {@code max}, both included. */
    public static JsonSchema integer(long min, long max) {
        return ofType("integer").with("minimum", min).with("maximum", max);
    }

    /** Returns the schema of an array. */
    public static JsonSchema listOf(JsonSchema elements) {
        return ofType("array").with("items", elements);
    }

    /** Returns the schema of an object with any field names and one schema for all values. */
    public static JsonSchema mapOf(JsonSchema values) {
        return ofType("object").with("additionalProperties", values);
    }

    /** Returns the schema of an object without fields. Objects may have more fields than their schema. */
    public static JsonSchema object() {
        return ofType("object");
    }

    /** Returns the schema of a value that matches at least one of two schemas. */
    public static JsonSchema anyOf(JsonSchema one, JsonSchema other) {
        return new JsonSchema(Optional.empty(), Map.of("anyOf", List.of(one, other)));
    }

    /** Returns the schema of binary content, such as a file. */
    public static JsonSchema bytes() {
        return string().with("format", "binary");
    }

    private static JsonSchema ofType(String type) {
        return new JsonSchema(Optional.empty(), Map.of("type", type));
    }

    /** Adds a required field to an object. A response always has such a field, even if its value is null. */
    public JsonSchema field(String field, JsonSchema schema) {
        List<Object> required = new ArrayList<>(list("required"));
        required.add(field);
        return optional(field, schema).with("required", List.copyOf(required));
    }

    /**
     * Adds a required field with a description to an object. The description belongs to the field, so a named schema
     * stays as it is.
     *
     * @param description what the field means, in whole sentences; OpenAPI tools render it as CommonMark
     */
    public JsonSchema field(String field, JsonSchema schema, String description) {
        return field(field, schema.described(description));
    }

    /** Adds an optional field to an object. */
    public JsonSchema optional(String field, JsonSchema schema) {
        Map<String, Object> properties = new LinkedHashMap<>(map("properties"));
        properties.put(field, schema);
        return with("properties", Collections.unmodifiableMap(properties));
    }

    /** Adds an optional field to an object, with a description as in {@link #field(String, JsonSchema, String)}. */
    public JsonSchema optional(String field, JsonSchema schema, String description) {
        return optional(field, schema.described(description));
    }

    /** Limits the number of characters of a string. */
    public JsonSchema length(int min, int max) {
        return with("minLength", (long) min).with("maxLength", (long) max);
    }

    /** Also allows {@code null}. */
    public JsonSchema nullable() {
        if (name.isEmpty() && keywords.get("type") instanceof String type && !keywords.containsKey("enum")) {
            return with("type", List.of(type, "null"));
        }
        return new JsonSchema(Optional.empty(), Map.of("anyOf", List.of(this, ofType("null"))));
    }

    /**
     * Sets the name of the schema. If the library has a schema with the same name, {@code /openapi.yaml} puts
     * {@code Outrigger} before the name of the library's schema.
     *
     * @throws IllegalArgumentException if the name is empty, or has other characters than letters, digits, {@code .}, {@code _} and {@code -}
     */
    public JsonSchema named(String newName) {
        if (!NAME.matcher(newName).matches()) {
            throw new IllegalArgumentException("schema name: '" + newName + "' (expected: " + NAME + ")");
        }
        return new JsonSchema(Optional.of(newName), keywords);
    }

    private JsonSchema described(String description) {
        Map<String, Object> described = new LinkedHashMap<>();
        described.put("description", requireNonNull(description, "description"));
        if (name.isPresent()) {
            described.put("$ref", this);
        } else {
            described.putAll(keywords);
        }
        return new JsonSchema(Optional.empty(), described);
    }

    private JsonSchema with(String keyword, Object value) {
        Map<String, Object> extended = new LinkedHashMap<>(keywords);
        extended.put(keyword, value);
        return new JsonSchema(name, extended);
    }

    private List<?> list(String keyword) {
        return keywords.get(keyword) instanceof List<?> list ? list : List.of();
    }

    private Map<String, Object> map(String keyword) {
        Map<String, Object> copy = new LinkedHashMap<>();
        if (keywords.get(keyword) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> copy.put(String.valueOf(key), value));
        }
        return copy;
    }

    /** Returns the name for references; empty for a schema that is written out where it is used. */
    public Optional<String> name() {
        return name;
    }

    /**
     * Returns the keywords of JSON Schema, in order. The values are strings, numbers, schemas, and lists and maps of these.
     * If a described field has a named schema, that schema is the value of the field's {@code $ref}.
     */
    public Map<String, Object> keywords() {
        return keywords;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JsonSchema that && that.name.equals(name) && that.keywords.equals(keywords);
    }

    @Override
    public int hashCode() {
        return keywords.hashCode();
    }

    /** Returns the name, or the keywords if there is no name. */
    @Override
    public String toString() {
        return name.orElseGet(keywords::toString);
    }
}
