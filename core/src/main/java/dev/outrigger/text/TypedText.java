package dev.outrigger.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.List;
import java.util.Optional;

/**
 * Decodes a file that a person wrote: UTF-8, or UTF-16 with a byte order mark. Decoding never fails, since a comment may have any bytes. The caller
 * asks for the {@linkplain #fault fault} of each part that has a meaning.
 */
public final class TypedText {

    /** The byte order mark. */
    public static final char MARK = '\ufeff';

    /** Stands for bytes that cannot be decoded. No valid text has half a surrogate pair, whereas it may have U+FFFD. */
    private static final String STRAY = "\udc80";

    private TypedText() {}

    /** Returns all characters, a mark too, in a buffer whose array the caller can erase. */
    public static CharBuffer decode(byte[] bytes) {
        int start = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        Charset charset = start == MARK ? UTF_16BE : start == Character.reverseBytes(MARK) ? UTF_16LE : UTF_8;
        try {
            return charset.newDecoder()
                    .onMalformedInput(CodingErrorAction.REPLACE)
                    .replaceWith(STRAY)
                    .decode(ByteBuffer.wrap(bytes));
        } catch (CharacterCodingException e) {
            throw new IllegalStateException("this decoder replaces what it cannot read", e);
        }
    }

    /** Returns the lines, which end with LF, CR LF or CR. Drops a mark at the start of each, since files get joined. */
    public static List<String> lines(CharSequence text) {
        return text.toString()
                .lines()
                .map(line -> line.replaceFirst("^" + MARK + "+", ""))
                .toList();
    }

    /** Tells whether all bytes of this part could be decoded. */
    public static boolean isDecoded(CharSequence part) {
        return part.codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE);
    }

    /** Returns cause and remedy if this part was saved in another encoding. They follow "The line has", and contain nothing of the text. */
    public static Optional<String> fault(CharSequence part) {
        String remedy = ". Save the file as UTF-8, or as UTF-16 with a byte order mark.";
        if (part.chars().anyMatch(c -> c == 0)) {
            return Optional.of("zero bytes, as in UTF-16 without a byte order mark" + remedy);
        }
        return isDecoded(part) ? Optional.empty() : Optional.of("bytes of another encoding" + remedy);
    }
}
