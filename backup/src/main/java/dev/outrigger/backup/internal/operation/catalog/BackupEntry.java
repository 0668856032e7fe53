package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.IncrementalSummary;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A backup in a list. Unlike retention, which stops at a manifest that it cannot read, a list also shows such a backup.
 *
 * @param location where the backup was found, in canonical form
 * @param contents empty if the manifest is corrupt or unread
 * @param lockedUntil until when the store protects the backup at this location, if it does
 * @param checks what verifications and test restores have found
 * @param retention when a rule may delete the backup, for people; empty for backups of other writers
 * @param error why the store has not returned the manifest, which may be intact
 */
public record BackupEntry(
        BackupId id,
        String location,
        Optional<BackupContents> contents,
        Optional<Instant> lockedUntil,
        VerificationHistory checks,
        Optional<String> retention,
        Optional<String> error) {

    public static BackupEntry of(Manifest manifest, String location, Optional<Instant> lockedUntil) {
        return of(BackupContents.of(manifest), location, lockedUntil);
    }

    public static BackupEntry of(BackupContents contents, String location, Optional<Instant> lockedUntil) {
        return new BackupEntry(
                contents.id(),
                location,
                Optional.of(contents),
                lockedUntil,
                VerificationHistory.NONE,
                Optional.empty(),
                Optional.empty());
    }

    static BackupEntry withoutManifest(BackupId id, String location, Optional<String> error) {
        return new BackupEntry(
                id, location, Optional.empty(), Optional.empty(), VerificationHistory.NONE, Optional.empty(), error);
    }

    /** Returns the entry with the results of its verifications. They do not count if the manifest cannot be read. */
    BackupEntry with(VerificationHistory results) {
        return contents.isEmpty()
                ? this
                : new BackupEntry(id, location, contents, lockedUntil, results, retention, error);
    }

    public BackupEntry withTables(List<TableName> names) {
        return new BackupEntry(
                id, location, contents.map(known -> known.withTables(names)), lockedUntil, checks, retention, error);
    }

    BackupEntry withRetention(Optional<String> description) {
        return new BackupEntry(id, location, contents, lockedUntil, checks, description, error);
    }

    public EntryStatus status() {
        if (contents.isEmpty()) {
            return error.isPresent() ? EntryStatus.UNREAD : EntryStatus.CORRUPT;
        }
        if (checks.isDamaged()) {
            return EntryStatus.DAMAGED;
        }
        return contents.get().isPartial() ? EntryStatus.PARTIAL : EntryStatus.COMPLETED;
    }

    /** Tells whether the backup is known to have all tables that its node had. */
    public boolean hasAllTables() {
        return status() == EntryStatus.COMPLETED && contents.orElseThrow().isOfAllTables();
    }

    public Optional<Instant> timestamp() {
        return contents.map(BackupContents::time);
    }

    /** Returns the timestamp of a backup whose manifest was read. */
    public Instant time() {
        return timestamp().orElseThrow();
    }

    public List<TableName> tables() {
        return contents.map(BackupContents::tables).orElse(List.of());
    }

    public Optional<HostProduct> product() {
        return contents.map(BackupContents::product);
    }

    public Recipients recipients() {
        return contents.map(BackupContents::recipients).orElse(Recipients.NONE);
    }

    public Optional<BackupOrigin> origin() {
        return contents.flatMap(BackupContents::origin);
    }

    public Optional<WriterName> writer() {
        return origin().map(BackupOrigin::writer);
    }

    public long sequence() {
        return contents.map(BackupContents::sequence).orElse(0L);
    }

    public Optional<LineageStamp> stamp() {
        return contents.flatMap(BackupContents::stamp);
    }

    public Optional<IncrementalSummary> increment() {
        return contents.flatMap(BackupContents::increment);
    }

    public Optional<SeriesId> series() {
        return contents.flatMap(BackupContents::series);
    }

    public Optional<Long> sizeBytes() {
        return contents.map(BackupContents::sizeBytes);
    }

    public Optional<Instant> verifiedAt() {
        return checks.valid().map(VerificationRecordName::time);
    }

    /** Writes {@code size_bytes, added_bytes, series}. A full backup has added all its bytes. */
    public void writeSizes(JsonWriter json) {
        Optional<Long> added = increment().map(IncrementalSummary::addedBytes).or(this::sizeBytes);
        json.anyField("size_bytes", sizeBytes().orElse(null))
                .anyField("added_bytes", added.orElse(null))
                .field("series", series().map(SeriesId::value).orElse(null));
    }
}
