package dev.outrigger.internal.text;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Writes times for messages that people read. The status page shows these beside its own times, so its {@code dateTime} has the same format. */
public final class TimeText {

    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss VV", Locale.ROOT);
    private static final ZoneId UTC = ZoneId.of("UTC");

    private TimeText() {}

    /** Returns a time such as {@code 2026-12-27 08:46:49 UTC}. */
    public static String of(Instant time) {
        return of(time, UTC);
    }

    /** Returns a time such as {@code 2026-12-27 09:46:49 Europe/Berlin}. */
    public static String of(Instant time, ZoneId zone) {
        return FORMAT.format(time.atZone(zone));
    }
}
