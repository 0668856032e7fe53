package dev.outrigger.backup.internal.store;

/**
 * The name of an object at a location: a file name or the last part of a key, but never a path.
 *
 * @param value 1 to 233 bytes of visible ASCII without {@code /} and {@code \}, not beginning with a dot
 */
public record ObjectName(String value) implements Comparable<ObjectName> {

    /** File names have at most 255 bytes, and a temporary name is longer than the object's name. */
    private static final int MAX_BYTES = 233;

    /** @throws IllegalArgumentException if the name is malformed */
    public ObjectName {
        if (!isValid(value)) {
            throw new IllegalArgumentException("object: '" + value + "' (expected: 1 to " + MAX_BYTES
                    + " visible ASCII characters, no separator, no leading dot)");
        }
    }

    /** Returns whether a text is the name of an object. A directory may contain other files. */
    public static boolean isValid(String text) {
        if (text.isEmpty() || text.startsWith(".") || text.length() > MAX_BYTES) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= ' ' || c >= 0x7f || c == '/' || c == '\\') {
                return false;
            }
        }
        return true;
    }

    @Override
    public int compareTo(ObjectName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
