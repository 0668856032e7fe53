package dev.outrigger.backup;

import dev.outrigger.backup.internal.context.JobRestrictions;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.repository.retention.KeepSetting;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PlannedTimes;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The operator's settings for the backup policy. A later value replaces an earlier one. Used by one thread. */
final class OperatorPolicy {

    private static final Log LOG = Log.of("outrigger.backup");

    /** The names of the settings that were given, other than the pause. */
    private final Set<String> given = new TreeSet<>();

    private final Value<Location> location = new Value<>();
    private final Value<String> at = new Value<>();
    private final Value<Duration> every = new Value<>();
    private final Value<ZoneId> zone = new Value<>();
    private final Value<String> verifyAt = new Value<>();
    private final Value<String> proveAt = new Value<>();
    private final Value<Duration> randomDelay = new Value<>();
    private final Value<Duration> latestDelay = new Value<>();
    private final Value<Integer> keepLast = new Value<>();
    private final Value<Duration> keepFor = new Value<>();
    private final Map<KeepSetting, Value<String>> periods = new EnumMap<>(KeepSetting.class);
    private final Value<Integer> seriesLength = new Value<>();
    private final Value<Set<TableName>> mayShrink = new Value<>();
    private boolean paused;
    private boolean ambiguousUnit;

    /**
     * Returns a policy with the values of some settings in place of its own.
     *
     * @throws IllegalArgumentException with the name of the setting, if a value is not valid
     */
    static BackupPolicy apply(BackupPolicy policy, Settings settings) {
        OperatorPolicy values = new OperatorPolicy();
        values.read(settings);
        return values.change(policy, policy.location());
    }

    /** @throws IllegalArgumentException with the name of the setting, if a value is not valid */
    void read(Settings settings) {
        location.read(settings, Setting.BACKUP_LOCATION, Location::parse, (policy, any) -> {});
        readSchedule(settings);
        zone.read(settings, Setting.BACKUP_TIME_ZONE, OperatorPolicy::zone, BackupPolicy::timeZone);
        verifyAt.read(settings, Setting.BACKUP_VERIFY_AT, String::strip, BackupPolicy::verifyAt);
        proveAt.read(settings, Setting.BACKUP_PROVE_AT, String::strip, BackupPolicy::proveAt);
        randomDelay.read(
                settings,
                Setting.BACKUP_RANDOM_DELAY,
                OperatorPolicy::duration,
                (policy, delay) -> policy.backupAt("@daily", delay));
        latestDelay.read(settings, Setting.BACKUP_LATEST_DELAY, OperatorPolicy::duration, BackupPolicy::latestDelay);
        keepLast.read(settings, Setting.BACKUP_KEEP_LAST, Integer::valueOf, BackupPolicy::keepLast);
        keepFor.read(settings, Setting.BACKUP_KEEP_FOR, OperatorPolicy::age, BackupPolicy::keepFor);
        for (KeepSetting period : KeepSetting.periods()) {
            periods.computeIfAbsent(period, any -> new Value<>())
                    .read(settings, period.setting(), text -> text, period::addTo);
        }
        mayShrink.read(settings, Setting.BACKUP_MAY_SHRINK, OperatorPolicy::tables, (policy, any) -> {});
        seriesLength.read(settings, Setting.BACKUP_INCREMENTAL, Integer::valueOf, BackupPolicy::incremental);
        settings.ifSet(Setting.BACKUP_PAUSED, word -> paused = !TypedValues.is(word, "none") && TypedValues.flag(word));
    }

    /** Reads {@code backup-every} and {@code backup-at}. Setting one of them clears the other. */
    private void readSchedule(Settings settings) {
        boolean hasInterval = every.read(
                settings,
                Setting.BACKUP_EVERY,
                this::interval,
                (policy, interval) -> policy.backupEvery(interval, Duration.ZERO));
        if (hasInterval) {
            at.set(Optional.empty());
        }
        if (at.read(settings, Setting.BACKUP_AT, String::strip, BackupPolicy::backupAt)) {
            every.set(Optional.empty());
            if (hasInterval) {
                LOG.warn("backup-every is ignored, since backup-at is set too. Remove one of them");
            }
        }
    }

    private Duration interval(String text) {
        ambiguousUnit = text.strip().matches("\\d+\\s*m");
        return duration(text);
    }

    boolean isEmpty() {
        return given.isEmpty();
    }

    /** Tells whether the operator has set the schedule of backups, if only to {@code none}. */
    boolean setsSchedule() {
        return at.isSet || every.isSet;
    }

    boolean paused() {
        return paused;
    }

    /** Returns the location that the operator has named. */
    Optional<Location> location() {
        return location.value;
    }

