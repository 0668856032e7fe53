package dev.outrigger.internal.probe;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.http.Response;
import dev.outrigger.json.JsonWriter;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A health document without its list of shards. Immutable; the fields before the list are encoded once.
 *
 * @param fields the JSON object without shards and warnings, including its closing brace
 * @param warnings the warnings, except for one about a missing list
 */
record PartialHealthJson(byte[] fields, List<String> warnings) {

    private static final byte[] SHARDS = ",\"shards\":".getBytes(US_ASCII);
    private static final byte[] EMPTY_SHARDS = "[]".getBytes(US_ASCII);
    private static final byte[] NULL_SHARDS = "null".getBytes(US_ASCII);

    /** Returns the document with an empty list of shards. */
    byte[] withEmptyShards() {
        return assemble(EMPTY_SHARDS);
    }

    /** Returns the document without the field {@code shards}, for a reader who did not want it. */
    byte[] withoutShards() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(fields.length + 64);
        bytes.write(fields, 0, fields.length - 1);
        bytes.writeBytes(tail(warnings));
        return bytes.toByteArray();
    }

    /** Returns the document with {@code null} instead of the list, and a warning that says why. */
    byte[] withNullShards(String warning) {
        List<String> allWarnings = new ArrayList<>(warnings);
        allWarnings.add(warning);
        return new PartialHealthJson(fields, allWarnings).assemble(NULL_SHARDS);
    }

    /** Returns the bytes before the list. */
    byte[] head() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(fields.length + SHARDS.length);
        bytes.write(fields, 0, fields.length - 1);
        bytes.writeBytes(SHARDS);
        return bytes.toByteArray();
    }

    /** Returns the bytes after the list. */
    byte[] tail() {
        return tail(warnings);
    }

    private byte[] assemble(byte[] shards) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(fields.length + 64);
        bytes.writeBytes(head());
        bytes.writeBytes(shards);
        bytes.writeBytes(tail());
        return bytes.toByteArray();
    }

    /** Returns the end of the document, with a line feed as {@link Response#json} adds it. */
    private static byte[] tail(List<String> warnings) {
        byte[] object = JsonWriter.object(json -> json.strings("warnings", warnings));
        object[0] = ',';
        byte[] line = Arrays.copyOf(object, object.length + 1);
        line[object.length] = '\n';
        return line;
    }
}
