package dev.outrigger.backup.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The record of a restore that the backup tool has begun. It is written before the first table is staged, and deleted when the last one is in
 * place. While it exists, no node opens the data directory.
 *
 * <p>The first line of its file has the fields below as JSON. The marker of the restore follows.
 *
 * @param writer of the backup, if the manifest names one
 * @param replaces whether the operator has allowed to move existing tables aside
 * @param hasChangedTables whether a table may have been moved, by this restore or by one that it has superseded
 */
public record UnfinishedRestore(
        ToolRestore restore, Optional<String> writer, boolean replaces, boolean hasChangedTables) {

    private static final int FORMAT_VERSION = 1;

    /** Returns the file of the record in the directory of the library. */
    public static Path file(Path own) {
        return own.resolve("tool-restore");
    }

    /** Returns the directory of the staged tables. The record is outside it, so that it survives if somebody frees that space. */
    public static Path staging(Path own) {
        return own.resolve("tool-staging");
    }

    /**
     * Reads the record in the directory of the library.
     *
     * @throws IOException if it is malformed, or of a later version
     */
    public static Optional<UnfinishedRestore> read(Path own) throws IOException {
        if (!Files.exists(file(own), NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        String[] parts = new String(Files.readAllBytes(file(own)), UTF_8).split("\n", 2);
        try {
            byte[] fields = parts[0].getBytes(UTF_8);
            JsonObject json = JsonReader.object(fields, fields.length);
            if (json.longValue("format_version") != FORMAT_VERSION) {
                throw new IOException("A later version of the backup tool has written the record of this restore");
            }
            return Optional.of(new UnfinishedRestore(
                    ToolRestore.parse(parts.length > 1 ? parts[1] : "")
                            .filter(restore -> !restore.tables().isEmpty())
                            .orElseThrow(() -> new IOException("The record of the backup tool's restore is cut off")),
                    json.optionalString("writer"),
                    json.optionalBoolean("replaces").orElse(false),
                    json.optionalBoolean("changed_tables").orElse(true)));
        } catch (JsonFormatException e) {
            throw new IOException("The record of the backup tool's restore is damaged", e);
        }
    }

    /** Writes the record, and forces it to the disk. */
    public void write(Path own) throws IOException {
        byte[] fields = JsonWriter.object(json -> json.field("format_version", FORMAT_VERSION)
                .field("writer", writer.orElse(null))
                .field("replaces", replaces)
                .field("changed_tables", hasChangedTables));
        DurableFile.commit(file(own), (new String(fields, UTF_8).strip() + "\n" + restore.marker()).getBytes(UTF_8));
    }

    /** Tells the operator which restore is unfinished, and how to end it. Has no period at its end. */
    public String describe(Path own) {
        return "The backup tool has not finished the restore of backup " + restore.backup() + " from "
                + restore.location() + ". Run the same restore command again to finish it"
                + (hasChangedTables
                        ? ""
                        : ". It has changed no table yet, so you can also give it up by deleting " + file(own));
    }
}
