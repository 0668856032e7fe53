package dev.outrigger.netty.internal.server;

import dev.outrigger.netty.internal.http1.Ascii;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A clock that the event loop refreshes at each tick, and when input arrives after a quiet time. It is at most a quarter of a second behind
 * while a connection is in use, which is enough for time limits of seconds and for the {@code Date} header. A pause of the JVM, however
 * long, advances the clock by at most half a second while ticks are fast, and by 2.25 seconds otherwise. Confined to the event loop.
 */
public final class CachedClock {

    private static final long PRECISION_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int SECONDS_PER_DAY = 86_400;
    private static final int HOUR_INDEX = "Date: Sat, 21 Nov 2026 ".length();

    private final LongSupplier nanoTime;
    private final InstantSource wallClock;
    private long maxStepNanos = PeriodicTasks.MAX_STEP_NANOS;
    private long lastReadNanos;
    private long nanos;
    private long millis;
    private long second;
    private long day = Long.MIN_VALUE;
    private byte[] dateHeader = new byte[0];

    public CachedClock(LongSupplier nanoTime, InstantSource wallClock) {
        this.nanoTime = nanoTime;
        this.wallClock = wallClock;
        this.lastReadNanos = nanoTime.getAsLong();
        refresh();
        formatDate(millis / 1_000);
    }

    /** Limits how far the clock advances at a refresh. A longer interval means that the JVM was paused. */
    void limitStep(long maxNanos) {
        maxStepNanos = maxNanos;
    }

    void refresh() {
        long before = lastReadNanos;
        lastReadNanos = nanoTime.getAsLong();
        nanos += Math.min(lastReadNanos - before, maxStepNanos);
        millis = wallClock.millis();
    }

    void refreshIfOld() {
        if (nanoTime.getAsLong() - lastReadNanos >= PRECISION_NANOS) {
            refresh();
        }
    }

    /** Returns how long the event loop had been running at the last refresh, in nanoseconds. A pause counts as one step at most. */
    long nanos() {
        return nanos;
    }

    /** Returns the current monotonic time, in nanoseconds. */
    long exactNanos() {
        return nanoTime.getAsLong();
    }

    /** Returns the time of the last refresh, in milliseconds since 1970. */
    long millis() {
        return millis;
    }

    /** Returns the {@code Date} header line, with its line end. The next call may change the array. */
    byte[] dateHeader() {
        if (millis / 1_000 != second) {
            formatDate(millis / 1_000);
        }
        return dateHeader;
    }

    /** Needs memory only once a day. */
    private void formatDate(long epochSecond) {
        long today = Math.floorDiv(epochSecond, SECONDS_PER_DAY);
        if (today != day) {
            dateHeader = Ascii.bytes("Date: " + httpDay(LocalDate.ofEpochDay(today)) + " 00:00:00 GMT\r\n");
            day = today;
        }
        int time = Math.floorMod(epochSecond, SECONDS_PER_DAY);
        putTwoDigits(HOUR_INDEX, time / 3_600);
        putTwoDigits(HOUR_INDEX + 3, time / 60 % 60);
        putTwoDigits(HOUR_INDEX + 6, time % 60);
        second = epochSecond;
    }

    /** Formats a day as RFC 9110 asks. A {@code DateTimeFormatter} would load the texts of a locale, which delays the start. */
    private static String httpDay(LocalDate date) {
        int weekday = 3 * date.getDayOfWeek().ordinal();
        int month = 3 * date.getMonth().ordinal();
        return "MonTueWedThuFriSatSun".substring(weekday, weekday + 3)
                + (date.getDayOfMonth() < 10 ? ", 0" : ", ")
                + date.getDayOfMonth()
                + ' '
                + "JanFebMarAprMayJunJulAugSepOctNovDec".substring(month, month + 3)
                + ' '
                + date.getYear();
    }

    private void putTwoDigits(int index, int number) {
        dateHeader[index] = (byte) ('0' + number / 10);
        dateHeader[index + 1] = (byte) ('0' + number % 10);
    }
}
