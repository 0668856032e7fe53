package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/**
 * The first entry of an archive: its metadata, and the first list of files.
 *
 * @param files the files that follow, in the order of the archive
 * @param isContinued whether the archive may have further lists
 */
record HeaderDocument(ArchiveHeader header, List<ArchivedFile> files, boolean isContinued) {

    /** The name of the entry. It is never extracted as a file. */
    static final String ENTRY_NAME = "__outrigger_metadata__.json";

    private static final int FORMAT_VERSION = 1;

    /** The version of archives with further lists, so that earlier readers name the version as the problem. */
    private static final int CONTINUED_FORMAT_VERSION = 2;

    /** The version of archives with empty directories, which earlier readers would lose. Such an archive may have further lists. */
    private static final int DIRECTORIES_FORMAT_VERSION = 3;

    private static final String EMPTY_DIRECTORIES = "empty_directories";
    private static final String COMPRESSION = "zstd";

    /** The maximum length of a document. Earlier versions have written one list for up to 200,000 files. */
    static final int MAX_BYTES = 16 << 20;

    private static final int MAX_BYTES_WITHOUT_FILES = 1 << 20;

    /** A name of 4,096 bytes, each escaped, and the other fields of a file. */
    private static final int MAX_BYTES_PER_FILE = 2 * 4096 + 100;

    HeaderDocument {
        files = List.copyOf(files);
    }

    /**
     * Returns the maximum length of the document for a number of files. It limits the memory of a reader by the number of files that it
     * expects.
     */
    static int maxBytes(long files) {
        long most = MAX_BYTES_WITHOUT_FILES + Math.min(files, MAX_BYTES) * MAX_BYTES_PER_FILE;
        return (int) Math.min(MAX_BYTES, most);
    }

    /**
     * Returns the document as JSON.
     *
     * @throws IllegalArgumentException if the document is too long
     */
    byte[] encode() {
        byte[] json = JsonWriter.object(this::write);
        if (json.length > maxBytes(files.size())) {
            throw new IllegalArgumentException("The header of a shard with " + files.size() + " files has "
                    + json.length + " bytes, more than the limit of " + maxBytes(files.size())
                    + ". The application's developer must shorten the description of the shard.");
        }
        return json;
    }

    private void write(JsonWriter json) {
        json.field("format_version", version())
                .field("product", header.product())
                .field("product_version", header.productVersion())
                .field("created_at", header.createdAt())
                .field("compression", COMPRESSION)
                .object("shard", this::writeShard);
        if (header.emptyDirectories().count() > 0) {
            json.strings(EMPTY_DIRECTORIES, header.emptyDirectories().paths());
        }
        FileList.write(json, files);
    }

    /** Returns the lowest version that can hold the archive. */
    private int version() {
        if (header.emptyDirectories().count() > 0) {
            return DIRECTORIES_FORMAT_VERSION;
        }
        return isContinued ? CONTINUED_FORMAT_VERSION : FORMAT_VERSION;
    }

    private void writeShard(JsonWriter json) {
        ShardDescription shard = header.shard();
        json.field("id", shard.id())
                .field("node_id", header.nodeId())
                .field("table", header.table().value());
        ArchiveHeader.write(json, shard);
    }

    /**
     * Parses a document.
     *
     * @throws CorruptArchiveException if the document is malformed, or of a later version
     */
    static HeaderDocument decode(byte[] json) throws CorruptArchiveException {
        try {
            FileList.Parser files = new FileList.Parser();
            return decode(files.parse(json), files);
        } catch (JsonFormatException | IllegalArgumentException | DateTimeParseException e) {
            throw CorruptArchiveException.inEntry(ENTRY_NAME, e);
        }
    }

    private static HeaderDocument decode(JsonObject json, FileList.Parser listed) throws CorruptArchiveException {
        long version = json.longValue("format_version");
        if (version < FORMAT_VERSION || version > DIRECTORIES_FORMAT_VERSION) {
            throw CorruptArchiveException.newerFormat(ENTRY_NAME, version);
        }
        if (!json.string("compression").equals(COMPRESSION)) {
            throw new IllegalArgumentException("its compression is not " + COMPRESSION);
        }
        JsonObject shard = json.object("shard");
        ArchiveHeader header = new ArchiveHeader(
                json.string("product"),
                json.string("product_version"),
                Instant.parse(json.string("created_at")),
                shard.string("node_id"),
                new TableName(shard.string("table")),
                description(shard),
                new EmptyDirectories(json.optionalStrings(EMPTY_DIRECTORIES).orElse(List.of())));
        return new HeaderDocument(header, listed.files(json), version >= CONTINUED_FORMAT_VERSION);
    }

    private static ShardDescription description(JsonObject json) {
        long id = json.longValue("id");
        if (id > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("the shard id " + id + " is too large");
        }
        return ArchiveHeader.read(json, Math.toIntExact(id));
    }
}
