package dev.outrigger.http.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.file.WatchedResource;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Request;
import dev.outrigger.internal.file.AccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates callers by a bearer token (RFC 6750). A request must have exactly one {@code Authorization} header.
 *
 * <p>For clients that cannot send a bearer token, a token may also be the password of Basic authentication (RFC 7617),
 * with any user name. The caller may then only read, whatever the permission of the token, because browsers remember
 * such passwords and send them unasked.
 *
 * <p>Several tokens can be valid at the same time, so that a token can be replaced without interruption. The hash of a token is
 * compared with all valid tokens in constant time. Immutable and safe for use by any thread.
 *
 * <p>A file or an environment variable contains lines of this form:
 *
 * <pre>{@code
 * # name   permission token
 * prometheus read     qX2f0Z…
 * operator   write    7hSb1A…
 * }</pre>
 *
 * or a single token. A single token may write, and is named after the file or variable. A space and {@code #} after the
 * three words begin a comment. A file is in UTF-8. The sidecar reads files again
 * every 5 s, and a change counts once two reads in a row agree. A token that has left its file then stops working, also if the
 * file is empty or missing. The good lines of a file count, and the check {@code outrigger-access-files} reports the others. If a
 * file exists but cannot be read, its tokens stay valid.
 *
 * <p>A name in these lines has 1 to 64 letters, digits or {@code . _ : @ / -}. A file has at most 1 MiB.
 */
public final class BearerAuth implements Authenticator {

    private static final String BEARER = "bearer ";
    private static final String BASIC = "basic ";

    private final List<Supplier<List<BearerToken>>> sources;
    private final List<WatchedResource> watched;

    private BearerAuth(List<Supplier<List<BearerToken>>> sources, List<WatchedResource> watched) {
        this.sources = List.copyOf(sources);
        this.watched = List.copyOf(watched);
    }

    /**
     * Returns an authenticator that accepts one token.
     *
     * @param name the name of the caller in logs
     * @throws IllegalArgumentException if the token is blank, or has a character that RFC 6750 does not allow
     */
    public static BearerAuth of(String name, String token, Permission permission) {
        return fixed(List.of(BearerToken.of(name, token, permission)));
    }

    /**
     * Returns an authenticator that accepts the tokens in a file, and reads them again when the file changes.
     *
     * @throws UnusableFileException if the file is missing or unreadable, or has no good line
     */
    public static BearerAuth fromFile(Path file) {
        return fromFile(file, System::nanoTime);
    }

    static BearerAuth fromFile(Path file, LongSupplier nanoTime) {
        String defaultName = String.valueOf(requireNonNull(file, "file").getFileName());
        AccessFile.Format<List<BearerToken>> format = new AccessFile.Format<>(
                "tokens",
                "tokens",
                List.of(),
                (bytes, skipped) -> BearerToken.parse(defaultName, new String(bytes, UTF_8), skipped));
        AccessFile<List<BearerToken>> content = AccessFile.read(format, file, nanoTime);
        return new BearerAuth(List.of(content::current), List.of(content));
    }

    /**
     * Returns an authenticator that accepts the tokens in an environment variable. The variable is read once, now.
     *
     * @throws UnusableFileException if the variable is not set, blank or malformed
     */
    public static BearerAuth fromEnvironment(String variable) {
        return fromEnvironment(variable, System::getenv);
    }

    static BearerAuth fromEnvironment(String variable, UnaryOperator<@Nullable String> environment) {
        String text = environment.apply(requireNonNull(variable, "variable"));
        if (text == null) {
            throw new UnusableFileException("The environment variable " + variable
                    + " is not set. Set it to the token that clients must send.");
        }
        try {
            // A bad line is an error here, since only a restart can mend a variable.
            return fixed(BearerToken.parse(variable, text, fault -> {
                throw new UnusableFileException(fault);
            }));
        } catch (UnusableFileException e) {
            throw new UnusableFileException(
                    "Cannot use the tokens in the environment variable " + variable + ". " + e.getMessage());
        }
    }

    private static BearerAuth fixed(List<BearerToken> tokens) {
        return new BearerAuth(List.of(() -> tokens), List.of());
    }

    /**
     * Returns an authenticator that also accepts another token.
     *
     * @throws IllegalArgumentException if the token is not valid, see {@link #of}
     */
    public BearerAuth and(String name, String token, Permission permission) {
        return and(of(name, token, permission));
    }

    /** Returns an authenticator that also accepts the tokens of another one. */
    public BearerAuth and(BearerAuth other) {
        return new BearerAuth(joined(sources, other.sources), joined(watched, other.watched));
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    @Override
    public Optional<Principal> authenticate(Request head) {
        List<String> credentials = head.headers("Authorization");
        if (credentials.size() != 1) {
            return Optional.empty();
        }
        Optional<String> token = after(BEARER, credentials.get(0));
        if (token.isPresent()) {
            return ownerOf(token.get());
        }
        return after(BASIC, credentials.get(0))
                .flatMap(BearerAuth::passwordOf)
                .flatMap(this::ownerOf)
                .map(owner -> new Principal(owner.name(), Permission.READ));
    }

    private Optional<Principal> ownerOf(String secret) {
        byte[] presented = BearerToken.digestOf(secret);
        Optional<Principal> caller = Optional.empty();
        for (Supplier<List<BearerToken>> source : sources) {
            for (BearerToken token : source.get()) { // No early exit, so that the time is constant.
                if (token.matches(presented)) {
                    caller = Principal.mostPrivileged(caller, token.principal());
                }
            }
        }
        return caller;
    }

    /** Returns what follows the scheme and one or more spaces (RFC 9110, section 11.4). Empty for another scheme. */
    private static Optional<String> after(String scheme, String credentials) {
        if (!credentials.regionMatches(true, 0, scheme, 0, scheme.length())) {
            return Optional.empty();
        }
        int start = scheme.length();
        while (start < credentials.length() && credentials.charAt(start) == ' ') {
            start++;
        }
        return Optional.of(credentials.substring(start));
    }

    /** Returns the password of Basic credentials. Splits at the last colon: a token has none, but its name, the obvious user name, may. */
    private static Optional<String> passwordOf(String base64) {
        try {
            String userAndPassword = new String(Base64.getDecoder().decode(base64), ISO_8859_1);
            int colon = userAndPassword.lastIndexOf(':');
            return colon < 0 ? Optional.empty() : Optional.of(userAndPassword.substring(colon + 1));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    @Override
    public List<WatchedResource> watched() {
        return watched;
    }
}
