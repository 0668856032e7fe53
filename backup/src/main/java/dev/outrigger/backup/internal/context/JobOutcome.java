package dev.outrigger.backup.internal.context;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** How a backup or a restore has ended. */
public enum JobOutcome {
    COMPLETED,
    /** Some tables have failed. */
    PARTIAL,
    FAILED;

    /** Returns the outcome of some tables, of which some may have failed. Without a table, the job has failed. */
    public static <T> JobOutcome of(List<T> tables, Predicate<T> hasFailed) {
        if (tables.stream().allMatch(hasFailed)) {
            return FAILED;
        }
        return tables.stream().anyMatch(hasFailed) ? PARTIAL : COMPLETED;
    }

    /** Returns the value in JSON and in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
