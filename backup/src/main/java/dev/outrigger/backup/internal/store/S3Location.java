package dev.outrigger.backup.internal.store;

import java.util.regex.Pattern;

/**
 * A prefix of a bucket, treated like a directory: the prefix {@code a} does not include the key {@code ab/c}.
 *
 * @param bucket may also follow the older naming rules of S3, which many stores still use
 * @param prefix without a leading or trailing slash; empty for the whole bucket
 */
public record S3Location(String bucket, String prefix) implements Location {

    static final String SCHEME = "s3://";

    private static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{2,254}");

    /** S3 keys have at most 1,024 bytes. A slash and an object's name follow the prefix. */
    static final int MAX_PREFIX = 768;

    /** @throws LocationFormatException if the bucket's name or a segment of the prefix is malformed */
    public S3Location {
        if (!BUCKET.matcher(bucket).matches() || bucket.contains("..")) {
            throw new LocationFormatException("its bucket is not 3 to 255 of A-Z, a-z, 0-9, '.', '_' and '-'");
        }
        if (prefix.length() > MAX_PREFIX) {
            throw new LocationFormatException("its prefix is longer than " + MAX_PREFIX + " bytes");
        }
        if (!prefix.isEmpty()) {
            LocationPath.check(prefix);
        }
    }

    /** Parses the text after the scheme. */
    static S3Location parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return new S3Location(text, "");
        }
        String prefix = text.substring(slash + 1);
        return new S3Location(
                text.substring(0, slash), prefix.equals("/") ? prefix : LocationPath.withoutTrailingSlash(prefix));
    }

    /** Returns the beginning of every key at the location: the prefix and a slash, or an empty text. */
    public String keyPrefix() {
        return prefix.isEmpty() ? "" : prefix + "/";
    }

    @Override
    public boolean contains(Location other) {
        return other instanceof S3Location s3
                && s3.bucket.equals(bucket)
                && LocationPath.isAtOrUnder(s3.prefix, prefix);
    }

    /** Returns {@code s3://bucket/prefix}. */
    @Override
    public String toString() {
        return SCHEME + bucket + (prefix.isEmpty() ? "" : "/" + prefix);
    }
}
