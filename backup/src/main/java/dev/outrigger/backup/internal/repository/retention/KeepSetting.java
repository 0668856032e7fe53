package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.host.calendar.DurationText;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of an operator that decide which backups stay. Their values are texts that the settings accept, in one spelling each. */
public enum KeepSetting {
    LAST(Setting.BACKUP_KEEP_LAST),
    FOR(Setting.BACKUP_KEEP_FOR),
    DAILY(Setting.BACKUP_KEEP_DAILY),
    WEEKLY(Setting.BACKUP_KEEP_WEEKLY),
    MONTHLY(Setting.BACKUP_KEEP_MONTHLY),
    YEARLY(Setting.BACKUP_KEEP_YEARLY),
    TIME_ZONE(Setting.BACKUP_TIME_ZONE);

    static final String NONE = "none";

    private static final String UTC = "UTC";

    private final Setting setting;

    KeepSetting(Setting setting) {
        this.setting = setting;
    }

    /** Returns the settings whose value is a number of calendar periods, such as days. */
    public static Set<KeepSetting> periods() {
        return EnumSet.complementOf(EnumSet.of(LAST, FOR, TIME_ZONE));
    }

    /** Returns the setting with a name such as {@code backup-keep-last}. */
    public static Optional<KeepSetting> named(String key) {
        return Stream.of(values()).filter(setting -> setting.key().equals(key)).findFirst();
    }

    /** Returns the settings with these names, and ignores the names of other settings. */
    public static Set<KeepSetting> among(Set<String> keys) {
        return keys.stream().flatMap(key -> named(key).stream()).collect(Collectors.toUnmodifiableSet());
    }

    public Setting setting() {
        return setting;
    }

    /** Returns the name that an operator types, which is also the name in a {@link KeepRecord}. */
    public String key() {
        return BackupSettings.name(setting);
    }

    /** Returns the setting with a number, as an operator types it: {@code backup-keep-last=3}. */
    String with(long count) {
        return key() + "=" + count;
    }

    /** Returns {@link #FOR} with an age, as an operator types it: {@code backup-keep-for=7d}. */
    static String forAge(Duration age) {
        return FOR.key() + "=" + DurationText.of(age);
    }

    /** Returns the value of a policy that does not have this setting. */
    String defaultValue() {
        return this == TIME_ZONE ? UTC : NONE;
    }

    String valueIn(BackupPolicy policy) {
        ZoneId zone = policy.times().zone();
        return switch (this) {
            case LAST -> count(policy.keepLast().orElse(0));
            case FOR -> policy.keepFor().map(DurationText::of).orElse(NONE);
            case DAILY -> count(policy.keepPeriods().daily());
            case WEEKLY -> count(policy.keepPeriods().weekly());
            case MONTHLY -> count(policy.keepPeriods().monthly());
            case YEARLY -> count(policy.keepPeriods().yearly());
            case TIME_ZONE -> CalendarRule.isUtc(zone) ? UTC : zone.getId();
        };
    }

    private static String count(int count) {
        return count == 0 ? NONE : Integer.toString(count);
    }

    /**
     * Returns a policy with this value. The default value changes nothing, so it cannot remove a value that the policy has.
     *
     * @throws IllegalArgumentException if the value is not valid
     */
    public BackupPolicy addTo(BackupPolicy policy, String value) {
        if (value.equals(defaultValue())) {
            return policy;
        }
        try {
            return switch (this) {
                case LAST -> policy.keepLast(Integer.parseInt(value));
                case FOR -> policy.keepFor(TypedValues.duration(value).orElseThrow(IllegalArgumentException::new));
                case DAILY -> policy.keepDaily(Integer.parseInt(value));
                case WEEKLY -> policy.keepWeekly(Integer.parseInt(value));
                case MONTHLY -> policy.keepMonthly(Integer.parseInt(value));
                case YEARLY -> policy.keepYearly(Integer.parseInt(value));
                case TIME_ZONE -> policy.timeZone(ZoneId.of(value));
            };
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
