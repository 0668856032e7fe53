package dev.outrigger.schema;

import dev.outrigger.json.JsonSchema;

/**
 * Describes a JSON value. Immutable.
 *
 * @deprecated use {@link JsonSchema}, to which each method forwards
 */
@Deprecated
public final class Schema {

    private final JsonSchema schema;

    private Schema(JsonSchema schema) {
        this.schema = schema;
    }

    /** Forwards to {@code JsonSchema.any}. */
    public static Schema any() {
        return new Schema(JsonSchema.any());
    }

    /** Forwards to {@code JsonSchema.string}. */
    public static Schema text() {
        return new Schema(JsonSchema.string());
    }

    /** Forwards to {@code JsonSchema.pattern}. */
    public static Schema matching(String pattern) {
        return new Schema(JsonSchema.pattern(pattern));
    }

    /** Forwards to {@code JsonSchema.enumOf}. */
    public static Schema oneOf(String... words) {
        return new Schema(JsonSchema.enumOf(words));
    }

    /** Forwards to {@code JsonSchema.time}. */
    public static Schema time() {
        return new Schema(JsonSchema.time());
    }

    /** Forwards to {@code JsonSchema.bool}. */
    public static Schema truth() {
        return new Schema(JsonSchema.bool());
    }

    /** Forwards to {@code JsonSchema.number}. */
    public static Schema number() {
        return new Schema(JsonSchema.number());
    }

    /** Forwards to {@code JsonSchema.integer}. */
    public static Schema whole() {
        return new Schema(JsonSchema.integer());
    }

    /** Forwards to {@code JsonSchema.integer}. */
    public static Schema whole(long min, long max) {
        return new Schema(JsonSchema.integer(min, max));
    }

    /** Forwards to {@code JsonSchema.listOf}. */
    public static Schema listOf(Schema elements) {
        return new Schema(JsonSchema.listOf(elements.schema));
    }

    /** Forwards to {@code JsonSchema.mapOf}. */
    public static Schema mapOf(Schema values) {
        return new Schema(JsonSchema.mapOf(values.schema));
    }

    /** Forwards to {@code JsonSchema.object}. */
    public static Schema object() {
        return new Schema(JsonSchema.object());
    }

    /** Forwards to {@code JsonSchema.anyOf}. */
    public static Schema either(Schema one, Schema other) {
        return new Schema(JsonSchema.anyOf(one.schema, other.schema));
    }

    /** Forwards to {@code JsonSchema.bytes}. */
    public static Schema bytes() {
        return new Schema(JsonSchema.bytes());
    }

    /** Forwards to {@code JsonSchema.field}. */
    public Schema field(String field, Schema shape) {
        return new Schema(schema.field(field, shape.schema));
    }

    /** Forwards to {@code JsonSchema.optional}. */
    public Schema optional(String field, Schema shape) {
        return new Schema(schema.optional(field, shape.schema));
    }

    /** Forwards to {@code JsonSchema.length}. */
    public Schema length(int min, int max) {
        return new Schema(schema.length(min, max));
    }

    /** Forwards to {@code JsonSchema.nullable}. */
    public Schema orNull() {
        return new Schema(schema.nullable());
    }

    /** Forwards to {@code JsonSchema.named}. */
    public Schema named(String name) {
        return new Schema(schema.named(name));
    }

    /** Returns this as an object of the type that replaces it. */
    public JsonSchema toJsonSchema() {
        return schema;
    }
}
