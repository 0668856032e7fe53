package dev.outrigger.internal.text;

import java.util.List;
import java.util.Optional;

/**
 * The lines of a file that a person wrote, after {@code new String(bytes, UTF_8)}. A comment may have any bytes, so the caller asks for the
 * {@linkplain #fault fault} of each part that has a meaning.
 */
public final class TypedText {

    /** The byte order mark. */
    public static final char MARK = '\ufeff';

    /** Cause and remedy of a wrong encoding. They follow "The line has". */
    public static final String OTHER_ENCODING =
            "bytes of another encoding, such as UTF-16 or Latin-1. Save the file as UTF-8.";

    private TypedText() {}

    /** Returns the lines, which end with LF, CR LF or CR. Drops a mark at the start of each, since files get joined. */
    public static List<String> lines(String text) {
        return text.lines().map(line -> line.replaceFirst("^" + MARK + "+", "")).toList();
    }

    /** Returns {@link #OTHER_ENCODING} if this part has bytes that are not UTF-8, or the zero bytes of UTF-16. */
    public static Optional<String> fault(String part) {
        return part.contains("\ufffd") || part.contains("\0") ? Optional.of(OTHER_ENCODING) : Optional.empty();
    }
}
