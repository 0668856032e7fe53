package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.archive.tar.EntryName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The list of the files that follow it in the archive. The first list is a part of the first entry. Each further list is an entry of its own.
 */
final class FileList {

    /** The name of an entry with a further list. It is never extracted as a file. */
    static final String ENTRY_NAME = "__outrigger_files__.json";

    private static final String FILES = "files";

    private FileList() {}

    /** Returns a further list as JSON. */
    static byte[] encode(List<ArchivedFile> files) {
        return JsonWriter.object(json -> write(json, files));
    }

    /** Writes the list as a field of a document. */
    static void write(JsonWriter json, List<ArchivedFile> files) {
        json.objects(
                FILES,
                files,
                (part, file) -> part.field("path", file.name().value()).field("bytes", file.bytes()));
    }

    /**
     * Parses a further list.
     *
     * @throws CorruptArchiveException if the document is malformed
     */
    static List<ArchivedFile> decode(byte[] json) throws CorruptArchiveException {
        try {
            Parser parser = new Parser();
            return parser.files(parser.parse(json));
        } catch (JsonFormatException | IllegalArgumentException e) {
            throw CorruptArchiveException.inEntry(ENTRY_NAME, e);
        }
    }

    /**
     * Converts each file while it is parsed, because there can be too many to keep their JSON. Reports a malformed file only afterwards: a
     * later version may use another format, and then the version is the better message.
     */
    static final class Parser implements Consumer<JsonObject> {

        private final List<ArchivedFile> files = new ArrayList<>();
        private Optional<RuntimeException> failure = Optional.empty();

        /** Parses a document with a list. The result contains its other fields. */
        JsonObject parse(byte[] json) {
            return JsonReader.object(json, HeaderDocument.MAX_BYTES, FILES, this);
        }

        @Override
        public void accept(JsonObject listed) {
            if (failure.isPresent()) {
                return;
            }
            try {
                files.add(new ArchivedFile(new EntryName(listed.string("path")), listed.longValue("bytes")));
            } catch (JsonFormatException | IllegalArgumentException e) {
                failure = Optional.of(e);
            }
        }

        /**
         * Returns the files of the document that was parsed.
         *
         * @throws IllegalArgumentException if there is no list, or a file is malformed
         */
        List<ArchivedFile> files(JsonObject document) {
            if (document.optionalObjects(FILES).isEmpty()) {
                throw new IllegalArgumentException("the list of files is missing");
            }
            if (failure.isPresent()) {
                throw failure.get();
            }
            return files;
        }
    }
}
