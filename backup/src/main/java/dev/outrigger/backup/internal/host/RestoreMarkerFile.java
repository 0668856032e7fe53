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
 * The place of the {@linkplain ToolRestore marker} of a restore. Follows no link.
 *
 * @param directory of the table; it may not exist, or be no directory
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

    /** Leaves only the id of the restore. In place, since that needs no space, and no crash leaves another file in the table. */
    public void cutTo(String restore) throws IOException {
        try (FileChannel file = FileChannel.open(path(), WRITE, NOFOLLOW_LINKS)) {
            file.truncate(restore.getBytes(UTF_8).length).force(true);
        }
    }
}
