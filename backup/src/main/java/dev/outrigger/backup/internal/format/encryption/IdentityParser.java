package dev.outrigger.backup.internal.format.encryption;

import dev.outrigger.backup.internal.format.encryption.KeyFileText.Line;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses the private keys that a person has saved. */
final class IdentityParser {

    private static final String PREFIX = "AGE-SECRET-KEY-1";
    private static final String REMEDY =
            "Give the private key exactly as 'age-keygen' has written it, in a line that begins with " + PREFIX + ".";
    private static final Pattern KEY = Pattern.compile(PREFIX + "[02-9AC-HJ-NP-Z]{58}");
    private static final Pattern OTHER_TYPE = Pattern.compile("AGE-(PLUGIN-|SECRET-KEY-[A-Z0-9]+-1)");
    private static final Pattern PEM = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----");

    private IdentityParser() {}

    static Identities parse(List<KeyFileText> texts) {
        Map<String, String> byRecipient = new HashMap<>();
        List<String> notes = new ArrayList<>();
        for (KeyFileText text : texts) {
            text.noteOn(addKeys(text, byRecipient)).ifPresent(notes::add);
        }
        if (byRecipient.isEmpty() && !texts.isEmpty()) {
            KeyFileText first = texts.get(0);
            throw first.refusal(
                    first.lines().get(0), "a key of SSH, of a plugin or of another type than X25519", REMEDY);
        }
        return new Identities(byRecipient, notes, Optional.empty());
    }

    /** Adds the keys of a text to the map, and returns the lines that were skipped. */
    private static List<Line> addKeys(KeyFileText text, Map<String, String> byRecipient) {
        Iterator<Line> lines = text.lines().iterator();
        if (!lines.hasNext()) {
            throw text.refusal("it has no key, since it is empty or has only comments", REMEDY);
        }
        List<Line> skipped = new ArrayList<>();
        while (lines.hasNext()) {
            Line line = lines.next();
            String key = line.text().toUpperCase(Locale.ROOT);
            if (OTHER_TYPE.matcher(key).lookingAt() || (PEM.matcher(key).matches() && skipBlock(lines))) {
                skipped.add(line);
            } else {
                Optional<String> recipient =
                        KEY.matcher(key).matches() ? AgeStreams.recipientOf(key) : Optional.empty();
                byRecipient.put(recipient.orElseThrow(() -> text.refusal(line, describe(key), REMEDY)), key);
            }
        }
        return skipped;
    }

    /** Skips the rest of a PEM block. Returns false if its last line is missing. */
    private static boolean skipBlock(Iterator<Line> lines) {
        while (lines.hasNext()) {
            if (lines.next().text().startsWith("-----END ")) {
                return true;
            }
        }
        return false;
    }

    private static String describe(String line) {
        if (line.startsWith(PREFIX)) {
            return "a key with a typing error (" + Bech32TypoCheck.describeError(line, PREFIX) + ")";
        }
        if (line.startsWith("AGE-ENCRYPTION.ORG/") || line.contains("AGE ENCRYPTED FILE")) {
            return "the header of a file that is itself encrypted, which 'age -d' opens";
        }
        if (line.startsWith("AGE1") || line.startsWith("PUBLIC KEY") || line.startsWith("SSH-")) {
            return "a public key";
        }
        return PEM.matcher(line).matches() ? "a key of SSH or TLS without its last line" : "a text that is no key";
    }
}
