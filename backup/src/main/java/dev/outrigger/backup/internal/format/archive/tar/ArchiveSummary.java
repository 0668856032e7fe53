package dev.outrigger.backup.internal.format.archive.tar;

import dev.outrigger.internal.text.Bounds;
import java.util.regex.Pattern;

/**
 * The lengths and the hash of an archive. The writer computes them, and the reader compares them.
 *
 * @param bytes the length of the archive as it is stored
 * @param sha256 of these bytes, as 64 lower-case hexadecimal digits
 * @param rawBytes the length of the tar, with headers, padding and end, as {@code zstd -dc | wc -c} prints it. It limits what a reader
 *     extracts, and is never less than the space that the files need on the disk
 * @param entries the number of files, without the archive's own entries
 */
public record ArchiveSummary(long bytes, String sha256, long rawBytes, long entries) {

    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");

    /** @throws IllegalArgumentException if a number is negative, or the hash is malformed */
    public ArchiveSummary {
        Bounds.requireAtLeast(0, "bytes", bytes);
        Bounds.requireAtLeast(0, "raw bytes", rawBytes);
        Bounds.requireAtLeast(0, "entries", entries);
        if (!SHA_256.matcher(sha256).matches()) {
            throw new IllegalArgumentException("sha256: '" + sha256 + "' (expected: 64 of 0-9 and a-f)");
        }
    }
}
