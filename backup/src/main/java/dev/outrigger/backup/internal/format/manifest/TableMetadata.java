package dev.outrigger.backup.internal.format.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.archive.ArchiveHeader;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The metadata of a table in a backup, stored beside the archives of its shards.
 *
 * @param description provided by the host
 * @param shards ascending by id
 */
public record TableMetadata(TableName name, TableDescription description, List<ShardDescription> shards) {

    public static final int MAX_BYTES = 16 * 1024 * 1024;

    private static final int FORMAT = 1;
    private static final Set<String> HOST_FIELDS = Set.of("schema", "read_schema", "indexes");

    public TableMetadata {
        shards = shards.stream()
                .sorted(Comparator.comparingInt(ShardDescription::id))
                .toList();
    }

    /** Returns how many shards had a fingerprint at the snapshot. */
    public long fingerprints() {
        return shards.stream().filter(shard -> shard.fingerprint().isPresent()).count();
    }

    /**
     * Encodes the document.
     *
     * @throws IllegalArgumentException if the document could not be decoded again without a change: the host's JSON is malformed, a text is
     *     not well-formed, or the document is longer than {@link #MAX_BYTES}
     */
    public byte[] encode() {
        byte[] document = JsonWriter.object(json -> json.field("format_version", FORMAT)
                .field("name", name.value())
                .field("description", description.description())
                .encodedField("schema", description.schema().getBytes(UTF_8))
                .encodedField("read_schema", description.readSchema().getBytes(UTF_8))
                .encodedField("indexes", description.indexes().getBytes(UTF_8))
                .object(
                        "shards",
                        list -> shards.forEach(shard -> list.object(
                                Integer.toString(shard.id()), fields -> ArchiveHeader.write(fields, shard)))));
        requireRoundTrip(document);
        return document;
    }

    /** Decodes the document as a restore does. The host's JSON could otherwise add fields to the document. */
    private void requireRoundTrip(byte[] document) {
        try {
            if (!decode(document, name).equals(new TableMetadata(name, stripped(), shards))) {
                throw new IllegalArgumentException(
                        "The host's description of table " + name
                                + " cannot be stored as it is. Make its schemas well-formed JSON, and its texts valid Unicode.");
            }
        } catch (BadManifestException e) {
            throw new IllegalArgumentException(
                    "The host's description of table " + name + " cannot be stored, because " + e.getMessage()
                            + ". Make it well-formed JSON of at most 16 MiB.",
                    e);
        }
    }

    /** Returns the description without white space around its JSON, which decoding drops. */
    private TableDescription stripped() {
        return new TableDescription(
                description.description(),
                description.schema().strip(),
                description.readSchema().strip(),
                description.indexes().strip());
    }

    /**
     * Decodes a document.
     *
     * @throws BadManifestException if the document is malformed, belongs to another table, or needs a newer reader
     */
    public static TableMetadata decode(byte[] document, TableName name) throws BadManifestException {
        try {
            JsonObject json = JsonReader.object(document, MAX_BYTES, HOST_FIELDS);
            if (json.longValue("format_version") != FORMAT) {
                throw new BadManifestException(
                        "the metadata of table " + name + " has a format that this version cannot read");
            }
            if (!json.string("name").equals(name.value())) {
                throw new BadManifestException("the metadata of table " + name + " is that of another table");
            }
            TableDescription description = new TableDescription(
                    json.string("description"),
                    json.string("schema"),
                    json.string("read_schema"),
                    json.string("indexes"));
            return new TableMetadata(name, description, shards(json.object("shards")));
        } catch (JsonFormatException | IllegalArgumentException e) {
            throw new BadManifestException(
                    "the metadata of table " + name + " is malformed: " + BadManifestException.detail(e));
        }
    }

    private static List<ShardDescription> shards(JsonObject json) {
        return json.names().stream()
                .map(id -> ArchiveHeader.read(json.object(id), Integer.parseInt(id)))
                .toList();
    }
}
