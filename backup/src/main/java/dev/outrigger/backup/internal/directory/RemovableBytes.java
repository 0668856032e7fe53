package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Estimates how much space the deletion of some directories frees. A file that has a hard link elsewhere frees none. Opens no file. */
final class RemovableBytes extends SimpleFileVisitor<Path> {

    private static final Log LOG = Log.of("outrigger.backup");

    /** How many names were found of each file that has several. */
    private final Map<Object, Integer> names = new HashMap<>();

    private long bytes;

    private RemovableBytes() {}

    static long of(List<Path> directories) {
        RemovableBytes found = new RemovableBytes();
        for (Path directory : directories) {
            try {
                Files.walkFileTree(directory, found);
            } catch (IOException | UnsupportedOperationException e) {
                LOG.debug("{} cannot be measured", directory, e);
            }
        }
        return found.bytes;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        int links = (int) Files.getAttribute(file, "unix:nlink", NOFOLLOW_LINKS);
        if (links <= 1 || names.merge(attributes.fileKey(), 1, Integer::sum) == links) {
            bytes += attributes.size();
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
        return FileVisitResult.CONTINUE; // What cannot be read cannot be deleted either.
    }
}
