package dev.outrigger.backup.internal.encryption;

import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The private keys with which files are decrypted. Immutable. Neither {@link #toString} nor an exception shows a key. */
public final class Identities {

    public static final Identities NONE = new Identities(Map.of());

    private static final Pattern KEY = Pattern.compile("AGE-SECRET-KEY-1[02-9AC-HJ-NP-Z]{58}");

    private final Map<String, String> byRecipient;

    private Identities(Map<String, String> byRecipient) {
        this.byRecipient = Map.copyOf(byRecipient);
    }

    /**
     * Parses the text of a key file, or of several.
     *
     * @throws IllegalArgumentException if it has no key, or a line that is neither a key nor a comment
     */
    public static Identities parse(String text) {
        Map<String, String> byRecipient = new HashMap<>();
        for (String line : KeyLines.of(text)) {
            String key = line.toUpperCase(Locale.ROOT);
            if (!KEY.matcher(key).matches()) {
                throw malformed(describe(key));
            }
            byRecipient.put(Age.recipientOf(key).orElseThrow(() -> malformed("a key with a typing error")), key);
        }
        if (byRecipient.isEmpty()) {
            throw malformed("no key");
        }
        return new Identities(byRecipient);
    }

    private static String describe(String line) {
        if (line.startsWith("AGE-ENCRYPTION.ORG/") || line.contains("AGE ENCRYPTED FILE")) {
            return "a file that is itself encrypted, which 'age -d' opens";
        }
        if (line.startsWith("AGE1") || line.startsWith("PUBLIC KEY")) {
            return "a public key";
        }
        return line.contains("PRIVATE KEY") || line.startsWith("AGE-PLUGIN-") || line.startsWith("AGE-SECRET-KEY-PQ-")
                ? "a key of SSH, of a plugin or of another type than X25519"
                : "a line that is no key";
    }

    private static IllegalArgumentException malformed(String found) {
        return new IllegalArgumentException(
                "identity: " + found + " (expected: lines AGE-SECRET-KEY-1..., as 'age-keygen' writes them)");
    }

    /** Returns the public keys of these private ones, sorted. */
    public List<String> recipients() {
        return byRecipient.keySet().stream().sorted().toList();
    }

    /** Tells whether files of some recipients can be read. That is true for files that are not encrypted. */
    public boolean canRead(Recipients recipients) {
        return !recipients.encrypt() || keyOf(recipients).isPresent();
    }

    private Optional<String> keyOf(Recipients recipients) {
        return recipients.keys().stream()
                .flatMap(key -> Stream.ofNullable(byRecipient.get(key)))
                .findFirst();
    }

    /**
     * Returns the content of a file that these keys {@linkplain #canRead can read}. Nothing is read yet. A damaged file fails later, with an
     * {@link java.io.IOException} or a {@link RuntimeException}.
     *
     * @param stored is not closed with the result if it is encrypted
     */
    public InputStream decrypting(InputStream stored, Recipients recipients) {
        return recipients.encrypt() ? Age.decrypting(stored, keyOf(recipients).orElseThrow()) : stored;
    }

    @Override
    public String toString() {
        return "Identities" + recipients();
    }
}
