package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.base.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Increment;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Product;
import dev.outrigger.backup.internal.format.manifest.Stamp;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.VerificationName;
import dev.outrigger.backup.internal.format.names.VerificationName.Outcome;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A backup in a list. If the manifest is corrupt or unread, only the id and the location are known.
 *
 * @param id of the backup
 * @param timestamp when the backup was started
 * @param tables the completed tables, sorted
 * @param location of the backup, in canonical form
 * @param product that wrote the backup
 * @param origin its writer and retention rule; empty for backups of earlier versions
 * @param status of the backup
 * @param recipients to which the backup is encrypted
 * @param lockedUntil until when the store protects the backup at this location, if it does
 * @param checks when it was last checked; the result is part of the status
 * @param sizeBytes what a restore downloads
 * @param increment empty for a whole backup
 * @param retention when a rule may delete the backup, for people; empty for backups of other writers
 * @param error why the store has not returned the manifest, which may be intact
 */
public record BackupEntry(
        BackupId id,
        Optional<Instant> timestamp,
        List<TableName> tables,
        String location,
        Optional<Product> product,
        Optional<BackupOrigin> origin,
        EntryStatus status,
        Recipients recipients,
        Optional<Instant> lockedUntil,
        Checks checks,
        OptionalLong sizeBytes,
        Optional<Increment> increment,
        Optional<String> retention,
        Optional<String> error) {

    /**
     * When a backup was last checked.
     *
     * @param verifiedAt when the last verification ended that could read the manifest
     * @param storedOnly whether that one found no damage, but compared only lengths and hashes
     * @param readAt when a verification has last unpacked the backup, which needs the key; empty if none has, or the backup is damaged
     * @param provenAt the same for a rehearsal that has restored it
     */
    public record Checks(
            Optional<Instant> verifiedAt, boolean storedOnly, Optional<Instant> readAt, Optional<Instant> provenAt) {

        static final Checks NONE = new Checks(Optional.empty(), false, Optional.empty(), Optional.empty());
    }

    public static BackupEntry of(Manifest manifest, String location, Optional<Instant> lockedUntil) {
        return new BackupEntry(
                manifest.id(),
                Optional.of(manifest.timestamp()),
                manifest.completedTables().stream().map(ManifestTable::name).toList(),
                location,
                Optional.of(manifest.product()),
                manifest.origin(),
                manifest.status() == ManifestStatus.PARTIAL ? EntryStatus.PARTIAL : EntryStatus.COMPLETED,
                manifest.recipients(),
                lockedUntil,
                Checks.NONE,
                OptionalLong.of(manifest.sizeBytes()),
                Increment.of(manifest),
                Optional.empty(),
                Optional.empty());
    }

    static BackupEntry withoutManifest(BackupId id, String location, Optional<String> error) {
        return new BackupEntry(
                id,
                Optional.empty(),
                List.of(),
                location,
                Optional.empty(),
                Optional.empty(),
                error.isPresent() ? EntryStatus.UNREAD : EntryStatus.CORRUPT,
                Recipients.NONE,
                Optional.empty(),
                Checks.NONE,
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                error);
    }

    /** Returns the entry with the results of its verifications. A corrupt manifest stays corrupt. */
    BackupEntry with(List<VerificationName> results) {
        Optional<VerificationName> valid =
                results.stream().max(VerificationName.VALIDITY).filter(name -> name.outcome() != Outcome.UNREADABLE);
        if (!status.hasManifest() || valid.isEmpty()) {
            return this;
        }
        boolean damaged = valid.get().outcome() == Outcome.DAMAGED;
        List<VerificationName> good = damaged ? List.of() : results;
        return new BackupEntry(
                id,
                timestamp,
                tables,
                location,
                product,
                origin,
                damaged ? EntryStatus.DAMAGED : status,
                recipients,
                lockedUntil,
                new Checks(
                        valid.map(VerificationName::time),
                        valid.get().outcome() == Outcome.VERIFIED_STORED,
                        last(good, Outcome.VERIFIED),
                        last(good, Outcome.VERIFIED_BY_RESTORE)),
                sizeBytes,
                increment,
                retention,
                error);
    }

    private static Optional<Instant> last(List<VerificationName> results, Outcome outcome) {
        return results.stream()
                .filter(name -> name.outcome() == outcome)
                .map(VerificationName::time)
                .max(Comparator.naturalOrder());
    }

    /** Returns the timestamp of a backup whose manifest was read. */
    public Instant time() {
        return timestamp.orElseThrow();
    }

    public Optional<WriterName> writer() {
        return origin.map(BackupOrigin::writer);
    }

    /** Returns 0 for a backup of the first release. */
    public long sequence() {
        return origin.map(BackupOrigin::sequence).orElse(0L);
    }

    public Optional<Stamp> stamp() {
        return origin.flatMap(BackupOrigin::stamp);
    }

    /** Tells whether the backup is known to have all tables that its node had. */
    public boolean hasAllTables() {
        return status == EntryStatus.COMPLETED
                && origin.filter(known -> known.isOfAllTables(id)).isPresent();
    }

    public Optional<SeriesId> series() {
        return increment.map(Increment::series);
    }

    /** Writes {@code size_bytes, added_bytes, series}. A whole backup has added all its bytes. */
    public void writeSizes(JsonWriter json) {
        Long size = sizeBytes.isPresent() ? sizeBytes.getAsLong() : null;
        increment.ifPresentOrElse(
                known -> known.write(json),
                () -> json.anyField("size_bytes", size)
                        .anyField("added_bytes", size)
                        .nullField("series"));
    }

    public Optional<Instant> verifiedAt() {
        return checks.verifiedAt();
    }

    public Optional<Instant> provenAt() {
        return checks.provenAt();
    }

    public BackupEntry withTables(List<TableName> names) {
        return new BackupEntry(
                id,
                timestamp,
                names,
                location,
                product,
                origin,
                status,
                recipients,
                lockedUntil,
                checks,
                sizeBytes,
                increment,
                retention,
                error);
    }

    BackupEntry withRetention(Optional<String> description) {
        return new BackupEntry(
                id,
                timestamp,
                tables,
                location,
                product,
                origin,
                status,
                recipients,
                lockedUntil,
                checks,
                sizeBytes,
                increment,
                description,
                error);
    }
}
