package dev.outrigger.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/**
 * Decodes percent-encoded path segments and query components (RFC 3986, section 2.1). Throws a {@link ProblemException} with
 * status 400 if a percent sign is not followed by two hexadecimal digits, or the result is not UTF-8 or contains NUL.
 */
public final class PercentDecoding {

    private PercentDecoding() {}

    static String pathSegment(String raw) {
        return raw.indexOf('%') < 0 ? raw : decode(raw.replace("+", "%2B"));
    }

    public static String queryComponent(String raw) {
        return raw.indexOf('%') < 0 && raw.indexOf('+') < 0 ? raw : decode(raw);
    }

    private static String decode(String raw) {
        // URLDecoder would accept a number with a sign, and replace what is not UTF-8.
        if (raw.contains("%00") || raw.contains("%+") || raw.contains("%-")) {
            throw malformed();
        }
        try {
            byte[] bytes = URLDecoder.decode(raw, ISO_8859_1).getBytes(ISO_8859_1);
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw malformed();
        }
    }

    private static ProblemException malformed() {
        return Problem.badRequest("The path or query has malformed percent-encoding. Encode it as UTF-8, and write %"
                        + " itself as %25.")
                .asException();
    }
}
