package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.directory.BuilderSettings;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** The volume of a data directory, with the free space that a test chooses. From then on, it follows the files in that directory. */
public final class TestVolume {

    private final Path directory;
    private final long totalBytes;
    private volatile long capacity;

    /** Begins with all space free. Has the size of the real volume, from which a test restore derives its reserve. */
    public TestVolume(Path directory) {
        this.directory = directory;
        this.totalBytes = directory.toFile().getTotalSpace();
        this.capacity = totalBytes;
    }

    public DirectoryTablesBuilder under(DirectoryTablesBuilder settings) {
        BuilderSettings.of(settings).volume = path -> new Sizes(this);
        return settings;
    }

    public long tenth() {
        return totalBytes / 10;
    }

    public void leaveFree(long bytes) {
        capacity = usedBytes(directory.toFile()) + bytes;
    }

    /** Counts only files of a kilobyte or more, so that the library's own documents need no allowance. */
    private static long usedBytes(File file) {
        if (Files.isSymbolicLink(file.toPath())) {
            return 0;
        }
        if (file.isDirectory()) {
            return Stream.of(Objects.requireNonNullElse(file.listFiles(), new File[0]))
                    .mapToLong(TestVolume::usedBytes)
                    .sum();
        }
        long length = file.length();
        return length < 1000 || isSecondLink(file) ? 0 : length;
    }

    /** The links of a snapshot take no space. */
    private static boolean isSecondLink(File file) {
        try {
            return file.getPath().contains("/temporary/") && (int) Files.getAttribute(file.toPath(), "unix:nlink") > 1;
        } catch (IOException e) {
            return true; // It has just been deleted.
        }
    }

    private static final class Sizes extends File {

        private static final long serialVersionUID = 1L;

        private final transient TestVolume volume;

        Sizes(TestVolume volume) {
            super(volume.directory.toString());
            this.volume = volume;
        }

        @Override
        public long getTotalSpace() {
            return volume.totalBytes;
        }

        @Override
        public long getUsableSpace() {
            return Math.max(0, volume.capacity - usedBytes(this));
        }
    }
}
