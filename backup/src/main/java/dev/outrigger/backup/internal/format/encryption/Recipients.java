package dev.outrigger.backup.internal.format.encryption;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The public keys to which files are encrypted. The identity of any one of them decrypts a file.
 *
 * @param keys {@code age1…}, sorted; none if files are not encrypted
 */
public record Recipients(List<String> keys) {

    public static final Recipients NONE = new Recipients(List.of());

    /** Each recipient adds 98 bytes and a key exchange to every file. */
    static final int MAX_KEYS = 16;

    private static final String EXPECTED = "the 62 characters age1... that 'age-keygen -y' prints";
    static final Pattern KEY = Pattern.compile("age1[02-9ac-hj-np-z]{58}");
    private static final String FIELD = "recipients";

    /** @throws IllegalArgumentException if there are too many, or one is malformed; the message does not repeat it, since it may be a secret */
    public Recipients {
        keys = keys.stream().distinct().sorted().toList();
        if (keys.size() > MAX_KEYS) {
            throw new IllegalArgumentException("recipients: " + keys.size() + " (expected: <= " + MAX_KEYS + ")");
        }
        for (String key : keys) {
            if (!KEY.matcher(key).matches()) {
                throw new IllegalArgumentException("recipient: malformed (expected: " + EXPECTED + ")");
            }
        }
    }

    /** Reads what {@link #write} has written. */
    public static Recipients read(JsonObject json) {
        return json.optionalStrings(FIELD).map(Recipients::new).orElse(NONE);
    }

    /** Writes the field {@code recipients}, unless there are none. */
    public void write(JsonWriter json) {
        if (encrypt()) {
            json.strings(FIELD, keys);
        }
    }

    /** Tells whether files are encrypted. */
    public boolean encrypt() {
        return !keys.isEmpty();
    }

    /** Returns a stream that encrypts to these recipients, of which there must be some. Closing it completes the file, and leaves the given stream open. */
    public OutputStream encrypting(OutputStream out) throws IOException {
        return AgeStreams.encrypting(out, keys);
    }

    /** Encrypts a document, or returns it unchanged if there are no recipients. */
    public byte[] encrypted(byte[] document) throws IOException {
        if (!encrypt()) {
            return document;
        }
        ByteArrayOutputStream stored = new ByteArrayOutputStream(document.length + 4096);
        try (OutputStream out = encrypting(stored)) {
            out.write(document);
        }
        return stored.toByteArray();
    }

    @Override
    public String toString() {
        return encrypt() ? String.join(", ", keys) : "none";
    }
}
