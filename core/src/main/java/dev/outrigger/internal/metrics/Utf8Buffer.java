package dev.outrigger.internal.metrics;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A growing byte array. Text and numbers are written to it without intermediate objects.
 *
 * <p>For one thread at a time.
 */
public final class Utf8Buffer {

    private byte[] bytes;
    private int size;

    /** Creates an empty buffer with an initial capacity in bytes. */
    public Utf8Buffer(int capacity) {
        this.bytes = new byte[capacity];
    }

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    /** Returns the content without a copy, valid until the next write. */
    public ByteBuffer view() {
        return ByteBuffer.wrap(bytes, 0, size).slice();
    }

    /** Returns a copy of the content. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    public void put(char ascii) {
        ensureCapacity(1);
        bytes[size++] = (byte) ascii;
    }

    public void put(byte[] encoded) {
        put(encoded, 0, encoded.length);
    }

    /** Writes a part of another buffer. */
    public void put(Utf8Buffer text, int from, int to) {
        put(text.bytes, from, to);
    }

    private void put(byte[] text, int from, int to) {
        int length = to - from;
        ensureCapacity(length);
        System.arraycopy(text, from, bytes, size, length);
        size += length;
    }

    /** Writes text that contains only ASCII characters. */
    public void ascii(String text) {
        int length = text.length();
        ensureCapacity(length);
        for (int i = 0; i < length; i++) {
            bytes[size + i] = (byte) text.charAt(i);
        }
        size += length;
    }

    public void number(long value) {
        ensureCapacity(NumberEncoder.MAX_LENGTH);
        size = NumberEncoder.put(bytes, size, value);
    }

    public void number(double value) {
        ensureCapacity(NumberEncoder.MAX_LENGTH);
        size = NumberEncoder.put(bytes, size, value);
    }

    /** Writes one label with a valid name, and a comma before it unless it is the first. */
    public void label(String name, String value, boolean first) {
        if (!first) {
            put(',');
        }
        ascii(name);
        put('=');
        quoted(value);
    }

    public void quoted(String text) {
        put('"');
        escaped(text, true);
        put('"');
    }

    /** Copies the characters before the first that must be escaped or is not ASCII, and returns their number. */
    private static int plainPrefix(String text, byte[] target, int at, boolean escapeQuotes) {
        int length = text.length();
        int i = 0;
        while (i < length) {
            char c = text.charAt(i);
            if (c >= 0x80 || c == '\\' || c == '\n' || (c == '"' && escapeQuotes)) {
                break;
            }
            target[at + i] = (byte) c;
            i++;
        }
        return i;
    }

    /** Writes text and escapes backslashes and line feeds, and on request quotes. */
    public void escaped(String text, boolean escapeQuotes) {
        ensureCapacity(text.length());
        int plain = plainPrefix(text, bytes, size, escapeQuotes);
        size += plain;
        if (plain < text.length()) {
            escapedRest(text, plain, escapeQuotes);
        }
    }

    private void escapedRest(String text, int from, boolean escapeQuotes) {
        // An escaped character needs two bytes, any other char at most three, a surrogate pair four.
        ensureCapacity((text.length() - from) * 3);
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\' || (c == '"' && escapeQuotes)) {
                bytes[size++] = '\\';
                bytes[size++] = (byte) c;
            } else if (c == '\n') {
                bytes[size++] = '\\';
                bytes[size++] = 'n';
            } else if (c < 0x80) {
                bytes[size++] = (byte) c;
            } else {
                i += nonAscii(text, i, c);
            }
        }
    }

    /** Writes the code point at {@code i}, and returns the number of chars after the first that it consists of. */
    private int nonAscii(String text, int i, char c) {
        if (!Character.isSurrogate(c)) {
            encode(c);
            return 0;
        }
        int codePoint = text.codePointAt(i);
        if (Character.isSupplementaryCodePoint(codePoint)) {
            encode(codePoint);
            return 1;
        }
        // An unpaired surrogate has no encoding in UTF-8: it would make the whole exposition invalid.
        encode('\uFFFD');
        return 0;
    }

    private void encode(int codePoint) {
        if (codePoint < 0x800) {
            bytes[size++] = (byte) (0xC0 | codePoint >> 6);
        } else if (codePoint < 0x10000) {
            bytes[size++] = (byte) (0xE0 | codePoint >> 12);
            bytes[size++] = (byte) (0x80 | (codePoint >> 6 & 0x3F));
        } else {
            bytes[size++] = (byte) (0xF0 | codePoint >> 18);
            bytes[size++] = (byte) (0x80 | (codePoint >> 12 & 0x3F));
            bytes[size++] = (byte) (0x80 | (codePoint >> 6 & 0x3F));
        }
        bytes[size++] = (byte) (0x80 | (codePoint & 0x3F));
    }

    private void ensureCapacity(int extra) {
        if (extra > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, Math.addExact(size, extra)));
        }
    }

    @Override
    public String toString() {
        return new String(bytes, 0, size, StandardCharsets.UTF_8);
    }
}
