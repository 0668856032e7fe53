package dev.outrigger.internal.health;

import java.io.IOException;
import java.nio.file.FileStore;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The space of a volume at one moment.
 *
 * @param freeBytes what this process may use, so without the blocks that are reserved for root
 */
public record VolumeSpace(long freeBytes, long sizeBytes) {

    static final int MIN_FREE_PERCENT = 5;
    static final long MIN_FREE_BYTES = 5L * 1024 * 1024 * 1024;

    private static final int MEBIBYTE = 1 << 20;

    static VolumeSpace of(FileStore store) throws IOException {
        return new VolumeSpace(store.getUsableSpace(), store.getTotalSpace());
    }

    /** Tells whether the free space is below both default limits. Either alone would be wrong for very small or very large volumes. */
    public boolean isLow() {
        return freeBytes < MIN_FREE_BYTES && freeBytes * 100.0 < (double) sizeBytes * MIN_FREE_PERCENT;
    }

    public Map<String, Object> details(String path) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("path", path);
        details.put("free_bytes", freeBytes);
        details.put("size_bytes", sizeBytes);
        return details;
    }

    /** Returns a sentence such as {@code The volume of /data has only 3.0 MiB of 64.0 MiB free (4.6%).} */
    public String describe(String paths) {
        // Rounded down, so that a share just below a limit does not read as the limit.
        double percent = sizeBytes == 0 ? 0 : Math.floor(freeBytes * 1000.0 / sizeBytes) / 10;
        return String.format(
                Locale.ROOT,
                "The volume of %s has only %s of %s free (%.1f%%).",
                paths,
                readable(freeBytes),
                readable(sizeBytes),
                percent);
    }

    private static String readable(long bytes) {
        double mebibytes = (double) bytes / MEBIBYTE;
        return mebibytes < 1024
                ? String.format(Locale.ROOT, "%.1f MiB", mebibytes)
                : String.format(Locale.ROOT, "%.1f GiB", mebibytes / 1024);
    }
}
