package dev.outrigger.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes one JSON document into memory, in UTF-8 and without white space.
 *
 * <p>NaN and infinite numbers are written as {@code null}, since JSON does not support them. Not thread-safe.
 */
public final class JsonWriter {

    /** Protects against values that contain themselves. */
    private static final int MAX_DEPTH = 32;

    /** The format of RFC 3339, always in UTC and with milliseconds. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    // Buffers are not reused: a reused buffer would keep secrets in memory.
    private static final JsonFactory FACTORY = factory();

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
    private final JsonGenerator json;

    private static JsonFactory factory() {
        JsonFactoryBuilder builder =
                new JsonFactoryBuilder().disable(JsonFactory.Feature.USE_THREAD_LOCAL_FOR_BUFFER_RECYCLING);
        for (StreamWriteFeature feature : StreamWriteFeature.values()) {
            if (feature.name().equals("USE_FAST_DOUBLE_WRITER")) { // Since jackson-core 2.14.
                builder.enable(feature);
            }
        }
        return builder.build();
    }

    private JsonWriter() throws IOException {
        this.json = FACTORY.createGenerator(bytes);
    }

    /** Writes a part of a document. */
    @FunctionalInterface
    public interface Part {
        /** Writes the part. */
        void writeTo(JsonWriter json);
    }

    /** An array, as a value. */
    private record Elements(Part writer) {}

    /** Returns a document that is one object with the fields that {@code fields} writes. */
    public static byte[] object(Part fields) {
        try {
            JsonWriter writer = new JsonWriter();
            writer.writeObject(fields);
            writer.json.close();
            return writer.bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    e); // Only a malformed document can fail, since the generator writes to memory.
        }
    }

    /** Writes an object field. */
    public JsonWriter object(String name, Part fields) {
        return anyField(name, fields);
    }

    /** Writes an object as an element of the current array. */
    public JsonWriter element(Part fields) {
        return anyElement(fields);
    }

    /** Writes a string as an element of the current array. */
    public JsonWriter element(String text) {
        return anyElement(text);
    }

    /** Writes an integer as an element of the current array. */
    public JsonWriter element(long number) {
        return anyElement(number);
    }

    /** Writes an array field with the elements that {@code elements} writes. */
    public JsonWriter array(String name, Part elements) {
        return anyField(name, new Elements(elements));
    }

    /** Writes a field with an array of strings. */
    public JsonWriter strings(String name, Iterable<String> texts) {
        return anyField(name, texts);
    }

    /** Writes a field with an array of integers. */
    public JsonWriter numbers(String name, Iterable<Integer> numbers) {
        return anyField(name, numbers);
    }

    /** Writes a field with an array of objects: one for each value, with the fields that {@code writer} writes. */
    public <T> JsonWriter objects(String name, Iterable<? extends T> values, BiConsumer<JsonWriter, ? super T> writer) {
        return array(name, part -> values.forEach(value -> part.element(fields -> writer.accept(fields, value))));
    }

    /** Writes an object field with the fields that {@code writer} writes, or {@code null} if there is no value. */
    public <T> JsonWriter optionalObject(
            String name, Optional<? extends T> value, BiConsumer<JsonWriter, ? super T> writer) {
        return value.isPresent() ? object(name, fields -> writer.accept(fields, value.get())) : nullField(name);
    }

    /** Writes a string field, or {@code null}. */
    public JsonWriter field(String name, @Nullable String text) {
        return anyField(name, text);
    }

    /** Writes an integer field. */
    public JsonWriter field(String name, long number) {
        return anyField(name, number);
    }

    /** Writes a number field, or {@code null} for NaN and infinite numbers. */
    public JsonWriter field(String name, double number) {
        return anyField(name, number);
    }

    /** Writes a boolean field. */
    public JsonWriter field(String name, boolean truth) {
        return anyField(name, truth);
    }

    /** Writes a time field, in UTC and with milliseconds, or {@code null}. */
    public JsonWriter field(String name, @Nullable Instant time) {
        return anyField(name, time == null ? null : TIME.format(time));
    }

    /** Writes a field with the value {@code null}. */
    public JsonWriter nullField(String name) {
        return anyField(name, null);
    }

    /**
     * Writes a field with any value. Strings, numbers, booleans, maps and iterables become the same type in JSON, a {@link Part} an
     * object, and other values the string of their {@code toString()}.
     */
    public JsonWriter anyField(String name, @Nullable Object value) {
        try {
            json.writeFieldName(name);
            writeAny(value, MAX_DEPTH);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private JsonWriter anyElement(Object value) {
        try {
            writeAny(value, MAX_DEPTH);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a field whose value is already encoded as JSON in UTF-8. */
    public JsonWriter encodedField(String name, byte[] encoded) {
        try {
            json.writeFieldName(name);
            json.writeRawValue(""); // The generator counts an empty value; the bytes are written directly.
            json.flush();
            bytes.writeBytes(encoded);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how many bytes of the document are written so far. The comma before a field is written with that field. */
    public int size() {
        return bytes.size() + json.getOutputBuffered();
    }

    private void writeAny(@Nullable Object value, int depth) throws IOException {
        if (value == null || depth == 0) {
            json.writeNull();
        } else if (value instanceof String text) {
            json.writeString(wellFormed(text));
        } else if (value instanceof Part fields) {
            writeObject(fields);
        } else if (value instanceof Elements elements) {
            json.writeStartArray();
            elements.writer().writeTo(this);
            json.writeEndArray();
        } else if (value instanceof Boolean truth) {
            json.writeBoolean(truth);
        } else if (value instanceof Float number && Float.isFinite(number)) {
            json.writeNumber(number.floatValue()); // As a double, 0.1f is 0.10000000149011612.
        } else if (value instanceof Double || value instanceof Float) {
            writeDouble(((Number) value).doubleValue());
        } else if (value instanceof Byte
                || value instanceof Short
                || value instanceof Integer
                || value instanceof Long
                || value instanceof AtomicInteger
                || value instanceof AtomicLong
                || value instanceof LongAdder) {
            json.writeNumber(((Number) value).longValue());
        } else if (value instanceof BigInteger number) {
            json.writeNumber(number);
        } else if (value instanceof BigDecimal number) {
            json.writeNumber(number);
        } else if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeFieldName(wellFormed(String.valueOf(entry.getKey())));
                writeAny(entry.getValue(), depth - 1);
            }
            json.writeEndObject();
        } else if (value instanceof Path path) { // As an Iterable, a path contains itself.
            json.writeString(wellFormed(path.toString()));
        } else if (value instanceof Iterable<?> elements) {
            json.writeStartArray();
            for (Object element : elements) {
                writeAny(element, depth - 1);
            }
            json.writeEndArray();
        } else {
            json.writeString(wellFormed(String.valueOf(value)));
        }
    }

    private void writeObject(Part fields) throws IOException {
        json.writeStartObject();
        fields.writeTo(this);
        json.writeEndObject();
    }

    private void writeDouble(double number) throws IOException {
        if (Double.isFinite(number)) {
            json.writeNumber(number);
        } else {
            json.writeNull();
        }
    }

    /** Replaces unpaired surrogates, which cannot be encoded in UTF-8. */
    private static String wellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return new String(text.getBytes(UTF_8), UTF_8);
            }
        }
        return text;
    }
}
