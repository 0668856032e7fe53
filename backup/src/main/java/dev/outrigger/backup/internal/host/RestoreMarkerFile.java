package dev.outrigger.backup.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file that holds the {@linkplain ToolRestore marker} of a restore. Symbolic links are not followed.
 *
 * @param directory the table's path, which may be missing or may not be a directory
 */
public record RestoreMarkerFile(TableName table, Path directory) {

    private static final int MAX_BYTES = 16 * 1024 * 1024;

    public Path path() {
        return directory.resolve(ToolRestore.FILE);
    }

    /** Returns empty if no restore has made this table. */
    public Optional<String> read() throws IOException {
        if (!Files.isDirectory(directory, NOFOLLOW_LINKS) || !Files.isRegularFile(path(), NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(path(), NOFOLLOW_LINKS)) {
            return Optional.of(new String(in.readNBytes(MAX_BYTES), UTF_8));
        }
    }

    /** Truncates the marker to the id of the restore. Works in place, so it needs no disk space, and a crash leaves no extra file in the table. */
    public void cutTo(String restore) throws IOException {
        try (FileChannel file = FileChannel.open(path(), WRITE, NOFOLLOW_LINKS)) {
            file.truncate(restore.getBytes(UTF_8).length).force(true);
        }
    }
}
