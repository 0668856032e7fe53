package dev.outrigger.backup.internal.format.archive.tar;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The path of a file within a shard. It cannot leave the shard's directory: relative, segments of 1 to 255 bytes separated by {@code /}, no
 * segment {@code .} or {@code ..}, no backslash, no control character, at most 4,096 bytes in all. Ordered by bytes.
 *
 * @param value as in the archive
 */
public record EntryName(String value) implements Comparable<EntryName> {

    static final int MAX_BYTES = 4096;
    static final int MAX_SEGMENT_BYTES = 255;
    private static final int MAX_CHARACTER_BYTES = 3; // of a char; a surrogate pair has four

    /** @throws IllegalArgumentException if the path is malformed */
    public EntryName {
        String fault = violatedRule(value);
        if (!fault.isEmpty()) {
            throw new IllegalArgumentException("the path " + quoted(value) + " " + fault);
        }
    }

    /** Returns what is wrong with a name; empty if the name is valid. */
    private static String violatedRule(String value) {
        if (!isAscii(value) && !UTF_8.newEncoder().canEncode(value)) {
            return "has malformed characters";
        }
        if (bytes(value) > MAX_BYTES) {
            return "is longer than " + MAX_BYTES + " bytes";
        }
        if (value.startsWith("/")) {
            return "is absolute";
        }
        if (value.chars().anyMatch(c -> c == '\\' || Character.isISOControl(c))) {
            return "has a backslash or a control character";
        }
        for (int begin = 0; begin <= value.length(); ) {
            int slash = value.indexOf('/', begin);
            int end = slash < 0 ? value.length() : slash;
            int length = end - begin;
            if (length == 0 || (length <= 2 && value.startsWith("..".substring(0, length), begin))) {
                return "has a part that is empty, '.' or '..'";
            }
            if (length > MAX_SEGMENT_BYTES / MAX_CHARACTER_BYTES
                    && bytes(value.substring(begin, end)) > MAX_SEGMENT_BYTES) {
                return "has a part longer than " + MAX_SEGMENT_BYTES + " bytes";
            }
            begin = end + 1;
        }
        return "";
    }

    private static int bytes(String text) {
        return isAscii(text) ? text.length() : text.getBytes(UTF_8).length;
    }

    static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c <= 0x7f);
    }

    /** Compares code points. This is the order of the bytes in UTF-8. */
    @Override
    public int compareTo(EntryName other) {
        return compare(value, other.value);
    }

    /** Compares two names, which need not be valid. */
    public static int compare(String one, String other) {
        int length = Math.min(one.length(), other.length());
        for (int i = 0; i < length; i++) {
            if (one.charAt(i) != other.charAt(i)) {
                return Integer.compare(one.codePointAt(i), other.codePointAt(i));
            }
        }
        return Integer.compare(one.length(), other.length());
    }

    @Override
    public String toString() {
        return quoted(value);
    }
}
