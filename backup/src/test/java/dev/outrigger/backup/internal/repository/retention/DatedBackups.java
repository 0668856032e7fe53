package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.VerificationName.Outcome;
import dev.outrigger.backup.internal.repository.context.Ownership;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import dev.outrigger.naming.LibraryNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Backups with dates, and what a policy keeps of them. */
final class DatedBackups {

    static final BackupPolicy POLICY = BackupPolicy.at(TestLocation.LOCATION);

    private DatedBackups() {}

    /**
     * @param traits its tables, one letter each, or none for {@code ab}. Then {@code %} if it is partial, {@code !} if it is damaged,
     *     {@code ~} if its series has damage, and {@code ?} if it has no rule
     */
    static WriterBackup backup(long sequence, Instant requested, Instant stored, String traits) {
        String letters = traits.replaceAll("[^a-z]", "");
        List<TableName> tables = (letters.isEmpty() ? "ab" : letters)
                .chars()
                .mapToObj(table -> new TableName(Character.toString(table)))
                .toList();
        boolean damaged = traits.contains("!");
        boolean suspect = traits.contains("~");
        return new WriterBackup(
                new BackupId("b" + sequence),
                sequence,
                traits.contains("?") ? Optional.empty() : Optional.of(TestLocation.RULE),
                0,
                tables,
                damaged ? Optional.of(Outcome.DAMAGED) : Optional.empty(),
                suspect ? Optional.empty() : Optional.of(damaged ? Set.copyOf(tables) : Set.of()),
                Optional.empty(),
                Optional.empty(),
                suspect,
                false,
                traits.contains("%"),
                new BackupTimes(requested, Optional.of(stored)),
                Optional.empty(),
                Ownership.Standing.OWN);
    }

    /** Returns the reasons of the backups that stay, by their sequence numbers. */
    static SortedMap<Long, String> kept(BackupPolicy policy, List<WriterBackup> backups) {
        Map<BackupId, RetentionDecision> decisions = Retention.decide(
                RetentionRule.of(policy), backups, LibraryNames.unchanged(), Location.parse("s3://bucket/backups"));
        SortedMap<Long, String> reasons = new TreeMap<>();
        for (WriterBackup backup : backups) {
            if (decisions.get(backup.id()) instanceof RetentionDecision.Keep keep) {
                reasons.put(backup.sequence(), keep.reason());
            }
        }
        return reasons;
    }
}
