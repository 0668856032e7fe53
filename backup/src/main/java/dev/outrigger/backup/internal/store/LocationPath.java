package dev.outrigger.backup.internal.store;

/** Checks and compares the paths of locations: segments between slashes. */
final class LocationPath {

    static final int MAX_CHARS = 1_024;

    /** Includes the percent sign, because a server could decode it. */
    private static final String FORBIDDEN = "%?#\\";

    private static final int MAX_SEGMENT = 255;

    private LocationPath() {}

    /** Returns the path without one trailing slash. */
    static String withoutTrailingSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /**
     * Checks the prefix of a bucket, which has no escapes.
     *
     * @throws LocationFormatException if not; the message does not contain the path
     */
    static void check(String path) {
        if (!path.chars().allMatch(c -> c > ' ' && c < 0x7f && FORBIDDEN.indexOf(c) < 0)) {
            throw new LocationFormatException("its path has a character other than visible ASCII without " + FORBIDDEN);
        }
        checkSegments(path);
    }

    /** Checks that a decoded path has one or more valid segments with slashes between them. Each character is one byte. */
    static void checkSegments(String path) {
        for (String segment : path.split("/", -1)) {
            checkSegment(segment);
        }
    }

    private static void checkSegment(String segment) {
        if (segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
            throw new LocationFormatException("its path has an empty segment, '.' or '..'");
        }
        if (segment.length() > MAX_SEGMENT) {
            throw new LocationFormatException("its path has a segment longer than " + MAX_SEGMENT + " bytes");
        }
    }

    /** Returns whether a path is equal to another or under it: {@code a/b} is under {@code a}, and {@code ab} is not. */
    static boolean isAtOrUnder(String path, String root) {
        return root.isEmpty() || path.equals(root) || path.startsWith(root + "/");
    }
}
