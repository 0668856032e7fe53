package dev.outrigger.backup.internal.context.knownfiles;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the known files that a backup reads although it could skip them. Only reading shows bit rot and a wrong declaration.
 *
 * <p>Each file has a deadline. The share of a backup is the lowest steady number of bytes per backup that meets all deadlines. The longest
 * unread files fill it. A file that does not fit waits, and the share grows as its deadline comes closer. So a huge file is not read more
 * often than others, and a file whose deadline has come always fits.
 */
final class RereadRotation {

    /** Each known file is read in one of so many consecutive backups. */
    static final int BACKUPS = 30;

    /** Orders by deadline and then by length, so that small files do not wait behind a huge one. */
    private static final Comparator<Unread> ORDER =
            Comparator.comparingInt(Unread::backupsLeft).thenComparingLong(unread -> unread.file().bytes);

    /** @param age 1 if the previous backup has read the file */
    record Unread(KnownFile file, int age) {

        /** Returns how many backups can still read the file in time, including this one. */
        int backupsLeft() {
            return Math.max(1, BACKUPS + 1 - age);
        }
    }

    private RereadRotation() {}

    static List<KnownFile> choose(List<Unread> files) {
        List<Unread> sorted = files.stream().sorted(ORDER).toList();
        long share = 0;
        long bytes = 0;
        for (Unread unread : sorted) {
            bytes += unread.file().bytes;
            share = Math.max(share, bytes / unread.backupsLeft());
        }
        List<KnownFile> chosen = new ArrayList<>();
        for (Unread unread : sorted) {
            share -= unread.file().bytes;
            if (share < 0) {
                break;
            }
            chosen.add(unread.file());
        }
        return chosen;
    }
}
