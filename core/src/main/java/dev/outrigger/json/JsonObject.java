package dev.outrigger.json;

import static java.util.Objects.requireNonNull;

import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object that was read from a document. Fields are read by name and type.
 *
 * <p>A field that is {@code null} is treated as missing. If a required field is missing or a field has the wrong type, a {@link
 * JsonFormatException} names the field and the expected type, but not the value. Immutable.
 */
public final class JsonObject {

    /** Above this limit, {@code double} cannot represent all integers. */
    private static final double MAX_EXACT_INTEGER = 1L << 53;

    private final Map<String, @Nullable Object> fields;

    JsonObject(Map<String, @Nullable Object> fields) {
        this.fields = fields;
    }

    /** Returns the names of all fields, in the order of the document. */
    public Set<String> names() {
        return fields.keySet();
    }

    /** Returns whether the field exists and is not {@code null}. */
    public boolean has(String name) {
        return fields.get(name) != null;
    }

    /**
     * Returns a string field.
     *
     * @throws JsonFormatException if the field is missing or not a string
     */
    public String string(String name) {
        return required(name, "a text", optionalString(name));
    }

    /**
     * Returns a string field; empty if it is missing.
     *
     * @throws JsonFormatException if the field is not a string
     */
    public Optional<String> optionalString(String name) {
        return typed(name, String.class, "a text");
    }

    /**
     * Returns an integer field; empty if it is missing. {@code 10.0} and {@code 1e1} are integers too.
     *
     * @throws JsonFormatException if the field is not an integer, or is out of range
     */
    public OptionalLong optionalLong(String name) {
        Object value = fields.get(name);
        if (value == null) {
            return OptionalLong.empty();
        }
        if (value instanceof Double number && Math.rint(number) == number && Math.abs(number) < MAX_EXACT_INTEGER) {
            return OptionalLong.of(number.longValue());
        }
        if (value instanceof Long number) {
            return OptionalLong.of(number);
        }
        throw mismatch(name, value, "a whole number");
    }

    /**
     * Returns an integer field.
     *
     * @throws JsonFormatException if the field is missing, not an integer, or out of range
     */
    public long longValue(String name) {
        return optionalLong(name)
                .orElseThrow(() -> new JsonFormatException(name + ": missing (expected: a whole number)"));
    }

    /**
     * Returns a boolean field; empty if it is missing.
     *
     * @throws JsonFormatException if the field is not a boolean
     */
    public Optional<Boolean> optionalBoolean(String name) {
        return typed(name, Boolean.class, "true or false");
    }

    /**
     * Returns an object field; empty if it is missing.
     *
     * @throws JsonFormatException if the field is not an object
     */
    public Optional<JsonObject> optionalObject(String name) {
        return typed(name, JsonObject.class, "an object");
    }

    /**
     * Returns an object field.
     *
     * @throws JsonFormatException if the field is missing or not an object
     */
    public JsonObject object(String name) {
        return required(name, "an object", optionalObject(name));
    }

    /**
     * Returns the elements of an array of objects; none if the field is missing.
     *
     * @throws JsonFormatException if the field is not an array of objects
     */
    public List<JsonObject> objects(String name) {
        return optionalObjects(name).orElse(List.of());
    }

    /**
     * Returns the elements of an array of integers; none if the field is missing.
     *
     * @throws JsonFormatException if the field is not an array of integers
     */
    public List<Long> longValues(String name) {
        return elements(name, Long.class, "an array of whole numbers").orElse(List.of());
    }

    /**
     * Returns the elements of an array of strings; empty if the field is missing.
     *
     * @throws JsonFormatException if the field is not an array of strings
     */
    public Optional<List<String>> optionalStrings(String name) {
        return elements(name, String.class, "an array of texts");
    }

    /**
     * Returns the elements of an array of objects; empty if the field is missing.
     *
     * @throws JsonFormatException if the field is not an array of objects
     */
    public Optional<List<JsonObject>> optionalObjects(String name) {
        return elements(name, JsonObject.class, "an array of objects");
    }

    private <T> Optional<List<T>> elements(String name, Class<T> type, String expectation) {
        return typed(name, List.class, expectation).map(elements -> checked(name, elements, type, expectation));
    }

    private static <T> List<T> checked(String name, List<?> elements, Class<T> type, String expectation) {
        for (Object element : elements) {
            if (element instanceof JsonReader.Deferred ? type != JsonObject.class : !type.isInstance(element)) {
                throw new JsonFormatException(name + ": holds " + kind(element) + " (expected: " + expectation + ")");
            }
        }
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return type.cast(requireNonNull(parsed(elements.get(index))));
            }

            @Override
            public int size() {
                return elements.size();
            }
        };
    }

    private static <T> T required(String name, String expectation, Optional<T> value) {
        return value.orElseThrow(() -> new JsonFormatException(name + ": missing (expected: " + expectation + ")"));
    }

    private <T> Optional<T> typed(String name, Class<T> type, String expectation) {
        Object value = parsed(fields.get(name));
        if (value != null && !type.isInstance(value)) {
            throw mismatch(name, value, expectation);
        }
        return Optional.ofNullable(type.cast(value));
    }

    private static @Nullable Object parsed(@Nullable Object value) {
        return value instanceof JsonReader.Deferred deferred ? deferred.parse() : value;
    }

    private static JsonFormatException mismatch(String name, Object value, String expectation) {
        return new JsonFormatException(name + ": " + kind(value) + " (expected: " + expectation + ")");
    }

    /** Returns the type of a value, for messages to clients. */
    static String kind(@Nullable Object value) {
        if (value == null) {
            return "null";
        }
        if (value instanceof String) {
            return "a text";
        }
        if (value instanceof Boolean) {
            return "a truth value";
        }
        if (value instanceof List) {
            return "an array";
        }
        return value instanceof Number ? "a number" : "an object";
    }

    /** Returns only the number of fields, since their values may be secret. */
    @Override
    public String toString() {
        return "JsonObject[" + fields.size() + " fields]";
    }
}
