package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.internal.file.Digests;
import java.security.MessageDigest;

/**
 * A SHA-256 hash.
 *
 * @param hex 64 lower-case hexadecimal digits
 */
public record Sha256(String hex) {

    private static final int DIGITS = 64;

    /** @throws IllegalArgumentException if the text is malformed */
    public Sha256 {
        if (hex.length() != DIGITS || !isHex(hex)) {
            throw new IllegalArgumentException("sha256: '" + hex + "' (expected: 64 hexadecimal digits, lower case)");
        }
    }

    private static boolean isHex(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < '0' || c > '9') && (c < 'a' || c > 'f')) {
                return false;
            }
        }
        return true;
    }

    public static Sha256 of(byte[] content) {
        MessageDigest digest = Digests.sha256();
        digest.update(content);
        return new Sha256(Digests.hex(digest));
    }

    @Override
    public String toString() {
        return hex;
    }
}
