package dev.outrigger.internal.health;

import java.time.Instant;
import java.util.List;
import org.slf4j.event.Level;

/**
 * One status change. Immutable.
 *
 * @param level how urgent the change is: ERROR if the node is not live any more, WARN if something else turned bad, else INFO
 * @param subject what changed: {@code lifecycle}, {@code health}, {@code ready}, {@code traffic}, or {@code check:NAME}
 * @param reason the cause, shown to authorised readers only; empty if there is none
 * @param explanation the cause and what to do about it now, for the log: later the advice may not apply any more
 * @param stack the stack of the thread that a hanging check runs on, shown to authorised readers only; else empty
 */
public record Transition(
        Instant time,
        Level level,
        String subject,
        String from,
        String to,
        String reason,
        String explanation,
        List<String> stack) {

    /** Returns this change at another level, and without the advice. */
    Transition withoutAdvice(Level newLevel) {
        return new Transition(time, newLevel, subject, from, to, reason, reason, stack);
    }
}
