package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Foreign;
import dev.outrigger.backup.internal.repository.retention.KeepReason.NoRule;
import dev.outrigger.backup.internal.repository.retention.KeepReason.WithoutInterim;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision.Delete;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision.Keep;
import dev.outrigger.backup.spi.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which backups of a writer a rule may delete: those that neither the {@link Protections} nor the {@link Safeguards} keep. Only the backups of the node's present
 * data count and expire, as their {@link Standing} tells.
 *
 * <p>A backup that may be empty, or that a copy of the node may have made, displaces no other one. The whole decision therefore runs with and
 * without such backups, and a backup stays if any run keeps it.
 *
 * <p>Order comes from sequence numbers. Dates matter only to the calendar and to the age. Stateless.
 */
public final class Retention {

    private Retention() {}

    /**
     * Decides about all backups of a writer, whatever their age.
     *
     * @param rule that is applied; empty for none
     * @param backups all backups of one writer, in any order
     * @return the decisions, for the newest backup first
     */
    public static Map<BackupId, RetentionDecision> decide(Optional<RetentionRule> rule, List<WriterBackup> backups) {
        return decide(rule, backups, false);
    }

    /**
     * Decides like {@link #decide}, and also keeps the backups that are too young for the rule.
     *
     * @param backups with the times of the store
     */
    public static Map<BackupId, RetentionDecision> decideWithAge(
            Optional<RetentionRule> rule, List<WriterBackup> backups) {
        return decide(rule, backups, true);
    }

    private static Map<BackupId, RetentionDecision> decide(
            Optional<RetentionRule> rule, List<WriterBackup> backups, boolean withAge) {
        List<WriterBackup> newestFirst =
                backups.stream().sorted(WriterBackup.NEWEST_FIRST).toList();
        List<WriterBackup> counted =
                newestFirst.stream().filter(backup -> !backup.isForeign()).toList();
        Map<BackupId, KeepReason> kept =
                rule.map(known -> keptWithSafeguards(known, counted, withAge)).orElse(Map.of());
        Map<BackupId, RetentionDecision> decisions = new LinkedHashMap<>();
        for (WriterBackup backup : newestFirst) {
            KeepReason reason = backup.isForeign() ? new Foreign() : kept.get(backup.id());
            if (reason != null) {
                decisions.put(backup.id(), new Keep(reason));
            } else {
                decisions.put(
                        backup.id(), rule.isPresent() ? new Delete(rule.get()) : new Keep(new NoRule(backup.rule())));
            }
        }
        return decisions;
    }

    private static Map<BackupId, KeepReason> keptWithSafeguards(
            RetentionRule rule, List<WriterBackup> counted, boolean withAge) {
        return Protections.firstOf(List.of(
                kept(rule, counted, withAge),
                rule.safeguards()
                        .map(safeguards -> safeguards.kept(counted, earlier -> kept(earlier, counted, withAge)))
                        .orElse(Map.of())));
    }

    private static Map<BackupId, KeepReason> kept(RetentionRule rule, List<WriterBackup> counted, boolean withAge) {
        Function<List<WriterBackup>, Map<BackupId, KeepReason>> run = backups -> Protections.firstOf(
                List.of(Protections.fromRule(rule, backups), withAge ? Protections.young(rule, backups) : Map.of()));
        List<WriterBackup> own = withoutRivals(counted);
        return Protections.firstOf(List.of(
                withAndWithoutInterim(counted, run),
                own.size() < counted.size() ? withAndWithoutInterim(own, run) : Map.of()));
    }

    /**
     * Runs a decision with all backups, and for each loss without its and later interim backups. Interim backups may be empty or real, and
     * those of one loss may be real while those of the next are empty.
     *
     * @return the backups that any run keeps
     */
    private static Map<BackupId, KeepReason> withAndWithoutInterim(
            List<WriterBackup> newestFirst, Function<List<WriterBackup>, Map<BackupId, KeepReason>> run) {
        Map<BackupId, KeepReason> kept = new HashMap<>(run.apply(newestFirst));
        for (long loss : newestFirst.stream()
                .flatMap(backup -> backup.loss().stream())
                .collect(Collectors.toCollection(TreeSet::new))) {
            List<WriterBackup> others = newestFirst.stream()
                    .filter(backup -> backup.loss().filter(own -> own >= loss).isEmpty())
                    .toList();
            if (!others.stream().allMatch(backup -> kept.containsKey(backup.id()))) {
                boolean isLatest = !others.contains(newestFirst.get(0));
                run.apply(others).forEach((id, reason) -> kept.putIfAbsent(id, new WithoutInterim(reason, isLatest)));
            }
        }
        return kept;
    }

    /** Leaves out each backup that a dismissal has adopted if it is newer than a backup of another standing, which it could displace. */
    private static List<WriterBackup> withoutRivals(List<WriterBackup> newestFirst) {
        long oldestOwn = newestFirst.stream()
                .filter(backup -> backup.standing() != Standing.DISMISSED)
                .mapToLong(WriterBackup::sequence)
                .min()
                .orElse(Long.MAX_VALUE);
        return newestFirst.stream()
                .filter(backup -> backup.standing() != Standing.DISMISSED || backup.sequence() < oldestOwn)
                .toList();
    }

    /**
     * Tells why a backup must not be deleted by mistake, whether it is new or old. An operator may still want that.
     *
     * @param backups all backups of one writer, in any order
     * @return empty if others have copies of all its tables that are as good
     */
    public static Optional<KeepReason> lastCopy(WriterBackup backup, List<WriterBackup> backups) {
        List<WriterBackup> othersFirst = new ArrayList<>(backups);
        othersFirst.remove(backup);
        othersFirst.add(backup); // As if it were the oldest, so that any other copy counts before its own.
        return Optional.ofNullable(lastCopies(othersFirst).get(backup.id()));
    }

    /** Returns the backups that have a copy of a table which must stay, and the reason. */
    public static Map<BackupId, KeepReason> lastCopies(List<WriterBackup> newestFirst) {
        return withAndWithoutInterim(newestFirst, Protections::fromRequest);
    }

    /**
     * Finds the newest backup with a table that is or may be damaged, and of which no newer backup has a good copy.
     *
     * @param backups all backups of one writer, in any order
     * @return that backup, reduced to such tables
     */
    public static Optional<WriterBackup> unreplacedDamage(List<WriterBackup> backups) {
        Set<TableName> good = new HashSet<>();
        for (WriterBackup backup :
                backups.stream().sorted(WriterBackup.NEWEST_FIRST).toList()) {
            backup.tables().stream().filter(backup::isGood).forEach(good::add);
            if (backup.checks().isDamaged() && !good.containsAll(backup.tables())) {
                return Optional.of(backup.without(good));
            }
        }
        return Optional.empty();
    }
}
