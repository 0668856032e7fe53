package dev.outrigger.backup.internal.store;

import java.io.File;
import java.util.Locale;
import java.util.Optional;

/**
 * The location of backups: a directory of this machine, or a prefix of a bucket. Immutable. Contains no credentials and no endpoint, so it
 * may be shown. {@link AllowedLocations} decides whether a location may be used.
 */
public sealed interface Location permits FileLocation, S3Location {

    /**
     * Parses a location as people write it: {@code /absolute/path}, a {@code file:} URL or {@code s3://bucket/prefix}. The case of the scheme,
     * a trailing slash and spaces around the text do not count. On Windows, a path may begin with a drive.
     *
     * @throws LocationFormatException if the text is malformed; the message does not contain the text, because a password may be in it
     */
    static Location parse(String text) {
        if (text.length() > LocationPath.MAX_CHARS) {
            throw new LocationFormatException("longer than " + LocationPath.MAX_CHARS + " characters");
        }
        String typed = text.strip();
        if (typed.startsWith("/")) {
            return FileLocation.parsePlain(typed);
        }
        if (File.separatorChar == '\\' && typed.matches("[A-Za-z]:[\\\\/].*")) {
            return FileLocation.parsePlain("/" + typed.replace('\\', '/'));
        }
        String lowerCase = typed.toLowerCase(Locale.ROOT);
        if (lowerCase.startsWith(FileLocation.SCHEME)) {
            return FileLocation.parse(typed.substring(FileLocation.SCHEME.length()));
        }
        if (lowerCase.startsWith(S3Location.SCHEME)) {
            return S3Location.parse(typed.substring(S3Location.SCHEME.length()));
        }
        throw new LocationFormatException(typed.contains(":") ? "its scheme is unknown" : "not an absolute path");
    }

    /** Parses a location that a store has listed; empty if it is malformed. */
    static Optional<Location> tryParse(String text) {
        try {
            return Optional.of(parse(text));
        } catch (LocationFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns a directory or prefix directly below this one.
     *
     * @throws StoreException if that would be too long
     */
    default Location child(String name) throws StoreException {
        return tryParse(this + "/" + name)
                .orElseThrow(() -> new StoreException(
                        StoreException.Kind.REFUSED,
                        "The location " + this + " is too long to have /" + name + " below it.",
                        "Use a shorter one."));
    }

    /** Returns whether another location is this one or under it. Compares segments, and does not resolve links. */
    boolean contains(Location other);

    /** Returns the canonical form: ASCII, the same for all spellings, and {@link #parse} returns an equal location for it. */
    @Override
    String toString();
}
