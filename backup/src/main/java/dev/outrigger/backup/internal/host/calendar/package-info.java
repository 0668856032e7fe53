/** Cron expressions and intervals. A <i>planned time</i> is a time that a schedule names, before a random delay is added. */
@NullMarked
package dev.outrigger.backup.internal.host.calendar;

import org.jspecify.annotations.NullMarked;
