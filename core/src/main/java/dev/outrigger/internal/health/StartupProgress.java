package dev.outrigger.internal.health;

import java.util.OptionalLong;

/**
 * The progress of a start-up. Immutable.
 *
 * @param done the amount of work that is done, 0 or more, in any unit
 * @param total the total amount of work in the same unit, if known
 * @param phase a description of the current work, for operators
 */
public record StartupProgress(long done, OptionalLong total, String phase) {

    /** Converts values of the host: a negative {@code done} counts as 0, a negative {@code total} as unknown. */
    static StartupProgress of(long done, long total, String phase) {
        OptionalLong known = total < 0 ? OptionalLong.empty() : OptionalLong.of(total);
        return new StartupProgress(Math.max(0, done), known, DetailSanitizer.truncate(phase));
    }
}
