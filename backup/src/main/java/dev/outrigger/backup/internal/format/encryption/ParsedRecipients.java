package dev.outrigger.backup.internal.format.encryption;

import dev.outrigger.backup.internal.format.encryption.KeyFileText.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The result of parsing the recipients that a person has typed.
 *
 * @param notes warnings that name the lines whose keys are skipped
 */
public record ParsedRecipients(Recipients usable, List<String> notes) {

    public static final ParsedRecipients NONE = new ParsedRecipients(Recipients.NONE, List.of());

    private static final String PREFIX = "age1";
    private static final String REMEDY =
            "Give the public key exactly as 'age-keygen -y' prints it: 62 characters that begin with age1.";
    private static final Pattern SSH = Pattern.compile("(sk-)?(ssh|ecdsa)-\\S+ ");

    /**
     * Parses the arguments of a host. Leaves the checksums of X25519 keys to {@code open()}, as the builder promises.
     *
     * @param texts each is a key, or the text of a file
     * @throws IllegalArgumentException if a key is malformed, or a text has no X25519 key
     */
    public static ParsedRecipients parse(String... texts) {
        return parse(
                (texts.length == 0 ? Stream.of("") : Stream.of(texts))
                        .map(text -> new KeyFileText("a recipient", text))
                        .toList(),
                Recipients.KEY.asMatchPredicate());
    }

    /**
     * Parses files, and skips keys of other types.
     *
     * @throws IllegalArgumentException if a key is malformed, or a text has no X25519 key
     */
    public static ParsedRecipients parse(List<KeyFileText> texts) {
        return parse(texts, Recipients.KEY.asMatchPredicate().and(Bech32TypoCheck::isValid));
    }

    private static ParsedRecipients parse(List<KeyFileText> texts, Predicate<String> isUsable) {
        List<String> keys = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (KeyFileText text : texts) {
            List<Line> skipped = new ArrayList<>();
            List<String> own = keysOf(text, isUsable, skipped);
            // An empty variable must not silently drop a recipient. With no recipient, backups would be unencrypted.
            if (own.isEmpty()) {
                throw skipped.isEmpty()
                        ? text.refusal("it has no key", REMEDY)
                        : text.refusal(skipped.get(0), describe(skipped.get(0).text()), REMEDY);
            }
            keys.addAll(own);
            long count = keys.stream().distinct().count();
            if (count > Recipients.MAX_KEYS) {
                throw text.refusal("that makes " + count + " keys", "Give at most " + Recipients.MAX_KEYS + ".");
            }
            text.noteOn(skipped).ifPresent(notes::add);
        }
        return new ParsedRecipients(new Recipients(keys), List.copyOf(notes));
    }

    private static List<String> keysOf(KeyFileText text, Predicate<String> isUsable, List<Line> skipped) {
        List<String> keys = new ArrayList<>();
        for (Line line : text.lines()) {
            String content = line.text().toLowerCase(Locale.ROOT).replaceFirst("^public key: *", "");
            for (String key : content.startsWith(PREFIX) ? List.of(content.split("[ ,]+")) : List.of(content)) {
                if (isUsable.test(key)) {
                    keys.add(key);
                } else if (SSH.matcher(key).lookingAt() || isOtherAgeKey(key)) {
                    skipped.add(new Line(line.number(), key));
                } else {
                    throw text.refusal(line, describe(key), REMEDY);
                }
            }
        }
        return keys;
    }

    /** Tells whether this is an age key of another type. Only the checksum distinguishes it from an X25519 key with "l" mistyped as "1". */
    private static boolean isOtherAgeKey(String key) {
        return key.startsWith(PREFIX) && key.lastIndexOf('1') >= PREFIX.length() && Bech32TypoCheck.isValid(key);
    }

    private static String describe(String key) {
        if (SSH.matcher(key).lookingAt()) {
            return "an SSH key";
        }
        if (key.contains("secret") || key.contains("private")) {
            return "a private key";
        }
        if (isOtherAgeKey(key)) {
            return "a key of a plugin or of another type than X25519";
        }
        return key.startsWith(PREFIX)
                ? "a key with a typing error (" + Bech32TypoCheck.describeError(key, PREFIX) + ")"
                : "a text of " + key.length() + (key.length() == 1 ? " character" : " characters") + " that is no key";
    }
}
