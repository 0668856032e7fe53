package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * The result of a verification, as it is stored beside the backup.
 *
 * @param verifiedAt when the verification ended
 * @param node the id of the node that verified
 * @param result with at most 100 damaged files
 */
public record VerificationRecord(Instant verifiedAt, String node, VerificationResult result) {

    static final int MAX_BYTES = 1024 * 1024;

    static final int MAX_FINDINGS = 100;

    public void write(JsonWriter json) {
        json.field("verified_at", verifiedAt).field("node", node);
        result.write(json, MAX_FINDINGS);
    }

    byte[] encode() {
        return JsonWriter.object(this::write);
    }

    /**
     * Decodes a stored result; empty if it is malformed.
     *
     * @param id the stored id of the backup; the document has only the id that clients know
     */
    static Optional<VerificationRecord> decode(byte[] document, BackupId id) {
        try {
            JsonObject json = JsonReader.object(document, MAX_BYTES);
            return Optional.of(new VerificationRecord(
                    Instant.parse(json.string("verified_at")), json.string("node"), VerificationResult.read(json, id)));
        } catch (JsonFormatException | IllegalArgumentException | ArithmeticException | DateTimeException e) {
            return Optional.empty();
        }
    }
}
