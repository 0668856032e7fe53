package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Puts a {@code @TempDir} into memory if the system has a suitable file system, so that a sync costs nothing. That applies only to unit
 * tests, since the others should meet a real disk and may write gigabytes. A unit test that needs a disk names {@link RealTempDirectories} as its factory.
 */
public final class MemoryTempDirectories implements TempDirFactory {

    private static final long MIN_FREE_BYTES = 2L << 30;
    private static final boolean SUITABLE = isSuitable(TestFiles.MEMORY);

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension) throws IOException {
        return SUITABLE && Collections.disjoint(extension.getTags(), TestDefaults.HEAVY_TAGS)
                ? TestFiles.directoryInMemory("junit-").toRealPath()
                : new RealTempDirectories().createTempDirectory(element, extension);
    }

    /** In a container, this file system often has only 64 MiB, and its files cannot be executed. */
    private static boolean isSuitable(Path memory) {
        try {
            Path probe = Files.createTempFile(memory, "probe-", "");
            try {
                return Files.getFileStore(probe).getUsableSpace() >= MIN_FREE_BYTES
                        && probe.toFile().setExecutable(true)
                        && Files.isExecutable(probe);
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) { // Only Linux has it.
            return false;
        }
    }
}
