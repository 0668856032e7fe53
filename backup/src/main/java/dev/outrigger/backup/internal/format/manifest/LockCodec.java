package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.SeriesId;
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

/**
 * Encodes and decodes locks. Locks are signed like manifests, because a resumed backup copies entries of its lock into the manifest.
 * Immutable.
 */
public final class LockCodec {

    public static final int MAX_BYTES = 32 * 1024 * 1024 + ManifestCodec.MAX_EMBEDDED_BYTES;

    /** Versions 1 and 2 have no number. */
    private static final int FORMAT_VERSION = 3;

    /** The sequence number assumed for a lock of an earlier version, which has none. */
    private static final long FIRST_SEQUENCE = 1;

    private static final String TABLES = "tables";

    /** What version 2, for an encrypted or incremental backup, has in place of {@code tables}. */
    private static final String TABLES_V2 = "tables_v2";

    private final ManifestSigner signer;

    /** Creates a codec that signs locks and verifies their signatures. */
    public LockCodec(ManifestSigner signer) {
        this.signer = signer;
    }

    /**
     * Encodes a lock, and signs it if there is a key.
     *
     * @throws IllegalArgumentException if the document is longer than {@link #MAX_BYTES}
     */
    public byte[] encode(BackupLockRecord lock) {
        byte[] document = signer.sign(document(lock));
        if (document.length > MAX_BYTES) {
            throw new IllegalArgumentException("The backup has too many tables or shards: its lock file would have "
                    + document.length + " bytes, and the limit is " + MAX_BYTES + ". Back up fewer tables at once.");
        }
        return document;
    }

    private static void write(JsonWriter json, LockedTable table) {
        json.field("name", table.name().value()).numbers("shards", table.shards());
        if (!table.suffix().isEmpty()) {
            json.field("suffix", table.suffix());
        }
        if (table.encrypted()) {
            json.field("encrypted", true);
        }
        if (table.pieces()) {
            json.field("pieces", true);
        }
    }

    private static byte[] document(BackupLockRecord lock) {
        return JsonWriter.object(json -> {
            json.field("format_version", FORMAT_VERSION)
                    .field("token", lock.token())
                    .field("node_id", lock.nodeId())
                    .field("boot_id", lock.bootId())
                    .field("job_id", lock.jobId())
                    .field("created_at", lock.createdAt())
                    .field("sequence", lock.sequence());
            lock.recipients().write(json);
            lock.series().ifPresent(series -> series.write(json));
            json.objects(TABLES, lock.tables(), LockCodec::write)
                    .objects("written", lock.completed(), (fields, table) -> TableEntryCodec.write(fields, "", table));
        });
    }

    /**
     * Decodes a lock.
     *
     * @throws BadManifestException if the document is malformed or of a later version, or its signature is wrong
     */
    public BackupLockRecord decode(byte[] document, BackupNames names) throws BadManifestException {
        try {
            JsonObject json = JsonReader.object(document, MAX_BYTES);
            signer.verify(document, json.has("signature"), "the lock " + names.lock());
            if (json.optionalLong("format_version").orElse(1) > FORMAT_VERSION) {
                throw new BadManifestException(
                        BadManifestException.Kind.NEWER_FORMAT, "The lock " + names.lock() + " has a later format.");
            }
            List<LockedTable> tables = new ArrayList<>();
            for (JsonObject table : TableEntryCodec.objects(json, json.has(TABLES_V2) ? TABLES_V2 : TABLES)) {
                tables.add(new LockedTable(
                        new TableName(table.string("name")),
                        table.longValues("shards").stream()
                                .map(Math::toIntExact)
                                .toList(),
                        table.optionalString("suffix").orElse(""),
                        table.optionalBoolean("encrypted").orElse(false),
                        table.optionalBoolean("pieces").orElse(false)));
            }
            Recipients recipients = Recipients.read(json);
            Optional<SeriesId> series = SeriesId.read(json);
            List<ManifestTable> completed = new ArrayList<>();
            for (JsonObject table : TableEntryCodec.objects(json, "written")) {
                completed.add(TableEntryCodec.read(table, names.id(), recipients, series));
            }
            return new BackupLockRecord(
                    json.string("token"),
                    json.string("node_id"),
                    json.string("boot_id"),
                    json.string("job_id"),
                    Instant.parse(json.string("created_at")),
                    json.optionalLong("sequence").orElse(FIRST_SEQUENCE),
                    recipients,
                    series,
                    tables,
                    completed);
        } catch (JsonFormatException | IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw new BadManifestException(
                    "The lock " + names.lock() + " is damaged (" + BadManifestException.detail(e) + ").");
        }
    }
}
