package dev.outrigger.backup.internal.host.calendar;

import java.time.Duration;

/** The bounds of a duration that varies with the day and the hour. */
public record DurationRange(Duration shortest, Duration longest) {

    /** Returns the bounds of the longer one of two durations. */
    public DurationRange orLonger(DurationRange other) {
        return new DurationRange(max(shortest, other.shortest), max(longest, other.longest));
    }

    private static Duration max(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    /** Returns words such as {@code about 6 to 7 days}. */
    public String describe() {
        String to = DurationText.rounded(longest);
        if (shortest.isZero()) {
            return "up to about " + to;
        }
        String from = DurationText.rounded(shortest);
        if (from.equals(to)) {
            return "about " + to;
        }
        String unit = to.substring(to.indexOf(' '));
        return "about " + (from.endsWith(unit) ? from.substring(0, from.indexOf(' ')) : from) + " to " + to;
    }
}
