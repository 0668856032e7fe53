package dev.outrigger.backup.internal.host;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.file.internal.FileModes;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Some engines do not start without their empty directories. An archive has only files, so the schema of the table lists them. */
public final class EmptyDirectories {

    /** So that the metadata of the table stays below its limit, whatever the characters are. */
    private static final int MAX_CHARACTERS = 2 << 20;

    private static final String FIELD = "empty_directories";

    private EmptyDirectories() {}

    /**
     * Returns the description of a table with these directories.
     *
     * @param omitted receives the directories for which there is no room
     */
    public static TableDescription describe(List<String> directories, Consumer<String> omitted) {
        if (directories.isEmpty()) {
            return TableDescription.NONE;
        }
        int fitting = 0;
        long characters = 0;
        for (String directory : directories) {
            characters += directory.length() + 1;
            if (characters <= MAX_CHARACTERS) {
                fitting++;
            } else {
                omitted.accept(directory);
            }
        }
        List<String> listed = directories.subList(0, fitting);
        return new TableDescription(
                "", new String(JsonWriter.object(json -> json.strings(FIELD, listed)), UTF_8), "null", "null");
    }

    /** Creates them in a staged table, if they do not exist. */
    public static void create(StagedTable staged) throws IOException {
        create(staged.description(), staged.shards().get(0).directory());
    }

    /** Creates them in the directory of the only shard of a table, if they do not exist. */
    public static void create(TableDescription description, Path shard) throws IOException {
        String schema = description.schema();
        if (!schema.startsWith("{\"" + FIELD + "\"")) {
            return; // The backup can also be that of another source.
        }
        Path table = shard.normalize();
        FileModes modes = FileModes.inStaged(table);
        byte[] json = schema.getBytes(UTF_8);
        for (String name :
                JsonReader.object(json, json.length).optionalStrings(FIELD).orElse(List.of())) {
            DurableFile.createDirectories(resolve(table, name), modes);
        }
    }

    private static Path resolve(Path table, String name) throws TableException {
        try {
            Path directory = table.resolve(name).normalize();
            if (!directory.startsWith(table)) {
                throw new TableException("directory: " + quoted(name) + " (expected: one within the table)");
            }
            return directory;
        } catch (InvalidPathException e) {
            throw new TableException(
                    "directory: " + quoted(name)
                            + " (expected: a name in the locale of the process; start it with LC_ALL=C.UTF-8)",
                    e);
        }
    }
}
