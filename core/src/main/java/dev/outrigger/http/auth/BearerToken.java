package dev.outrigger.http.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Principal;
import dev.outrigger.internal.file.Digests;
import dev.outrigger.internal.text.TypedText;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A valid token. Only its digest is stored, so that no log, heap dump or {@code toString} contains the token.
 *
 * @param principal the caller that the token identifies
 * @param digest the SHA-256 digest of the token
 */
record BearerToken(Principal principal, byte[] digest) {

    /** The syntax of a token (RFC 6750, section 2.1). */
    private static final Pattern ALLOWED = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    private static final Pattern BLANKS = Pattern.compile("[ \t]+");
    private static final Pattern COMMENT = Pattern.compile("[ \t]#");
    static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:@/-]{1,64}");

    static BearerToken of(String name, String token, Permission permission) {
        if (!ALLOWED.matcher(token).matches()) {
            throw new IllegalArgumentException(
                    "token '" + name + "': blank or malformed (expected: letters, digits and ._~+/- only)");
        }
        return new BearerToken(new Principal(name, permission), digestOf(token));
    }

    static byte[] digestOf(String token) {
        return Digests.sha256().digest(token.getBytes(UTF_8));
    }

    /** Compares the digests in constant time. */
    boolean matches(byte[] presented) {
        return MessageDigest.isEqual(digest, presented);
    }

    @Override
    public String toString() {
        return "BearerToken[" + principal + "]";
    }

    /**
     * Parses lines of {@code name permission token}, or a single token. Ignores empty lines and comments. No message contains any of
     * the text.
     *
     * @param defaultName the name of a single token, which has the permission to write
     * @param skipped takes the fault of each malformed line, if there are good ones too
     * @throws UnusableFileException if there is no token
     */
    static List<BearerToken> parse(String defaultName, String text, Consumer<String> skipped) {
        List<String> lines = TypedText.lines(text).stream().map(String::strip).toList();
        // Bad lines count too, so that a stray word beside them does not become a token that may write.
        long entries = lines.stream().filter(BearerToken::isEntry).count();
        List<BearerToken> tokens = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (isEntry(lines.get(i))) {
                    tokens.add(parseLine(i + 1, lines.get(i), entries == 1, defaultName));
                }
            } catch (UnusableFileException e) {
                faults.add(String.valueOf(e.getMessage()));
            }
        }
        if (tokens.isEmpty()) {
            throw new UnusableFileException(
                    faults.isEmpty()
                            ? "There is no token. Write one token alone, or lines of the form 'NAME read|write TOKEN'."
                            : faults.get(0));
        }
        faults.forEach(skipped);
        return List.copyOf(tokens);
    }

    private static boolean isEntry(String line) {
        return !line.isEmpty() && !line.startsWith("#");
    }

    private static BearerToken parseLine(int line, String text, boolean single, String defaultName) {
        String[] entryAndComment = COMMENT.split(text, 2);
        TypedText.fault(entryAndComment[0]).ifPresent(fault -> {
            throw malformed(line, "has " + fault);
        });
        String[] words = BLANKS.split(entryAndComment[0]);
        if (words.length == 1 && single) {
            if (entryAndComment.length > 1) { // Otherwise "operator # no token yet" would let "operator" write.
                throw malformed(
                        line,
                        "has a comment after one word, which may be a name or a token. Move the comment to"
                                + " its own line.");
            }
            return newToken(line, defaultName, words[0], Permission.WRITE);
        }
        if (words.length != 3) {
            throw malformed(
                    line,
                    "does not have three words. Write 'NAME read|write TOKEN'. A token may stand alone"
                            + " only if it is the only one.");
        }
        if (!NAME.matcher(words[0]).matches()) {
            throw malformed(line, "has a malformed name. Use 1 to 64 letters, digits and ._:@/- for the first word.");
        }
        return switch (words[1].toLowerCase(Locale.ROOT)) {
            case "read" -> newToken(line, words[0], words[2], Permission.READ);
            case "write" -> newToken(line, words[0], words[2], Permission.WRITE);
            default ->
                throw malformed(
                        line, "has no permission as its second word. Write 'NAME read TOKEN' or 'NAME write TOKEN'.");
        };
    }

    private static BearerToken newToken(int line, String name, String token, Permission permission) {
        try {
            return of(name, token, permission);
        } catch (IllegalArgumentException e) {
            throw malformed(line, "has a malformed token. Use only letters, digits and ._~+/- in it, and no quotes.");
        }
    }

    private static UnusableFileException malformed(int line, String cause) {
        return new UnusableFileException("Line " + line + " " + cause);
    }
}
