package dev.outrigger.backup.internal.host.calendar;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds likely mistakes in a valid cron expression. It goes by the spelling: an explicit list, or a range such as {@code 0-59}, in place of a star or
 * a step shows that the times are intended. Immutable.
 */
public final class CronMistakes {

    private static final Pattern EVERY = Pattern.compile("[*?](/0*1)?|0/0*1");
    private static final Pattern STEP = Pattern.compile("[*?0]/(\\d+)");
    private static final List<String> WEEKDAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");

    /** Every month has this day. */
    private static final int LAST_COMMON_DAY = 28;

    private final CronExpression cron;
    private final UnaryOperator<String> interval;
    private final String minute;
    private final String hour;
    private final String day;
    private final String month;
    private final String weekday;

    private CronMistakes(CronExpression cron, UnaryOperator<String> interval) {
        this.cron = cron;
        this.interval = interval;
        this.minute = cron.field(CronField.MINUTE);
        this.hour = cron.field(CronField.HOUR);
        this.day = cron.field(CronField.DAY);
        this.month = cron.field(CronField.MONTH);
        this.weekday = cron.field(CronField.WEEKDAY);
    }

    /**
     * Returns sentences about each mistake. They continue a sentence that begins with the expression, and end with the likely spelling.
     *
     * @param interval tells how to ask for an interval such as {@code 45m}
     */
    public static List<String> in(String expression, UnaryOperator<String> interval) {
        CronMistakes mistakes = new CronMistakes(CronExpression.parse(expression), interval);
        List<String> found = new ArrayList<>();
        mistakes.openField().or(mistakes::unevenTimes).ifPresent(found::add);
        mistakes.bothDays()
                .or(mistakes::unevenDays)
                .or(mistakes::endOfMonth)
                .or(mistakes::weekdayOfQuartz)
                .ifPresent(found::add);
        return found;
    }

    /** Tells whether the time zone matters: the expression names particular hours or days, and does not just repeat throughout each day. */
    public static boolean needsZone(String expression) {
        CronMistakes cron = new CronMistakes(CronExpression.parse(expression), UnaryOperator.identity());
        boolean isRhythm = isEvery(cron.hour) || (step(cron.hour) > 1 && step(cron.hour) < 24);
        return !(isRhythm && cron.isEveryDay());
    }

    /** Finds a star before a restricted field, as in {@code * 2 * * *}. It was probably meant as "does not matter", but means "every". */
    private Optional<String> openField() {
        boolean openDay = day.matches("[*?]") && isEvery(weekday) && (step(month) > 0 || isOne(CronField.MONTH));
        boolean fewDays = openDay || (!isEvery(day) && !day.contains("-")) || isOne(CronField.WEEKDAY);
        boolean openHour = isEvery(hour) && (fewDays || (isEvery(minute) && !isEveryDay()));
        boolean fewHours = openHour || step(hour) > 1 || isOne(CronField.HOUR);
        boolean openMinute =
                isEvery(minute) ? openHour || !isEvery(hour) : fewHours && step(minute) > 1 && !isOne(CronField.MINUTE);
        if (!openMinute && !openHour && !openDay) {
            return Optional.empty();
        }
        String actual = openMinute
                ? values(CronField.MINUTE).cardinality() + " times in each hour"
                : openHour ? "in every hour of each day" : "on every day of each month";
        return Optional.of("runs " + actual + " that it names. You probably mean "
                + spelling(openMinute ? "0" : minute, openHour ? "0" : hour, openDay ? "1" : day, weekday) + ".");
    }

    private Optional<String> unevenTimes() {
        if (isUneven(step(minute), 60) && isEvery(hour)) {
            return Optional.of(restarts("hour", step(minute) + "m"));
        }
        return isUneven(step(hour), 24) ? Optional.of(restarts("day", step(hour) + "h")) : Optional.empty();
    }

    /** Tells whether a step leaves a last gap of at most half its length. A longer last gap, as with every 5 hours, is close enough. */
    private static boolean isUneven(int step, int range) {
        return step > 0 && range % step > 0 && range % step <= step / 2;
    }

