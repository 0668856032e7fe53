package dev.outrigger.testing;

import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.OS;

/** What differs between operating systems. Only the name of the system decides, so nothing here skips a test on Linux. */
public final class Systems {

    private Systems() {}

    /** Skips the calling test on all systems but Linux. */
    public static void assumeLinux(String need) {
        assumeTrue(OS.LINUX.isCurrentOs(), "needs Linux for " + need);
    }

    /** Skips the calling test on Windows. */
    public static void assumeUnix(String need) {
        assumeFalse(OS.WINDOWS.isCurrentOs(), "needs Unix for " + need);
    }

    /** Returns a path with slashes between its parts. */
    public static String withSlashes(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }

    /** Returns the {@code file:} URL of an absolute path as people type it: not encoded, and without a slash at its end. */
    public static String fileUrl(Path path) {
        return (OS.WINDOWS.isCurrentOs() ? "file:///" : "file://") + withSlashes(path);
    }
}