    /**
     * Changes the policy of the host, or makes one.
     *
     * @throws IllegalArgumentException if it is not clear which location is meant, or the values do not fit together
     */
    ConfiguredPolicies applyTo(List<BackupPolicy> ofHost, List<Location> roots) {
        if (isEmpty()) {
            return new ConfiguredPolicies(ofHost, paused);
        }
        String names = String.join(", ", given);
        if (ofHost.size() > 1) {
            throw new IllegalArgumentException("Cannot apply " + names + ": the host has " + ofHost.size()
                    + " backup policies, and it is not clear which one is meant."
                    + " Remove that from the settings, and change the policy in the host's code.");
        }
        if (location()
                .filter(named -> roots.stream().noneMatch(root -> root.contains(named)))
                .isPresent()) {
            throw new InvalidValueException(
                    "backup-location: '" + location().orElseThrow() + "'",
                    "at or under one of the roots " + roots + "; backup-roots replaces them");
        }
        String where = location()
                .map(Location::toString)
                .or(() -> ofHost.stream().findFirst().map(BackupPolicy::location))
                .or(() -> roots.size() == 1 ? Optional.of(roots.get(0).toString()) : Optional.empty())
                .orElseThrow(() ->
                        new InvalidValueException("backup-location: none", "the directory or bucket for " + names));
        BackupPolicy code = ofHost.isEmpty() ? BackupPolicy.at(where) : ofHost.get(0);
        BackupPolicy policy = change(code, where);

        try {
            return new ConfiguredPolicies(List.of(policy), paused, ambiguousUnit, new JobRestrictions());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + ". Set backup-at, backup-every or backup-keep-last, or backup-keep-for=none", e);
        }
    }

    /** Returns a policy with the operator's values in place of its own. */
    BackupPolicy change(BackupPolicy code, String where) {
        PlannedTimes times = code.times();
        BackupPolicy policy = new BackupPolicy(
                where,
                code.rule(),
                every.over(code.backupInterval()),
                randomDelay.over(code.jitter(), Duration.ZERO),
                // These two intervals have no setting of their own, so "none" removes them too.
                verifyAt.isSet ? Optional.empty() : code.verifyEvery(),
                proveAt.isSet ? Optional.empty() : code.proveEvery(),
                count(keepLast, code.keepLast()),
                keepFor.over(code.keepFor()),
                count(seriesLength, code.seriesLength()),
                new PlannedTimes(
                        zone.isSet ? zone.value.or(() -> Optional.of(ZoneId.of("UTC"))) : times.chosenZone(),
                        at.over(times.backups()),
                        verifyAt.over(times.verifications()),
                        proveAt.over(times.rehearsals()),
                        latestDelay.over(times.latestDelay()),
                        verifyAt.isSet ? verifyAt.value.isPresent() : times.verifiesByDefault()),
                code.keepPeriods(),
                mayShrink.over(code.shrinkingTables(), Set.of()));
        for (Map.Entry<KeepSetting, Value<String>> period : periods.entrySet()) {
            if (period.getValue().isSet) {
                policy = period.getKey().addTo(policy, period.getValue().value.orElse("0"));
            }
        }
        return policy;
    }

    private static OptionalInt count(Value<Integer> count, OptionalInt ofCode) {
        return count.isSet ? count.value.map(OptionalInt::of).orElse(OptionalInt.empty()) : ofCode;
    }

    /** Parses a duration, which needs a unit. A 12 meant as hours would make a backup every 12 seconds, and soon displace all older backups. */
    private static Duration duration(String text) {
        if (text.strip().matches("\\+?0*[1-9]\\d*")) {
            throw new InvalidValueException("the unit is not clear", "s, m, h or d after the number");
        }
        return TypedValues.duration(text).orElseThrow(() -> new IllegalArgumentException("no duration"));
    }

    /**
     * Parses an age. Refuses {@code 30} and {@code 6m}, which other tools read as days and months. As seconds and minutes, they would delete nearly
     * all backups.
     */
    private static Duration age(String text) {
        if (text.strip().matches("\\+?\\d+ ?m?")) {
            throw new InvalidValueException("the unit is not clear", "hours or days, such as 36h or 180d");
        }
        return duration(text);
    }

    private static Set<TableName> tables(String text) {
        return TypedValues.list(text).stream().map(TableName::new).collect(Collectors.toSet());
    }

    private static ZoneId zone(String text) {
        try {
            return ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                    .filter(id -> TypedValues.is(text, id))
                    .findFirst()
                    .orElse(text));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("no time zone", e);
        }
    }

    /** A value that the operator has set, has removed with {@code none}, or has left to the host. */
    private final class Value<T> {

        private boolean isSet;
        private Optional<T> value = Optional.empty();

        /**
         * Returns whether these settings have a value other than {@code none}.
         *
         * @param setter is tried on a sample policy, so that a bad value fails while the error can still name the setting
         */
        boolean read(
                Settings settings, Setting setting, Function<String, T> parser, BiConsumer<BackupPolicy, T> setter) {
            settings.ifSet(setting, text -> {
                set(TypedValues.is(text, "none") ? Optional.empty() : Optional.of(parser.apply(text)));
                value.ifPresent(parsed -> setter.accept(BackupPolicy.at("s3://example"), parsed));
                given.add(BackupSettings.name(setting));
            });
            return settings.value(setting).isPresent() && value.isPresent();
        }

        void set(Optional<T> newValue) {
            isSet = true;
            value = newValue;
        }

        Optional<T> over(Optional<T> ofCode) {
            return isSet ? value : ofCode;
        }

        T over(T ofCode, T ifRemoved) {
            return over(Optional.of(ofCode)).orElse(ifRemoved);
        }
    }
}
