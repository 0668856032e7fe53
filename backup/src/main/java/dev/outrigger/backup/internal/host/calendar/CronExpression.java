package dev.outrigger.backup.internal.host.calendar;

import dev.outrigger.internal.text.InvalidValueException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Year;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The days and the times of day that a cron expression names, with the syntax and the meaning of a CronJob of Kubernetes. It knows no time
 * zone. Immutable.
 */
public final class CronExpression {

    private static final String FORM =
            "a time such as 02:00, or the five fields minute, hour, day, month and weekday, such as '0 2 * * 1-5'";

    private static final Pattern TIME_OF_DAY = Pattern.compile("(\\d{1,2}):(\\d\\d)(?::00)?");
    private static final Pattern UNRESTRICTED = Pattern.compile("(^|,)[*?](/0*1)?(,|$)");
    private static final Pattern EVERY = Pattern.compile("[*?](/0*1)?|0/0*1");
    private static final Pattern STEP_WITHIN_DAY = Pattern.compile("[*?0]/0*(1?\\d|2[0-3])");
    private static final Year LEAP_YEAR = Year.of(2000);

    private static final Map<String, String> MACROS = Map.of(
            "@hourly", "0 * * * *",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@weekly", "0 0 * * 0",
            "@monthly", "0 0 1 * *",
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *");

    private final List<String> fields;
    private final List<LocalTime> times;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;

    /** If both the day of the month and the day of the week are restricted, a day needs only one of them. */
    private final boolean eitherDay;

    private CronExpression(List<String> fields) {
        this.fields = fields;
        BitSet minutes = CronField.MINUTE.parse(fields.get(0));
        this.times = CronField.HOUR.parse(fields.get(1)).stream()
                .boxed()
                .flatMap(hour -> minutes.stream().mapToObj(minute -> LocalTime.of(hour, minute)))
                .toList();
        this.days = CronField.DAY.parse(fields.get(2));
        this.months = CronField.MONTH.parse(fields.get(3));
        this.weekdays = CronField.WEEKDAY.parse(fields.get(4));
        this.eitherDay = !UNRESTRICTED.matcher(fields.get(2)).find()
                && !UNRESTRICTED.matcher(fields.get(4)).find();
    }

    /**
     * Parses five fields, a macro such as {@code @daily}, or a time of each day such as {@code 02:00}.
     *
     * @throws IllegalArgumentException with the right form, if the text is none of these or names no day that exists
     */
    public static CronExpression parse(String text) {
        String plain = text.replaceAll("[\\s\\h]+", " ").strip();
        Matcher time = TIME_OF_DAY.matcher(plain);
        String expanded = time.matches()
                ? time.group(2) + " " + time.group(1) + " * * *"
                : MACROS.getOrDefault(plain.toLowerCase(Locale.ROOT), plain);
        List<String> fields = List.of(expanded.split(" ", -1));
        if (fields.size() != CronField.values().length) {
            throw new InvalidValueException("schedule: '" + plain + "'", FORM);
        }
        CronExpression cron = new CronExpression(fields);
        if (LEAP_YEAR.atDay(1).datesUntil(LEAP_YEAR.plusYears(1).atDay(1)).noneMatch(cron::includes)) {
            throw new InvalidValueException(
                    "schedule: '" + plain + "' never runs", "a day that one of these months has");
        }
        return cron;
    }

    /** Tells whether another expression names the same times, however it is written. In 28 years each date falls on each weekday. */
    public boolean hasTimesOf(CronExpression other) {
        return times.equals(other.times)
                && LEAP_YEAR
                        .atDay(1)
                        .datesUntil(LEAP_YEAR.plusYears(28).atDay(1))
                        .allMatch(date -> includes(date) == other.includes(date));
    }

    /**
     * Returns what was probably meant if the minute is a star before a restricted field, as in {@code * 2 * * *}. The star means "every minute",
     * and not "any". The range {@code 0-59} in its place shows that every minute is intended.
     */
    public Optional<String> withoutOpenMinute() {
        String hour = fields.get(1);
        if (!isEvery(fields.get(0)) || (isEvery(hour) && isEveryDay())) {
            return Optional.empty();
        }
        return Optional.of("0 " + (isEvery(hour) ? "0" : hour) + " " + String.join(" ", dayFields()));
    }

    /** Tells whether the time zone matters: the expression names particular hours or days, and does not just repeat throughout each day. */
    public boolean needsZone() {
        String hour = fields.get(1);
        return !isEveryDay() || !(isEvery(hour) || STEP_WITHIN_DAY.matcher(hour).matches());
    }

    private boolean isEveryDay() {
        return dayFields().stream().allMatch(CronExpression::isEvery);
    }

    private List<String> dayFields() {
        return fields.subList(2, fields.size());
    }

    private static boolean isEvery(String field) {
        return EVERY.matcher(field).matches();
    }

    /** Returns the times of each day that is included, in order. */
    List<LocalTime> times() {
        return times;
    }

    boolean includes(LocalDate date) {
        boolean day = days.get(date.getDayOfMonth());
        boolean weekday = weekdays.get(date.getDayOfWeek().getValue() % 7);
        return months.get(date.getMonthValue()) && (eitherDay ? day || weekday : day && weekday);
    }
}
