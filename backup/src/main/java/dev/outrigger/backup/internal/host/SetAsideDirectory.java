package dev.outrigger.backup.internal.host;

import dev.outrigger.internal.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The one place for data that a restore of the node or of the tool takes out of the data directory. */
public final class SetAsideDirectory {

    private SetAsideDirectory() {}

    /** Returns the place within the directory of the library. It may not exist. */
    public static Path in(Path own) {
        return own.resolve("set-aside");
    }

    /** Moves data with one rename, which is on the disk when this returns. Creates the parents of the new path. */
    public static void move(Path from, Path to) throws IOException {
        DurableFile.createDirectories(to.resolveSibling(""));
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        DurableFile.forceDirectory(to.resolveSibling(""));
        DurableFile.forceDirectory(from.resolveSibling(""));
    }
}