    private String restarts(String period, String meant) {
        return "does not run every " + meant + ", because a step starts again with each " + period
                + ". For even gaps, use " + interval.apply(meant) + ".";
    }

    private Optional<String> bothDays() {
        boolean allDays = values(CronField.DAY).cardinality() == 31;
        boolean allWeekdays = values(CronField.WEEKDAY).cardinality() == WEEKDAYS.size();
        if (!cron.needsEitherDay() || (allDays && allWeekdays)) {
            return Optional.empty();
        }
        String byWeekday = spelling(minute, hour, "*", weekday);
        // A range of days was meant to pick one weekday of the month.
        String byDay = spelling(minute, hour, allWeekdays ? day : day.replaceAll("-\\d+(?=,|$)", ""), "*");
        return Optional.of("runs on each of these days of the month and also on each of these weekdays."
                + " Cron cannot require both, as for the first Monday of a month. Write "
                + (allDays ? byWeekday : allWeekdays ? byDay : byDay + " or " + byWeekday) + ".");
    }

    private Optional<String> unevenDays() {
        Matcher weeks = Pattern.compile("(?:[*?]|\\w+)/0*([2-6])").matcher(weekday);
        if (weeks.matches()) {
            return Optional.of("runs every week, because its step counts weekdays. For every " + weeks.group(1)
                    + " weeks, use " + interval.apply(7 * Integer.parseInt(weeks.group(1)) + "d") + ".");
        }
        int days = step(day);
        if (days < 7 || isOne(CronField.DAY)) {
            return Optional.empty();
        }
        String actual = "runs on the days " + values(CronField.DAY).toString().replaceAll("[{}]", "")
                + " of a month, not every " + days + " days. You probably mean ";
        if (days == 7) {
            return Optional.of(actual + spelling(minute, hour, "*", "sun") + ".");
        }
        return Optional.of(actual
                + (days >= LAST_COMMON_DAY ? spelling(minute, hour, "1", weekday) : interval.apply(days + "d")) + ".");
    }

    private Optional<String> endOfMonth() {
        boolean skips = values(CronField.DAY).nextSetBit(0) > LAST_COMMON_DAY;
        if (!isEvery(month) || !(skips || day.equals("28-31"))) {
            return Optional.empty();
        }
        return Optional.of((skips ? "does not run in a month that is too short" : "runs on up to four days in a row")
                + ". Cron cannot name the last day of a month. For once a month, write "
                + spelling(minute, hour, "1", weekday) + ".");
    }

    /** Quartz and AWS demand the question mark, and count the weekdays from 1 for Sunday. */
    private Optional<String> weekdayOfQuartz() {
        if (!day.equals("?") || !weekday.matches("[1-7]([-,][1-7])*") || weekday.equals("1-7")) {
            return Optional.empty();
        }
        return Optional.of("counts Monday as 1, while Quartz and AWS count it as 2. If it comes from there, write "
                + spelling(minute, hour, "*", weekdayNames(1)) + ", and otherwise "
                + spelling(minute, hour, "*", weekdayNames(0)) + ".");
    }

    private String weekdayNames(int sunday) {
        return Pattern.compile("\\d")
                .matcher(weekday)
                .replaceAll(number -> WEEKDAYS.get((Integer.parseInt(number.group()) - sunday) % WEEKDAYS.size()));
    }

    private String spelling(String newMinute, String newHour, String newDay, String newWeekday) {
        return "'" + String.join(" ", newMinute, newHour, newDay, month, newWeekday) + "'";
    }

    private boolean isEveryDay() {
        return isEvery(day) && isEvery(month) && isEvery(weekday);
    }

    private static boolean isEvery(String field) {
        return EVERY.matcher(field).matches();
    }

    /** Returns the step of a field that steps through its whole range; otherwise 0. */
    private static int step(String field) {
        Matcher step = STEP.matcher(field);
        return step.matches() ? Integer.parseInt(step.group(1)) : 0;
    }

    private boolean isOne(CronField field) {
        return values(field).cardinality() == 1;
    }

    private BitSet values(CronField field) {
        return field.parse(cron.field(field));
    }
}
