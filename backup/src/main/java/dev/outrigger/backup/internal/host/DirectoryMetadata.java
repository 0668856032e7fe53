package dev.outrigger.backup.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What the schema of a table says about its directory, since an archive has only the names and the bytes of files.
 *
 * @param emptyDirectories some engines do not start without them
 * @param fileModes empty if the backup has none
 * @param directoryModes empty if the backup has none
 */
public record DirectoryMetadata(
        List<String> emptyDirectories, Optional<TableFileModes> fileModes, Optional<TableFileModes> directoryModes) {

    /** Keeps the metadata of the table below its size limit, however many bytes each character takes. */
    private static final int MAX_CHARACTERS = 2 << 20;

    /** Always the first field: all releases tell this schema from those of other sources by it. */
    private static final String EMPTY_DIRECTORIES = "empty_directories";

    private static final String FILE_MODES = "file_modes";
    private static final String DIRECTORY_MODES = "directory_modes";

    /**
     * Returns the description of a table.
     *
     * @param omitted receives the empty directories for which there is no room
     */
    public static TableDescription describe(
            List<String> emptyDirectories,
            TableFileModes.Recorder files,
            TableFileModes.Recorder directories,
            Consumer<String> omitted) {
        int fitting = 0;
        long characters = 0;
        for (String directory : emptyDirectories) {
            characters += directory.length() + 1;
            if (characters <= MAX_CHARACTERS) {
                fitting++;
            } else {
                omitted.accept(directory);
            }
        }
        List<String> listed = emptyDirectories.subList(0, fitting);
        byte[] schema = JsonWriter.object(json -> {
            json.strings(EMPTY_DIRECTORIES, listed);
            files.write(json, FILE_MODES);
            directories.write(json, DIRECTORY_MODES);
        });
        return new TableDescription("", new String(schema, UTF_8), "null", "null");
    }

    /** Tells whether a description can be that of a directory. Earlier versions have recorded none. */
    public static boolean isOfDirectory(TableDescription description) {
        return hasSchema(description) || description.equals(TableDescription.NONE);
    }

    private static boolean hasSchema(TableDescription description) {
        return description.schema().startsWith("{\"" + EMPTY_DIRECTORIES + "\"");
    }

    /** Reads the description of a table, which can also be that of another source. */
    public static DirectoryMetadata of(TableDescription description) throws TableException {
        if (!hasSchema(description)) {
            return new DirectoryMetadata(List.of(), Optional.empty(), Optional.empty());
        }
        byte[] schema = description.schema().getBytes(UTF_8);
        try {
            JsonObject json = JsonReader.object(schema, schema.length);
            return new DirectoryMetadata(
                    json.optionalStrings(EMPTY_DIRECTORIES).orElse(List.of()),
                    json.optionalObject(FILE_MODES).map(TableFileModes::read),
                    json.optionalObject(DIRECTORY_MODES).map(TableFileModes::read));
        } catch (JsonFormatException | IllegalArgumentException e) {
            throw new TableException(
                    "The backup lists the directories and modes of the table in a form that this version does"
                            + " not know. Restore it with the version that has written it, or restore another backup.",
                    e);
        }
    }
}
