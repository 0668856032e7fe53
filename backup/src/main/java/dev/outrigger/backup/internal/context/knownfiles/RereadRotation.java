package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.host.calendar.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the known files that a backup reads although it could skip them. Only reading shows bit rot and a wrong declaration.
 *
 * <p>Each file has a deadline. The share of a backup is the lowest steady number of bytes per backup that meets all deadlines. The longest
 * unread files fill it. A file that does not fit waits, and the share grows as its deadline comes closer. So a huge file is not read more
 * often than others, and a file whose deadline has come always fits.
 *
 * @param backups each known file is read in one of so many consecutive backups
 */
record RereadRotation(int backups) {

    static final int MIN_BACKUPS = 30;
    static final Duration MIN_DURATION = Duration.ofDays(7);

    /** @param age 1 if the previous backup has read the file */
    record Unread(KnownFile file, int age) {

        long bytes() {
            return file.key.bytes();
        }
    }

    /** Returns the rotation of a location. It counts backups and not days, so that neither a wrong clock nor a pause makes all files due at once. */
    static RereadRotation of(Optional<Schedule> schedule) {
        long planned = schedule.map(times -> times.runsIn(MIN_DURATION)).orElse(0L);
        return new RereadRotation(Math.toIntExact(Math.max(MIN_BACKUPS, planned)));
    }

    List<KnownFile> choose(List<Unread> files) {
        // By deadline and then by length, so that small files do not wait behind a huge one.
        List<Unread> sorted = files.stream()
                .sorted(Comparator.comparingInt(this::backupsLeft).thenComparingLong(Unread::bytes))
                .toList();
        long share = 0;
        long bytes = 0;
        for (Unread unread : sorted) {
            bytes += unread.bytes();
            share = Math.max(share, bytes / backupsLeft(unread));
        }
        List<KnownFile> chosen = new ArrayList<>();
        for (Unread unread : sorted) {
            share -= unread.bytes();
            if (share < 0) {
                break;
            }
            chosen.add(unread.file());
        }
        return chosen;
    }

    /** Returns how many backups can still read a file in time, including this one. */
    private int backupsLeft(Unread unread) {
        return Math.max(1, backups + 1 - unread.age());
    }
}
