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

    public static Schema any() {
        return new Schema(JsonSchema.any());
    }

    public static Schema text() {
        return new Schema(JsonSchema.string());
    }

    public static Schema matching(String pattern) {
        return new Schema(JsonSchema.pattern(pattern));
    }

    public static Schema oneOf(String... words) {
        return new Schema(JsonSchema.enumOf(words));
    }

    public static Schema time() {
        return new Schema(JsonSchema.time());
    }

    public static Schema truth() {
        return new Schema(JsonSchema.bool());
    }

    public static Schema number() {
        return new Schema(JsonSchema.number());
    }

    public static Schema whole() {
        return new Schema(JsonSchema.integer());
    }

    public static Schema whole(long min, long max) {
        return new Schema(JsonSchema.integer(min, max));
    }

    public static Schema listOf(Schema elements) {
        return new Schema(JsonSchema.listOf(elements.schema));
    }

    public static Schema mapOf(Schema values) {
        return new Schema(JsonSchema.mapOf(values.schema));
    }

    public static Schema object() {
        return new Schema(JsonSchema.object());
    }

    public static Schema either(Schema one, Schema other) {
        return new Schema(JsonSchema.anyOf(one.schema, other.schema));
    }

    public static Schema bytes() {
        return new Schema(JsonSchema.bytes());
    }

    public Schema field(String field, Schema shape) {
        return new Schema(schema.field(field, shape.schema));
    }

    public Schema optional(String field, Schema shape) {
        return new Schema(schema.optional(field, shape.schema));
    }

    public Schema length(int min, int max) {
        return new Schema(schema.length(min, max));
    }

    public Schema orNull() {
        return new Schema(schema.nullable());
    }

    public Schema named(String name) {
        return new Schema(schema.named(name));
    }

    public JsonSchema toJsonSchema() {
        return schema;
    }
}
