package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.Optional;

/**
 * The result of a verification.
 *
 * @param token the token in the manifest; empty if the manifest is corrupt
 * @param decrypted false if only lengths and hashes were checked: the node lacked the key, or has read a newer backup of the series in full
 * @param fine the number of undamaged files
 * @param findings the first 1,000 damaged files: tables by name, the metadata of each table before its shards; only the manifest if it is
 *     corrupt
 */
public record VerificationResult(
        BackupId id,
        Optional<String> token,
        boolean decrypted,
        int fine,
        int missing,
        int corrupt,
        List<DamagedFile> findings) {

    private static final int MAX_FINDINGS = 1_000;

    /** The {@code depth} of a result for which nothing was decrypted or unpacked. */
    public static final String STORED = "stored";

    public static VerificationResult of(BackupId id, String token, int files, List<DamagedFile> found) {
        int missing = (int) found.stream()
                .filter(finding -> finding.state() == DamagedFileState.MISSING)
                .count();
        return new VerificationResult(
                id,
                Optional.of(token),
                true,
                files - found.size(),
                missing,
                found.size() - missing,
                found.stream().limit(MAX_FINDINGS).toList());
    }

    public static VerificationResult ofCorruptManifest(BackupId id, Damage damage) {
        DamagedFile finding = new DamagedFile(new BackupNames(id).manifest(), damage);
        return new VerificationResult(id, Optional.empty(), true, 0, 0, 1, List.of(finding));
    }

    /** Returns a copy that says that only lengths and hashes were checked. */
    public VerificationResult ofStoredBytes() {
        return new VerificationResult(id, token, false, fine, missing, corrupt, findings);
    }

    /** Writes the fields of this result, with a limited number of damaged files. */
    public void write(JsonWriter json, int maxFindings) {
        json.field("backup_id", id.clientId())
                .field("token", token.orElse(null))
                .field("status", isFine() ? "fine" : "damaged");
        if (!decrypted) {
            json.field("depth", STORED);
        }
        json.field("fine", fine)
                .field("missing", missing)
                .field("corrupt", corrupt)
                .objects(
                        "findings",
                        findings.stream().limit(maxFindings).toList(),
                        (fields, finding) -> finding.write(fields));
    }

    /**
     * Reads what {@link #write} has written.
     *
     * @throws IllegalArgumentException if a value is malformed
     * @throws dev.outrigger.json.JsonFormatException if a field is missing or has another type
     */
    public static VerificationResult read(JsonObject json, BackupId id) {
        return new VerificationResult(
                id,
                json.optionalString("token"),
                !json.optionalString("depth").equals(Optional.of(STORED)),
                Math.toIntExact(json.longValue("fine")),
                Math.toIntExact(json.longValue("missing")),
                Math.toIntExact(json.longValue("corrupt")),
                json.objects("findings").stream().map(DamagedFile::read).toList());
    }

    /** Returns what the name of the stored result says. */
    public Outcome outcome() {
        if (isFine()) {
            return decrypted ? Outcome.VERIFIED : Outcome.VERIFIED_STORED;
        }
        return token.isPresent() ? Outcome.DAMAGED : Outcome.UNREADABLE;
    }

    /** Returns whether there are findings for all damaged files. */
    boolean isComplete() {
        return findings.size() == missing + corrupt;
    }

    /** Tells whether the store has not returned some of the damaged files. */
    public boolean hasDoubt() {
        return findings.stream().anyMatch(DamagedFile::isDoubt);
    }

    /** Tells whether a finding adds nothing to this result. That is also so if the result has no room for more findings. */
    boolean covers(DamagedFile found) {
        return !isComplete()
                || findings.stream()
                        .anyMatch(known -> known.file().equals(found.file())
                                && (!known.isDoubt() || known.damage().equals(found.damage())));
    }

    /** Tells whether all files are undamaged. */
    public boolean isFine() {
        return missing == 0 && corrupt == 0;
    }
}
