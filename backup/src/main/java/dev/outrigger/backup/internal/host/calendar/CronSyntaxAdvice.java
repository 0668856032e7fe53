package dev.outrigger.backup.internal.host.calendar;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells how to write a schedule that was copied from another tool. Stateless. */
final class CronSyntaxAdvice {

    private static final String FORM =
            "a time such as 02:00, or the five fields minute, hour, day, month and weekday, such as '0 2 * * 1-5'";

    /** Matches an expression that begins with a field for seconds. The six fields of AWS end with the year, and have the {@code ?} elsewhere. */
    private static final Pattern WITH_SECONDS = Pattern.compile(
            "\\d+ ((?:[-\\d*/,]+ ){2}[-\\d*/,?]+ [-\\w*/,]+ (?i:[-\\d*/,?]|sun|mon|tue|wed|thu|fri|sat)+)( \\*)?");

    private CronSyntaxAdvice() {}

    /** Returns the expected form, for an expression that does not have five fields. */
    static String advice(List<String> words) {
        String text = String.join(" ", words);
        if (text.startsWith("@every")) {
            return FORM + "; an interval belongs in backup-every";
        }
        if (text.matches("(CRON_)?TZ=.*|.* (UTC|GMT|CES?T|[A-Z][a-z]{3,}/\\S+)")) {
            return FORM + "; the time zone belongs in backup-time-zone";
        }
        if (text.contains(", ")) {
            return FORM + "; a list has no space after its commas";
        }
        Matcher seconds = WITH_SECONDS.matcher(text);
        if (!seconds.matches()) {
            return FORM;
        }
        return "five fields, without the seconds of Quartz and Spring; if the first field is the second, write '"
                + seconds.group(1).replace('?', '*') + "'"
                + (words.get(5).matches(".*\\d.*") ? ", and check the weekday: Monday is 1 here, and 2 in Quartz" : "");
    }
}
