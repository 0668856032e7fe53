package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.retention.CalendarRule;
import dev.outrigger.backup.spi.TableName;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Demands for each backup that a calendar deletes, by each clock and each kind of period, the other backups that justify it. Shares no code
 * with the product: a period is its first day here.
 *
 * @param everCommitted a view of all backups
 * @param committedAt a view of their times by the clock of the store
 */
record CalendarChecks(
        Collection<Manifest> everCommitted, Map<BackupId, Instant> committedAt, Losses losses, Coverage coverage) {

    private record Unit(int places, TemporalAdjuster firstDay) {}

    /**
     * @param mayCount accepts the backups that the process may have taken for good ones
     * @param isNeeded accepts the tables of the deleted backup that were not dropped on purpose
     */
    void requireAllowed(
            CalendarRule rule, Manifest deleted, Predicate<Manifest> mayCount, Predicate<TableName> isNeeded) {
        BackupOrigin origin = deleted.origin().orElseThrow();
        List<Manifest> good = everCommitted.stream()
                .filter(other -> !other.id().equals(deleted.id()))
                .filter(other -> other.origin().orElseThrow().writer().equals(origin.writer()))
                .filter(other -> other.origin().orElseThrow().rule().equals(origin.rule()))
                .filter(mayCount)
                .filter(other -> !losses.isInterimFor(other, deleted))
                .toList();
        List<TableName> needed = tables(deleted).stream().filter(isNeeded).toList();
        List<Function<Manifest, Instant>> clocks = List.of(Manifest::timestamp, backup -> committedAt.get(backup.id()));
        for (Unit unit : List.of(
                new Unit(rule.periods().daily(), day -> day),
                new Unit(rule.periods().weekly(), DayOfWeek.MONDAY),
                new Unit(rule.periods().monthly(), TemporalAdjusters.firstDayOfMonth()),
                new Unit(rule.periods().yearly(), TemporalAdjusters.firstDayOfYear()))) {
            for (Function<Manifest, Instant> clock : clocks) {
                require(
                        deleted,
                        needed,
                        good,
                        unit.places(),
                        clock.andThen(
                                time -> time.atZone(rule.zone()).toLocalDate().with(unit.firstDay())));
            }
        }
        coverage.add(Coverage.Event.DELETIONS_BY_A_CALENDAR, 1);
        if (everCommitted.stream()
                .filter(other -> other.origin().orElseThrow().writer().equals(origin.writer()))
                .anyMatch(other -> losses.isInterimFor(other, deleted))) {
            coverage.add(Coverage.Event.DELETIONS_AFTER_A_LOST_DISK, 1);
        }
    }

    private static void require(
            Manifest deleted,
            List<TableName> needed,
            List<Manifest> good,
            int places,
            Function<Manifest, LocalDate> period) {
        LocalDate own = period.apply(deleted);
        List<Manifest> newer =
                good.stream().filter(other -> Checks.isNewer(other, deleted)).toList();
        long otherPeriods = newer.stream()
                .map(period)
                .filter(day -> !day.equals(own))
                .distinct()
                .count();
        if (newer.size() == good.size() && otherPeriods + 1 < places) {
            throw new Violation("a rule deletes the oldest backup while a place is free", deleted.id());
        }
        List<Manifest> beside =
                good.stream().filter(other -> period.apply(other).equals(own)).toList();
        if (otherPeriods < places && !isReplaced(deleted, needed, beside)) {
            throw new Violation("a rule deletes the backup of a period", deleted.id() + " of the one from " + own);
        }
    }

    private static boolean isReplaced(Manifest deleted, List<TableName> needed, List<Manifest> beside) {
        if (isCompleted(deleted)) {
            return beside.stream()
                    .anyMatch(other -> isCompleted(other)
                            && Checks.isNewer(other, deleted)
                            && tables(other).containsAll(needed));
        }
        List<Manifest> better = beside.stream()
                .filter(other -> isCompleted(other) || Checks.isNewer(other, deleted))
                .toList();
        return !better.isEmpty()
                && better.stream()
                        .flatMap(other -> tables(other).stream())
                        .toList()
                        .containsAll(needed);
    }

    private static boolean isCompleted(Manifest backup) {
        return backup.status() == ManifestStatus.COMPLETED;
    }

    private static List<TableName> tables(Manifest backup) {
        return backup.completedTables().stream().map(ManifestTable::name).toList();
    }
}
