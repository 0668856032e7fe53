package dev.outrigger.backup.internal.host.calendar;

import dev.outrigger.internal.text.InvalidValueException;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A field of a cron expression, in the order of the expression. */
enum CronField {
    MINUTE("minute", 0, 59, ""),
    HOUR("hour", 0, 23, ""),
    DAY("day of the month", 1, 31, ""),
    MONTH("month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
    WEEKDAY("day of the week", 0, 6, "sun mon tue wed thu fri sat");

    private static final Pattern ITEM = Pattern.compile("(?:[*?]|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/(\\d{1,4}))?");

    /** A crontab accepts both 0 and 7 for Sunday. */
    private static final int LAST_SUNDAY = 7;

    private final String label;
    private final int min;
    private final int max;
    private final String names;

    CronField(String label, int min, int max, String names) {
        this.label = label;
        this.min = min;
        this.max = max;
        this.names = names;
    }

    /** Returns the values that a list such as {@code 1-5,10/2} names. */
    BitSet parse(String list) {
        BitSet values = new BitSet();
        for (String item : list.split(",", -1)) {
            Matcher parts = ITEM.matcher(item);
            if (!parts.matches()) {
                throw malformed(item);
            }
            String from = parts.group(1);
            String to = parts.group(2);
            String every = parts.group(3);
            int first = from == null ? min : value(from, item);
            int implied = from == null || every != null ? Math.max(first, max) : first;
            int last = to == null ? implied : value(to, item);
            if (this == WEEKDAY && first > 0 && last == 0) {
                last = LAST_SUNDAY; // as in sat-sun
            }
            int step = every == null ? 1 : Integer.parseInt(every);
            requireUsable(item, first, last, step);
            for (int value = first; value <= last; value += step) {
                values.set(this == WEEKDAY ? value % LAST_SUNDAY : value);
            }
        }
        return values;
    }

    private void requireUsable(String item, int first, int last, int step) {
        if (first > last) {
            throw refusal(
                    item,
                    "a range that goes up, or two such as " + Math.min(first, max) + "-" + max + "," + min + "-"
                            + last);
        }
        // A step begins anew in each hour, day, month or year. So "every 90 minutes" would run every 60.
        int count = max - min + 1;
        if (step < 1 || step > count) {
            throw refusal(item, "a step of 1 to " + count + ", or an interval in backup-every");
        }
    }

    private int value(String word, String item) {
        int named = List.of(names.split(" ", -1)).indexOf(word.toLowerCase(Locale.ROOT));
        if (named >= 0) {
            return min + named;
        }
        int value = word.matches("\\d+") ? Integer.parseInt(word) : -1;
        if (value < min || value > (this == WEEKDAY ? LAST_SUNDAY : max)) {
            throw malformed(item);
        }
        return value;
    }

    private IllegalArgumentException malformed(String item) {
        String named = names.isEmpty() ? "" : " or " + names.replaceFirst(" .* ", " to ");
        return refusal(
                item,
                min + " to " + max + named + ", *, a range, a list or a step, as in '0 2 * * 1-5'"
                        + (item.matches(".*[LW#H].*") ? "; L, W, # and H belong to other dialects of cron" : ""));
    }

    private IllegalArgumentException refusal(String item, String expected) {
        return new InvalidValueException(label + ": '" + item + "'", expected);
    }
}
