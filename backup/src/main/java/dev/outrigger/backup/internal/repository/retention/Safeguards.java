package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.retention.KeepReason.EarlierRule;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Safeguard;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Safeguarded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Keeps backups while something looks wrong, whatever the rule says: the rule has become stricter, a table has shrunk, or there was a
 * restore. Immutable.
 *
 * @param widest the {@linkplain KeepRecord#widest recorded rule}; empty if it keeps all backups
 */
public record Safeguards(Optional<RetentionRule> widest, ShrunkTables shrunk, RestoreProtection restores) {

    /**
     * Returns all safeguards of each backup that has any.
     *
     * @param newestFirst the backups that count
     * @param keptBy returns the backups that a rule keeps
     */
    Map<BackupId, KeepReason> kept(
            List<WriterBackup> newestFirst, Function<RetentionRule, Map<BackupId, KeepReason>> keptBy) {
        Map<BackupId, List<Safeguard>> found = new HashMap<>();
        BiConsumer<BackupId, Safeguard> add = (id, safeguard) ->
                found.computeIfAbsent(id, any -> new ArrayList<>()).add(safeguard);
        widest.ifPresentOrElse(
                rule -> keptBy.apply(rule)
                        .forEach((id, reason) -> add.accept(id, new EarlierRule(Optional.of(reason)))),
                () -> newestFirst.forEach(backup -> add.accept(backup.id(), new EarlierRule(Optional.empty()))));
        shrunk.falls(newestFirst).forEach(fall -> fall.kept().forEach(add));
        restores.kept(newestFirst).forEach(add);
        Map<BackupId, KeepReason> reasons = new HashMap<>();
        found.forEach((id, all) -> reasons.put(id, new Safeguarded(all)));
        return reasons;
    }
}
