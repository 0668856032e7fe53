package dev.outrigger.backup.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** Some engines do not start without their empty directories. An archive has only files, so the schema of the table lists them. */
final class EmptyDirectories {

    /** So that the metadata of the table stays below its limit, whatever the characters are. */
    private static final int MAX_CHARACTERS = 2 << 20;

    private static final String FIELD = "empty_directories";

    private EmptyDirectories() {}

    /** @param omitted receives the directories for which there is no room */
    static TableDescription describe(List<String> directories, FileNames omitted) {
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
                omitted.add(directory);
            }
        }
        List<String> listed = directories.subList(0, fitting);
        return new TableDescription(
                "", new String(JsonWriter.object(json -> json.strings(FIELD, listed)), UTF_8), "null", "null");
    }

    /** Creates them in a staged table, if they do not exist. */
    static void create(StagedTable staged) throws IOException {
        String schema = staged.description().schema();
        if (!schema.startsWith("{\"" + FIELD + "\"")) {
            return; // The backup can also be that of another source.
        }
        Path table = staged.shards().get(0).directory().normalize();
        byte[] json = schema.getBytes(UTF_8);
        for (String name :
                JsonReader.object(json, json.length).optionalStrings(FIELD).orElse(List.of())) {
            DurableFile.createDirectories(resolve(table, name));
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
                    "directory: " + quoted(name) + " (expected: " + FileNames.LOCALE_REMEDY + " it)", e);
        }
    }
}
