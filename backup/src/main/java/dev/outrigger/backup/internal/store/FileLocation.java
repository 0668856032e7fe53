package dev.outrigger.backup.internal.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A directory of this machine, or of a mounted file system. Its path is a sequence of bytes, as it is for the file system, so the locale of the
 * process does not change its meaning. Unicode is not normalised: on Linux, NFC and NFD name two directories.
 *
 * @param encodedPath an absolute path without a trailing slash, in which {@code %XX} is one byte. It is kept in canonical form: visible ASCII
 *     stands for itself, except {@code %?#}, and everything else is encoded. So a path that needs no encoding is stored as every release has
 *     stored it
 */
public record FileLocation(String encodedPath) implements Location {

    static final String SCHEME = "file:";

    private static final String PREFIX = SCHEME + "//";
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private static final Pattern THIS_HOST = Pattern.compile("^//(localhost)?(?=/|$)", Pattern.CASE_INSENSITIVE);
    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
    private static final Pattern LONE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern ENCODED = Pattern.compile("[^!-~]|[%?#]");
    private static final Pattern NOT_IN_URI = Pattern.compile("[^\\w/%.-]");

    /** Such as a parameter after a second question mark in a request, or a password. */
    private static final Pattern QUERY = Pattern.compile("\\?.*=");

    /** Applies to the decoded path. */
    private static final Pattern FORBIDDEN = Pattern.compile("[\\p{Cntrl}\\\\]");

    /**
     * @throws LocationFormatException if the path is relative, the root of the file system, ambiguous, or has a malformed segment
     */
    public FileLocation {
        if (!encodedPath.startsWith("/")) {
            throw new LocationFormatException("not an absolute path");
        }
        String bytes = decode(encodedPath);
        if (FORBIDDEN.matcher(bytes).find()) {
            throw new LocationFormatException("its path has a control character or a backslash");
        }
        LocationPath.checkSegments(bytes.substring(1));
        encodedPath = encode(bytes, ENCODED);
        if (PREFIX.length() + encodedPath.length() > LocationPath.MAX_CHARS) {
            throw new LocationFormatException(
                    "longer than " + LocationPath.MAX_CHARS + " characters when it is percent-encoded");
        }
        try {
            directoryOf(encodedPath);
        } catch (InvalidPathException e) {
            throw new LocationFormatException("its path has a character that this operating system does not allow");
        }
    }

    /** Parses the text after the scheme. */
    static FileLocation parse(String text) {
        Matcher host = THIS_HOST.matcher(text);
        if (text.startsWith("//") && !host.find()) {
            throw new LocationFormatException("two slashes begin the name of a host; write three, or one");
        }
        return new FileLocation(LocationPath.withoutTrailingSlash(host.replaceFirst("")));
    }

    /** Parses a path without a scheme, in which nothing is encoded. */
    static FileLocation parsePlain(String path) {
        return new FileLocation(LocationPath.withoutTrailingSlash(path).replace("%", "%25"));
    }

    /** Returns the bytes of a path, each as one character. */
    private static String decode(String path) {
        if (path.indexOf('\uFFFD') >= 0 || !UTF_8.newEncoder().canEncode(path)) {
            throw new LocationFormatException("a character of its path was lost on the way; percent-encode the path,"
                    + " or start the process with LC_ALL=C.UTF-8");
        }
        if (QUERY.matcher(path).find()) {
            throw new LocationFormatException("it has a query; in a file: URL, write %3F for a '?' of the path");
        }
        if (path.contains("%2F") || path.contains("%2f")) {
            throw new LocationFormatException("its path has an encoded slash; write '/'");
        }
        Matcher escapes = ESCAPE.matcher(new String(path.getBytes(UTF_8), ISO_8859_1));
        if (escapes.find() && LONE_PERCENT.matcher(path).find()) {
            throw new LocationFormatException(
                    "its path is only partly percent-encoded; write %25 for each '%' of a name, or leave out 'file:'");
        }
        return escapes.replaceAll(
                escape -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(escape.group(1)))));
    }

    private static String encode(String bytes, Pattern which) {
        return which.matcher(bytes)
                .replaceAll(each -> "%" + HEX.toHexDigits((byte) each.group().charAt(0)));
    }

    /** Returns the directory. Its links are not resolved, so it may lead anywhere. */
    public Path directory() {
        return directoryOf(encodedPath);
    }

    /** Only a URI gives the JDK bytes, whatever the locale, and only there may a slash precede a drive of Windows. */
    private static Path directoryOf(String encodedPath) {
        if (File.separatorChar == '/' && encodedPath.indexOf('%') < 0) {
            return Path.of(encodedPath); // Visible ASCII needs none, and each request to the store asks for this path.
        }
        return Path.of(URI.create(PREFIX + encode(encodedPath, NOT_IN_URI)));
    }

    @Override
    public boolean contains(Location other) {
        return other instanceof FileLocation file && LocationPath.isAtOrUnder(file.encodedPath, encodedPath);
    }

    /** Returns {@code file:///absolute/path}. */
    @Override
    public String toString() {
        return PREFIX + encodedPath;
    }
}
