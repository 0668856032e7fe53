package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.disk.OpenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Tells which files below a directory the host has mapped for writing. Safe for use by many threads. */
final class MappedFiles {

    /** A scan is reused for this multiple of its own duration, which bounds the cost for many small files. */
    private static final int SHARE_OF_TIME = 20;

    private final Path process;
    private final Path directory;

    // Guarded by this.
    private Optional<OpenFiles> mappings = Optional.empty();
    private long untilNanos;

    /** @param directory a real path */
    MappedFiles(Path process, Path directory) {
        this.process = process;
        this.directory = directory;
    }

    synchronized boolean contains(LiveFile file) throws IOException {
        long begin = System.nanoTime();
        if (mappings.isEmpty() || begin - untilNanos > 0) {
            mappings = Optional.of(OpenFiles.readMappings(process, directory));
            untilNanos = begin + (System.nanoTime() - begin) * SHARE_OF_TIME;
        }
        return mappings.get().of(file.identity()).maps();
    }
}
