package dev.outrigger.backup.internal.format.encryption;

import java.util.Locale;

/**
 * Finds typing errors in age keys, following BIP 173. The decoder of jagged cannot take its place: it overflows above 256 bytes, and a post-quantum
 * recipient has 1,216. A builder also checks keys before it looks for that library.
 */
final class Bech32TypoCheck {

    private static final String ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final int[] GENERATOR = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};

    /** The characters of an X25519 key after its prefix. */
    private static final int KEY_LENGTH = 58;

    private Bech32TypoCheck() {}

    /** Tells whether a key of any type, in lower case, has the right checksum. */
    static boolean isValid(String key) {
        int separator = key.lastIndexOf('1');
        int sum = 1;
        for (int i = 0; i < separator; i++) {
            sum = add(sum, key.charAt(i) >> 5);
        }
        sum = add(sum, 0);
        for (int i = 0; i < separator; i++) {
            sum = add(sum, key.charAt(i) & 31);
        }
        for (int i = separator + 1; i < key.length(); i++) {
            int value = ALPHABET.indexOf(key.charAt(i));
            if (value < 0) {
                return false;
            }
            sum = add(sum, value);
        }
        return sum == 1;
    }

    private static int add(int sum, int value) {
        int next = ((sum & 0x1ffffff) << 5) ^ value;
        for (int bit = 0; bit < GENERATOR.length; bit++) {
            next ^= ((sum >> (25 + bit)) & 1) * GENERATOR[bit];
        }
        return next;
    }

    /** Says what is wrong with an X25519 key that is not valid, without showing any of it. */
    static String describeError(String typed, String prefix) {
        String key = typed.toLowerCase(Locale.ROOT);
        int length = prefix.length() + KEY_LENGTH;
        if (key.length() != length) {
            return "it has " + key.length() + " characters in place of " + length;
        }
        for (int i = prefix.length(); i < length; i++) {
            if (ALPHABET.indexOf(key.charAt(i)) < 0) {
                return "character " + (i + 1) + " cannot occur in a key, which has no 1 and no letter B, I or O after "
                        + prefix;
            }
        }
        return "its checksum is wrong";
    }
}
