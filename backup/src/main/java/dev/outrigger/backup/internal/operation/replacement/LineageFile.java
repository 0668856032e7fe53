package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.file.internal.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Stores the {@link LineageState} in the state directory. Used only by {@link LineageTracker}, under its lock. */
final class LineageFile {

    /** The file is hidden, so that no release mistakes it for data of the host if the state directory lies among the tables. */
    private static final String NAME = ".lineage.json";

    private final Path path;

    /** What the file is known to contain. */
    private byte[] stored = {};

    LineageFile(Path directory) {
        this.path = directory.resolve(NAME);
    }

    Path path() {
        return path;
    }

    /** Returns empty if there is no file. */
    Optional<LineageState> read() throws IOException {
        try {
            stored = Files.readAllBytes(path);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        return Optional.of(LineageState.decode(stored));
    }

    /** Stores a state, unless that is done. */
    void write(LineageState state) throws IOException {
        byte[] content = state.encode();
        if (!Arrays.equals(content, stored)) {
            DurableFile.commit(path, content);
            stored = content;
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(path);
    }
}
