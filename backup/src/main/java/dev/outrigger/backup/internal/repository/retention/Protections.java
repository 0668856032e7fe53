package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.retention.KeepReason.AmongForeign;
import dev.outrigger.backup.internal.repository.retention.KeepReason.BeforeChange;
import dev.outrigger.backup.internal.repository.retention.KeepReason.BeforeNotice;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Calendar;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Held;
import dev.outrigger.backup.internal.repository.retention.KeepReason.LastCopy;
import dev.outrigger.backup.internal.repository.retention.KeepReason.NoRule;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Recent;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Young;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Everything that keeps a backup among a given set of backups. Each protection returns the backups that it keeps, and looks at no other
 * protection. If several keep a backup, the first in the list gives the reason. Stateless.
 */
final class Protections {

    private Protections() {}

    /** Returns the backups that a rule must not delete, whatever their age. */
    static Map<BackupId, KeepReason> fromRule(RetentionRule rule, List<WriterBackup> newestFirst) {
        List<WriterBackup> ofRule =
                newestFirst.stream().filter(backup -> backup.isOf(rule)).toList();
        Map<BackupId, LastCopy> lastCopies = LastCopies.among(newestFirst);
        Map<BackupId, KeepReason> recent = recent(rule, ofRule);
        return firstOf(List.of(
                ofOtherRules(rule, newestFirst),
                beforeChange(newestFirst),
                calendar(rule, ofRule, id -> Optional.ofNullable(recent.containsKey(id) ? null : lastCopies.get(id))),
                recent,
                lastCopies,
                held(newestFirst),
                beforeNotice(newestFirst)));
    }

    /** Returns the backups that an operator's request deletes only with a confirmation. */
    static Map<BackupId, KeepReason> fromRequest(List<WriterBackup> newestFirst) {
        Map<Boolean, List<WriterBackup>> foreign =
                newestFirst.stream().collect(Collectors.partitioningBy(WriterBackup::isForeign));
        return firstOf(List.of(
                beforeChange(newestFirst),
                held(newestFirst),
                wrap(LastCopies.among(foreign.getOrDefault(true, List.of())), AmongForeign::new),
                LastCopies.among(foreign.getOrDefault(false, List.of()))));
    }

    private static Map<BackupId, KeepReason> ofOtherRules(RetentionRule rule, List<WriterBackup> backups) {
        return each(backups, backup -> backup.isOf(rule) ? Optional.empty() : Optional.of(new NoRule(backup.rule())));
    }

    private static Map<BackupId, KeepReason> beforeChange(List<WriterBackup> backups) {
        return each(backups, backup -> backup.copyBeforeChange().map(BeforeChange::new));
    }

    private static Map<BackupId, KeepReason> held(List<WriterBackup> newestFirst) {
        Map<BackupId, KeepReason> reasons = new HashMap<>();
        newestFirst.stream()
                .filter(backup -> backup.hold().isPresent())
                .collect(Collectors.groupingBy(WriterBackup::hold))
                .forEach((hold, held) -> reasons.putAll(wrap(LastCopies.among(held), Held::new)));
        return reasons;
    }

    private static Map<BackupId, KeepReason> calendar(
            RetentionRule rule, List<WriterBackup> newestFirst, Function<BackupId, Optional<LastCopy>> lastCopy) {
        Map<BackupId, KeepReason> reasons = new HashMap<>();
        rule.calendar()
                .ifPresent(calendar -> calendar.kept(newestFirst)
                        .forEach((id, periods) -> reasons.put(id, new Calendar(periods, lastCopy.apply(id)))));
        return reasons;
    }

    private static Map<BackupId, KeepReason> recent(RetentionRule rule, List<WriterBackup> newestFirst) {
        Map<BackupId, KeepReason> reasons = new HashMap<>();
        long newerGood = 0;
        for (WriterBackup backup : newestFirst) {
            if (newerGood < rule.newerBackups()) {
                reasons.put(backup.id(), new Recent(rule, newerGood));
            }
            newerGood += backup.isDamaged() ? 0 : 1;
        }
        return reasons;
    }

    private static Map<BackupId, KeepReason> beforeNotice(List<WriterBackup> backups) {
        return each(
                backups,
                backup -> backup.standing() == Standing.FROZEN ? Optional.of(new BeforeNotice()) : Optional.empty());
    }

    /**
     * Returns the backups that are too young for a rule. Their age comes from the times at which the store received their manifests and that
     * of the newest backup, so the clock of this node does not matter.
     */
    static Map<BackupId, KeepReason> young(RetentionRule rule, List<WriterBackup> newestFirst) {
        Optional<Instant> latest = newestFirst.stream().findFirst().flatMap(WriterBackup::storedAt);
        return each(newestFirst, backup -> {
            Optional<Duration> age =
                    backup.storedAt().flatMap(stored -> latest.map(end -> Duration.between(stored, end)));
            return rule.minAge()
                    .filter(min -> age.isEmpty() || age.get().compareTo(min) < 0)
                    .map(min -> new Young(min, age.isPresent()));
        });
    }

    static Map<BackupId, KeepReason> firstOf(List<Map<BackupId, ? extends KeepReason>> protections) {
        Map<BackupId, KeepReason> first = new HashMap<>();
        protections.forEach(reasons -> reasons.forEach(first::putIfAbsent));
        return first;
    }

    private static <R extends KeepReason> Map<BackupId, KeepReason> wrap(
            Map<BackupId, R> reasons, Function<R, KeepReason> wrapper) {
        return reasons.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, reason -> wrapper.apply(reason.getValue())));
    }

    private static Map<BackupId, KeepReason> each(
            List<WriterBackup> backups, Function<WriterBackup, Optional<KeepReason>> protection) {
        Map<BackupId, KeepReason> reasons = new HashMap<>();
        backups.forEach(backup -> protection.apply(backup).ifPresent(reason -> reasons.put(backup.id(), reason)));
        return reasons;
    }
}
