package dev.outrigger.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.outrigger.internal.text.TypedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses a document that is one JSON object, such as the body of a request.
 *
 * <p>Rejects documents that two parsers could read differently: the encoding must be UTF-8, no field may occur twice, nothing may
 * follow the object, and numbers must be valid JSON and in range. Size and depth are limited.
 *
 * <p>The result for a document of more than 1 MiB refers to the given bytes, to save memory. Do not change them while you use it.
 */
public final class JsonReader {

    /** The default limit of the document size. */
    public static final int MAX_BYTES = 64 * 1024;

    /** A tree needs five times the memory of its text. Above this size, the inner objects therefore stay text. */
    private static final int LARGE_BYTES = 1024 * 1024;

    private static final byte[] BYTE_ORDER_MARK = String.valueOf(TypedText.MARK).getBytes(UTF_8);

    private static final int MAX_DEPTH = 32;
    private static final int MAX_NUMBER_LENGTH = 64;

    // Buffers are not reused: a reused buffer would keep secrets in memory. Field names come from clients, so they are
    // neither interned nor kept in a table that all parsers share. All of this exists since jackson-core 2.13.
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.USE_THREAD_LOCAL_FOR_BUFFER_RECYCLING)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private final JsonParser parser;
    private final byte[] utf8;
    private final boolean large;
    private final Map<String, FieldReader> fieldReaders;
    private int depth;

    /** Whether the current value is only validated. */
    private boolean discarding;

    // The same position in the document. The parser counts characters.
    private long charOffset;
    private int byteOffset;

    private JsonReader(JsonParser parser, byte[] utf8, int from, boolean large, Map<String, FieldReader> special) {
        this.parser = parser;
        this.utf8 = utf8;
        this.byteOffset = from;
        this.large = large;
        this.fieldReaders = special;
    }

    /** A valid object in a large document. It is parsed again when it is needed. */
    record Deferred(byte[] utf8, int from, int to) {

        JsonObject parse() {
            return JsonReader.parse(utf8, from, to, Map.of());
        }
    }

    /** Reads a field of the outermost object in a special way. */
    @FunctionalInterface
    private interface FieldReader {
        @Nullable
        Object read(JsonReader reader) throws IOException;
    }

    /**
     * Parses a document such as the body of a request, which may begin with a byte order mark (RFC 8259, section 8.1).
     *
     * @param utf8 the whole document
     * @throws JsonFormatException if it is malformed, not an object, or above a limit: {@link #MAX_BYTES}, 32 levels, 64 digits
     */
    public static JsonObject object(byte[] utf8) {
        requireSize(utf8, MAX_BYTES);
        int mark = BYTE_ORDER_MARK.length;
        boolean marked = utf8.length >= mark && Arrays.equals(utf8, 0, mark, BYTE_ORDER_MARK, 0, mark);
        return parse(utf8, marked ? mark : 0, utf8.length, Map.of());
    }

    /**
     * Parses a document with a given size limit. A byte order mark is an error, so that a valid document can be embedded in another one.
     *
     * @param utf8 the whole document
     * @param maxBytes the limit of the document size
     * @throws JsonFormatException if it is malformed, not an object, or above a limit: {@code maxBytes}, 32 levels, 64 digits
     */
    public static JsonObject object(byte[] utf8, int maxBytes) {
        return object(utf8, maxBytes, Map.of());
    }

    /**
     * Parses a document, but keeps the values of some fields as JSON text. These values are validated and not changed.
     *
     * @param utf8 the whole document
     * @param maxBytes the limit of the document size
     * @param rawFields the names of these fields in the outermost object; the result contains their values as strings
     * @throws JsonFormatException see {@link #object(byte[], int)}
     */
    public static JsonObject object(byte[] utf8, int maxBytes, Set<String> rawFields) {
        Map<String, FieldReader> special = new HashMap<>();
        rawFields.forEach(name -> special.put(name, JsonReader::readRawValue));
        return object(utf8, maxBytes, special);
    }

    /**
     * Parses a document with a long array of objects. Each element is passed on as soon as it has been parsed. The array in the
     * result does not contain these elements.
     *
     * @param utf8 the whole document
     * @param maxBytes the limit of the document size
     * @param array the name of the array field in the outermost object
     * @param element receives the elements in order; the rest of the document may still be malformed
     * @throws JsonFormatException see {@link #object(byte[], int)}
     */
    public static JsonObject object(byte[] utf8, int maxBytes, String array, Consumer<JsonObject> element) {
        return object(utf8, maxBytes, Map.of(array, reader -> reader.streamArray(element)));
    }

    private static JsonObject object(byte[] utf8, int maxBytes, Map<String, FieldReader> special) {
        requireSize(utf8, maxBytes);
        return parse(utf8, 0, utf8.length, special);
    }

    private static void requireSize(byte[] utf8, int maxBytes) {
        if (utf8.length > maxBytes) {
            throw new JsonFormatException("JSON: " + utf8.length + " bytes, more than the limit of " + maxBytes);
        }
    }

    private static JsonObject parse(byte[] utf8, int from, int to, Map<String, FieldReader> special) {
        boolean large = to - from > LARGE_BYTES;
        try (JsonParser parser = parser(utf8, from, to - from, large)) {
            return new JsonReader(parser, utf8, from, large, special).readDocument();
        } catch (JsonProcessingException e) {
            // The message of Jackson quotes the document, which may be secret.
            throw error("malformed", e.getLocation());
        } catch (CharacterCodingException e) {
            throw new JsonFormatException("JSON: characters that are not UTF-8");
        } catch (IOException e) {
            throw new UncheckedIOException(e); // Cannot happen: the parser reads from memory.
        }
    }

    /** Does not let Jackson decode, since it would guess the encoding. */
    private static JsonParser parser(byte[] utf8, int from, int length, boolean large) throws IOException {
        if (large) {
            return FACTORY.createParser(
                    new InputStreamReader(new ByteArrayInputStream(utf8, from, length), UTF_8.newDecoder()));
        }
        CharBuffer text = UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8, from, length));
        return FACTORY.createParser(text.array(), 0, text.limit());
    }

    private JsonObject readDocument() throws IOException {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw new JsonFormatException("JSON: " + JsonObject.kind(scalarOrArray()) + " in place of an object");
        }
        JsonObject object = readObject(fieldReaders);
        try {
            if (parser.nextToken() == null) {
                return object;
            }
        } catch (JsonProcessingException e) {
            // What follows need not be JSON.
        }
        throw error("something follows the object");
    }

    /** Returns the value that the document has instead of an object, for the message. */
    private @Nullable Object scalarOrArray() throws IOException {
        if (parser.currentToken() == null) {
            throw new JsonFormatException("JSON: empty");
        }
        return parser.currentToken() == JsonToken.START_ARRAY ? List.of() : readValue();
    }

    private JsonObject readObject(Map<String, FieldReader> specialHere) throws IOException {
        enter();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = wellFormed(parser.currentName());
            if (fields.containsKey(name)) {
                throw error("a field is there twice");
            }
            parser.nextToken();
            Object value =
                    specialHere.getOrDefault(name, JsonReader::readMember).read(this);
            fields.put(name, discarding ? null : value);
        }
        depth--;
        return new JsonObject(Collections.unmodifiableMap(fields));
    }

    /** Returns the text of the current value. Also parses the value, so that malformed JSON is rejected. */
    private String readRawValue() throws IOException {
        int from = byteOffset(parser.currentTokenLocation());
        discarding = true;
        readValue();
        discarding = false;
        return new String(utf8, from, byteOffset(parser.currentLocation()) - from, UTF_8);
    }

    /** Returns the index of a location in the bytes. It must not lie before that of the previous call. */
    private int byteOffset(JsonLocation location) {
        while (charOffset < location.getCharOffset()) {
            // The first byte of a character begins with as many ones as the character has bytes, or with none.
            int length = Math.max(1, Integer.numberOfLeadingZeros(~(utf8[byteOffset] << 24)));
            byteOffset += length;
            charOffset += length == 4 ? 2 : 1;
        }
        return byteOffset;
    }

    /** Returns the current value. If it is an array, passes its objects on and returns the other elements. */
    private @Nullable Object streamArray(Consumer<JsonObject> consumer) throws IOException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            return readValue();
        }
        enter();
        List<@Nullable Object> others = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            Object element = readValue();
            if (element instanceof JsonObject object) {
                consumer.accept(object);
            } else {
                others.add(element);
            }
        }
        depth--;
        return Collections.unmodifiableList(others);
    }

    private List<@Nullable Object> readArray() throws IOException {
        enter();
        List<@Nullable Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            Object element = readMember();
            if (!discarding) {
                elements.add(element);
            }
        }
        depth--;
        return Collections.unmodifiableList(elements);
    }

    /** Reads the value of a field or an element. A large object is not deferred, since the objects in it are. */
    private @Nullable Object readMember() throws IOException {
        if (!large || parser.currentToken() != JsonToken.START_OBJECT) {
            return readValue();
        }
        int from = byteOffset(parser.currentTokenLocation());
        JsonObject object = readObject(Map.of());
        int to = byteOffset(parser.currentLocation());
        return to - from > LARGE_BYTES ? object : new Deferred(utf8, from, to);
    }

    private void enter() {
        if (++depth > MAX_DEPTH) {
            throw error("more than " + MAX_DEPTH + " levels");
        }
    }

    private @Nullable Object readValue() throws IOException {
        JsonToken token = parser.currentToken();
        return switch (token) {
            case START_OBJECT -> readObject(Map.of());
            case START_ARRAY -> readArray();
            case VALUE_STRING -> wellFormed(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> readNumber();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            case FIELD_NAME, END_OBJECT, END_ARRAY, VALUE_EMBEDDED_OBJECT, NOT_AVAILABLE ->
                throw new IllegalStateException("a parser of text never begins a value with " + token);
        };
    }

    private Object readNumber() throws IOException {
        if (parser.getTextLength() > MAX_NUMBER_LENGTH) {
            throw error("a number is too long"); // Before it is parsed, which takes long for a long number.
        }
        JsonParser.NumberType type = parser.getNumberType();
        if (type == JsonParser.NumberType.INT || type == JsonParser.NumberType.LONG) {
            return parser.getLongValue();
        }
        double number = parser.getDoubleValue();
        if (!Double.isFinite(number)) {
            throw error("a number is out of range");
        }
        return number;
    }

    /** Rejects half a surrogate pair. It can only come from an escape sequence, and cannot be encoded in UTF-8. */
    private String wellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (!Character.isSupplementaryCodePoint(text.codePointAt(i))) {
                    throw error("half of a surrogate pair");
                }
                i++;
            }
        }
        return text;
    }

    private JsonFormatException error(String what) {
        return error(what, parser.currentLocation());
    }

    private static JsonFormatException error(String what, @Nullable JsonLocation at) {
        String place = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
        return new JsonFormatException("JSON: " + what + place);
    }
}
