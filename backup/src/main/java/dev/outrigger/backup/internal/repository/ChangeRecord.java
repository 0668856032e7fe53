package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The content of a change record. It is only for people: nothing is decided from it.
 *
 * @param files without paths if they are encrypted, and this node cannot read them
 * @param count how many files have changed, which can be more than the record names
 */
public record ChangeRecord(ChangedFiles files, long count) {

    /** Well above the largest record, also if each character needs an escape. */
    static final int MAX_BYTES = 1 << 20;

    /** Enough for a thousand usual paths. */
    static final int MAX_PATH_CHARS = 50_000;

    private static final int FORMAT_VERSION = 1;
    private static final String FILES = "files";
    private static final String ENCRYPTED_FILES = "encrypted_files";

    /** Returns the record of some files, with as many paths as fit. */
    static ChangeRecord of(ChangedFiles files) {
        List<String> paths = new ArrayList<>();
        int chars = 0;
        for (String path : files.paths()) {
            if (chars >= MAX_PATH_CHARS) {
                break;
            }
            paths.add(path);
            chars += path.length();
        }
        return new ChangeRecord(
                new ChangedFiles(
                        files.writer(),
                        files.table(),
                        files.shard(),
                        paths,
                        files.earlier(),
                        files.foundBy(),
                        files.node(),
                        files.time()),
                files.paths().size());
    }

    /** Encrypts the paths if there are recipients, since an encrypted backup hides the names of its files. */
    byte[] encode(Recipients recipients) throws IOException {
        byte[] paths = recipients.encrypted(JsonWriter.object(json -> json.strings(FILES, files.paths())));
        return JsonWriter.object(json -> {
            json.field("format_version", FORMAT_VERSION)
                    .field("table", files.table().value())
                    .field("shard", files.shard())
                    .field("earlier_backup", files.earlier().value())
                    .field("found_by", files.foundBy().value())
                    .field("node", files.node())
                    .field("time", files.time())
                    .field("count", count);
            recipients.write(json);
            if (recipients.encrypt()) {
                json.field(ENCRYPTED_FILES, Base64.getEncoder().encodeToString(paths));
            } else {
                json.strings(FILES, files.paths());
            }
        });
    }

    /** Returns empty if the content is malformed, or of a later version. */
    static Optional<ChangeRecord> decode(WriterName writer, byte[] content, DataFiles keys) {
        try {
            JsonObject json = JsonReader.object(content, MAX_BYTES);
            if (json.longValue("format_version") != FORMAT_VERSION) {
                return Optional.empty();
            }
            return Optional.of(new ChangeRecord(
                    new ChangedFiles(
                            writer,
                            new TableName(json.string("table")),
                            Math.toIntExact(json.longValue("shard")),
                            paths(json, keys),
                            new BackupId(json.string("earlier_backup")),
                            new BackupId(json.string("found_by")),
                            json.string("node"),
                            Instant.parse(json.string("time"))),
                    json.longValue("count")));
        } catch (IOException | RuntimeException e) { // Damaged ciphertext causes both kinds.
            return Optional.empty();
        }
    }

    private static List<String> paths(JsonObject json, DataFiles keys) throws IOException {
        Recipients recipients = Recipients.read(json);
        if (!keys.canRead(recipients)) {
            return List.of();
        }
        JsonObject clear = recipients.encrypt()
                ? JsonReader.object(
                        keys.decrypt(Base64.getDecoder().decode(json.string(ENCRYPTED_FILES)), recipients), MAX_BYTES)
                : json;
        return clear.optionalStrings(FILES)
                .filter(paths -> !paths.isEmpty())
                .orElseThrow(IllegalArgumentException::new);
    }
}
