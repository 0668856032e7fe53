package dev.outrigger.http.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/**
 * Decodes percent-encoded path segments and query components (RFC 3986, section 2.1). Throws a {@link ProblemException} with
 * status 400 if a percent sign is not followed by two hexadecimal digits, or the result is not UTF-8 or contains NUL.
 */
public final class PercentDecoding {

    private PercentDecoding() {}

    static String pathSegment(String raw) {
        return raw.indexOf('%') < 0 ? raw : decode(raw, false);
    }

    public static String queryComponent(String raw) {
        return raw.indexOf('%') < 0 && raw.indexOf('+') < 0 ? raw : decode(raw, true);
    }

    private static String decode(String raw, boolean plusIsSpace) {
        byte[] bytes = new byte[raw.length()];
        int length = 0;
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c == '%') {
                bytes[length++] = octet(raw, i);
                i += 2;
            } else {
                bytes[length++] = (byte) (c == '+' && plusIsSpace ? ' ' : c);
            }
        }
        return utf8(bytes, length);
    }

    private static byte octet(String raw, int percent) {
        int high = percent + 2 < raw.length() ? Character.digit(raw.charAt(percent + 1), 16) : -1;
        int low = high < 0 ? -1 : Character.digit(raw.charAt(percent + 2), 16);
        int octet = high << 4 | low;
        if (low < 0 || octet == 0) {
            throw malformed();
        }
        return (byte) octet;
    }

    private static String utf8(byte[] bytes, int length) {
        try {
            // This decoder reports malformed input; the String constructor would replace it.
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, length)).toString();
        } catch (CharacterCodingException e) {
            throw malformed();
        }
    }

    private static ProblemException malformed() {
        return Problem.badRequest("The path or query has malformed percent-encoding. Encode it as UTF-8, and write %"
                        + " itself as %25.")
                .asException();
    }
}
