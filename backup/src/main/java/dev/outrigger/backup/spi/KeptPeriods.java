package dev.outrigger.backup.spi;

/**
 * The numbers of days, weeks, months and years for which a {@link BackupPolicy} keeps one backup each. The setters of
 * the policy create it. Immutable.
 *
 * @param daily the number of days, or 0
 * @param weekly the number of ISO weeks, or 0
 * @param monthly the number of months, or 0
 * @param yearly the number of years, or 0
 */
public record KeptPeriods(int daily, int weekly, int monthly, int yearly) {

    static final KeptPeriods NONE = new KeptPeriods(0, 0, 0, 0);

    /** @throws IllegalArgumentException if a number is negative */
    public KeptPeriods {
        requireCount("daily", daily);
        requireCount("weekly", weekly);
        requireCount("monthly", monthly);
        requireCount("yearly", yearly);
    }

    private static void requireCount(String name, int count) {
        if (count < 0) {
            throw new IllegalArgumentException("keep " + name + ": " + count + " (expected: >= 0)");
        }
    }
}
