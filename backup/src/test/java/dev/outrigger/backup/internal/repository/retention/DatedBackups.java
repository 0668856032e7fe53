package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.TableSizes;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Backups with dates, and what a policy keeps of them. */
final class DatedBackups {

    static final BackupPolicy POLICY = BackupPolicy.at(TestLocation.LOCATION);

    private DatedBackups() {}

    /**
     * @param traits its tables, one letter each, or none for {@code ab}. Then {@code %} if it is partial, {@code !} if it is damaged,
     *     {@code ~} if its series has damage, and {@code ?} if it has no rule
     */
    static WriterBackup backup(long sequence, Instant requested, Instant stored, String traits) {
        return backup(sequence, requested, stored, traits, TableSizes.NEGLIGIBLE);
    }

    static WriterBackup backup(long sequence, Instant requested, Instant stored, String traits, TableSizes sizes) {
        String letters = traits.replaceAll("[^a-z]", "");
        List<TableName> tables = (letters.isEmpty() ? "ab" : letters)
                .chars()
                .mapToObj(table -> new TableName(Character.toString(table)))
                .toList();
        boolean damaged = traits.contains("!");
        boolean suspect = traits.contains("~");
        Optional<RuleName> rule = traits.contains("?") ? Optional.empty() : Optional.of(TestLocation.RULE);
        return new WriterBackup(
                contents(sequence, requested, rule, tables, traits.contains("%")),
                sizes,
                checks(sequence, false, damaged),
                suspect ? Optional.empty() : Optional.of(damaged ? Set.copyOf(tables) : Set.of()),
                suspect,
                Optional.of(stored),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BackupOwnership.Standing.OWN);
    }

    static BackupContents contents(
            long sequence, Instant requested, Optional<RuleName> rule, List<TableName> tables, boolean isPartial) {
        return new BackupContents(
                new BackupId("b" + sequence),
                requested,
                Optional.of(new BackupOrigin(new WriterName(TestLocation.NODE), sequence, rule, Optional.empty())),
                TestLocation.PRODUCT,
                tables,
                isPartial,
                Recipients.NONE,
                0,
                Optional.empty());
    }

    static VerificationHistory checks(long sequence, boolean passed, boolean damaged) {
        return new VerificationHistory(Stream.of(Outcome.VERIFIED, Outcome.DAMAGED)
                .filter(outcome -> outcome.isFine() ? passed : damaged)
                .map(outcome -> new VerificationRecordName(new BackupId("b" + sequence), outcome, Instant.EPOCH, "0"))
                .toList());
    }

    /** Returns the reasons of the backups that stay, by their sequence numbers. */
    static SortedMap<Long, String> kept(BackupPolicy policy, List<WriterBackup> backups) {
        Map<BackupId, RetentionDecision> decisions = Retention.decide(RetentionRule.of(policy), backups);
        RetentionText text = new RetentionText(AdminApi.withoutPrefix(), Location.parse("s3://bucket/backups"));
        SortedMap<Long, String> reasons = new TreeMap<>();
        for (WriterBackup backup : backups) {
            if (decisions.get(backup.id()) instanceof RetentionDecision.Keep keep) {
                reasons.put(backup.sequence(), text.withAdvice(keep.reason()));
            }
        }
        return reasons;
    }
}
