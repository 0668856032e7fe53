package dev.outrigger.backup.internal.job.missing;

import dev.outrigger.backup.internal.job.missing.Expectation.Schedule;
import dev.outrigger.backup.internal.job.missing.Expectation.SigningKey;
import dev.outrigger.backup.internal.job.missing.Expectations.State;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting;
import java.util.List;
import java.util.function.Predicate;

/**
 * The settings of this process whose loss nothing else would show. A pause changes none of them.
 *
 * @param member the node id in a cluster; empty for a single node
 * @param scheduled the locations with a schedule of backups
 * @param wantsNoSchedule whether the operator has chosen it, if there is no schedule
 * @param wantsNoKey the same for the signing key
 */
public record WatchedSettings(
        String member, List<Location> scheduled, boolean wantsNoSchedule, boolean signs, boolean wantsNoKey) {

    /** Adds what the settings of the sidecar set to {@code none}. A host need not pass those on to its backups. */
    WatchedSettings with(BackupSettings ofSidecar) {
        Predicate<Setting> isNone = setting -> TypedValues.is(ofSidecar.values().getOrDefault(setting, ""), "none");
        return new WatchedSettings(
                member,
                scheduled,
                wantsNoSchedule || isNone.test(Setting.BACKUP_AT) || isNone.test(Setting.BACKUP_EVERY),
                signs,
                wantsNoKey || isNone.test(Setting.BACKUP_SIGNING_KEY_FILE));
    }

    /** Returns how many locations have got their schedule at this start. */
    long countNewSchedules(Expectations before) {
        return scheduled.stream()
                .map(location -> new Schedule(member, location))
                .filter(each -> !before.is(each, State.PRESENT) && !before.is(each, State.MISSING))
                .count();
    }

    /** Records which settings are present, and which have gone. Repeating it changes nothing. */
    Expectations applyTo(Expectations known, long newSchedules) {
        Expectations next = known;
        for (Location location : scheduled) {
            next = next.with(new Schedule(member, location), State.PRESENT);
        }
        List<Schedule> gone = known.all(Schedule.class)
                .filter(each -> each.member().equals(member) && !scheduled.contains(each.location()))
                .filter(each -> !known.is(each, State.ACCEPTED))
                .toList();
        // A schedule that has moved to another location is no loss.
        boolean isWanted = gone.size() <= newSchedules || (scheduled.isEmpty() && wantsNoSchedule);
        for (Schedule each : gone) {
            next = next.with(each, isWanted ? State.ACCEPTED : State.MISSING);
        }
        SigningKey key = new SigningKey(member);
        if (signs) {
            return next.with(key, State.PRESENT);
        }
        next = next.change(key, State.PRESENT, State.MISSING);
        return wantsNoKey ? next.change(key, State.MISSING, State.ACCEPTED) : next;
    }
}
