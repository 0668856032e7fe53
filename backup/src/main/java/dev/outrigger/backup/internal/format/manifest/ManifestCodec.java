package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BadManifestException.Kind;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Encodes and decodes manifests. A document is untrusted input.
 *
 * <p>A manifest is decoded completely or refused. Every file must have the name that this backup gives it, so that a manifest can neither
 * read nor delete files of another backup. Immutable.
 */
public class ManifestCodec {

    /** By how much embedded files may lengthen a manifest. Each reader of the manifest downloads them. */
    public static final int MAX_EMBEDDED_BYTES = 2 * 1024 * 1024;

    /** The limit of a new manifest without its embedded files. They come on top, so they never take the room of a shard. */
    public static final int MAX_BYTES_OF_ENTRIES = 16 * 1024 * 1024;

    public static final int MAX_BYTES = MAX_BYTES_OF_ENTRIES + MAX_EMBEDDED_BYTES;

    /** What a shard needs at least besides the name of its file: the names of the fields, and two hashes. */
    private static final int MIN_SHARD_BYTES = 136;

    /** The version of a backup that every release can read. */
    private static final int FIRST_FORMAT = 1;

    /** Adds {@code recipients} and {@code series}. */
    private static final int SECOND_FORMAT = 2;

    /** Adds embedded files. */
    private static final int FORMAT = 3;

    private static final String SIGNATURE = "signature";

    private final ManifestSigner signer;

    /** Creates a codec that signs manifests and verifies their signatures. */
    public ManifestCodec(ManifestSigner signer) {
        this.signer = signer;
    }

    /** Encodes a manifest or tombstone, and signs it if there is a key. */
    public byte[] encode(Manifest manifest) {
        return signer.sign(JsonWriter.object(json -> write(json, manifest)));
    }

    /** Returns how many bytes of a manifest the shards of a table need at least. Tells whether they fit before they are written. */
    public static long minBytes(BackupNames names, TableName table, int shards) {
        return (long) shards * (MIN_SHARD_BYTES + names.shard(table, 0).value().length());
    }

    /** Returns the lowest version that can express a manifest. */
    private static int format(Manifest manifest) {
        if (manifest.files().anyMatch(BackupFile::isEmbedded)) {
            return FORMAT;
        }
        return manifest.recipients().encrypt() || manifest.series().isPresent() ? SECOND_FORMAT : FIRST_FORMAT;
    }

    private static void write(JsonWriter json, Manifest manifest) {
        int format = format(manifest);
        json.field("format_version", format)
                .field("min_reader_version", format)
                .field("backup_id", manifest.id().clientId())
                .field("timestamp", manifest.timestamp());
        manifest.origin().ifPresent(origin -> origin.write(json));
        manifest.origin().flatMap(BackupOrigin::stamp).ifPresent(stamp -> stamp.write(json));
        manifest.recipients().write(json);
        manifest.series().ifPresent(series -> series.write(json));
        manifest.lockedUntil().ifPresent(until -> json.field("locked_until", until));
        manifest.deletion().ifPresent(deletion -> deletion.write(json));
        json.field("product", manifest.product().name())
                .field(manifest.product().versionField(), manifest.product().version())
                .field("token", manifest.token())
                .field("status", manifest.status().label())
                .object(
                        "storage",
                        storage -> storage.field(
                                        "conditional_put",
                                        manifest.capabilities().conditionalPut())
                                .field("md5_verified", manifest.capabilities().md5Verified()))
                .objects(
                        "tables",
                        manifest.tables(),
                        (fields, table) -> TableEntryCodec.write(fields, manifest.location(), table));
    }

    /**
     * Decodes a manifest or tombstone.
     *
     * @param document at most {@link #MAX_BYTES}
     * @param id the id in the name of the document
     * @throws BadManifestException if the document is malformed, needs a newer reader, or belongs to another backup, or if its signature is
     *     wrong
     */
    public Manifest decode(byte[] document, BackupId id) throws BadManifestException {
        try {
            JsonObject json = JsonReader.object(document, MAX_BYTES);
            signer.verify(document, json.has(SIGNATURE), "backup " + id.clientId());
            long needed = json.longValue("min_reader_version");
            if (needed > FORMAT) {
                throw new BadManifestException(
                        Kind.NEWER_FORMAT,
                        "Backup " + id.clientId() + " was made by a later version of Outrigger, in format " + needed
                                + ". This version reads formats up to " + FORMAT + ".");
            }
            return manifest(json, id);
        } catch (JsonFormatException | IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw new BadManifestException(
                    Kind.MALFORMED,
                    "The manifest " + new BackupNames(id).manifest() + " of backup " + id.clientId() + " is damaged ("
                            + BadManifestException.detail(e) + ").");
        }
    }

    private static Manifest manifest(JsonObject json, BackupId id) {
        if (!json.string("backup_id").equals(id.clientId())) {
            throw new IllegalArgumentException("it names another backup, as after a renaming of the file");
        }
        HostProduct unversioned = new HostProduct(json.string("product"), "");
        JsonObject storage = json.object("storage");
        List<ManifestTable> tables = new ArrayList<>();
        String location = "";
        Recipients recipients = Recipients.read(json);
        Optional<SeriesId> series = SeriesId.read(json);
        for (JsonObject table : TableEntryCodec.objects(json, "tables")) {
            tables.add(TableEntryCodec.read(table, id, recipients, series));
            location = table.string("backup_location");
        }
        requireDistinct(tables);
        return new Manifest(
                id,
                Instant.parse(json.string("timestamp")),
                BackupOrigin.read(json),
                new HostProduct(unversioned.name(), json.string(unversioned.versionField())),
                json.string("token"),
                status(json.string("status")),
                new StoreCapabilities(
                        storage.optionalBoolean("conditional_put").orElse(false),
                        storage.optionalBoolean("md5_verified").orElse(false)),
                location,
                tables,
                json.optionalString("locked_until").map(Instant::parse),
                TombstoneDetails.read(json));
    }

    private static void requireDistinct(List<ManifestTable> tables) {
        if (tables.stream().map(ManifestTable::name).distinct().count() != tables.size()) {
            throw new IllegalArgumentException("a table is there twice");
        }
    }

    private static ManifestStatus status(String label) {
        return Stream.of(ManifestStatus.values())
                .filter(status -> status.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("status: unknown to this version"));
    }
}
