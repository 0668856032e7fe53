package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies a node among all nodes that write backups to the same location. Only the node that started a backup removes what is left of it
 * there. The id belongs to the data and is stored beside it, in the file {@code node-id}.
 */
public final class NodeId {

    private static final String FILE_NAME = "node-id";

    private NodeId() {}

    /**
     * Returns the id of the node that owns a data directory. Creates an id if the directory has none.
     *
     * @param newId the id for a directory that has none
     * @throws IOException if the id can be neither read nor written
     */
    public static String loadOrCreate(Path data, String newId) throws IOException {
        Optional<String> known = load(data);
        if (known.isPresent()) {
            return known.get();
        }
        // A crash leaves no file or a complete one.
        Path temporary = data.resolve("." + FILE_NAME + ".tmp");
        Files.writeString(temporary, newId + "\n", US_ASCII, CREATE, TRUNCATE_EXISTING, WRITE, DSYNC);
        Files.move(temporary, data.resolve(FILE_NAME), ATOMIC_MOVE);
        return newId;
    }

    static Optional<String> load(Path data) throws IOException {
        try {
            return Optional.of(
                    Files.readString(data.resolve(FILE_NAME), US_ASCII).strip());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
