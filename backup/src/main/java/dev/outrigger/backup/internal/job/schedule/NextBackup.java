package dev.outrigger.backup.internal.job.schedule;

import java.time.Instant;

/**
 * When a scheduled backup is due on this node, with its random delay.
 *
 * @param local the same time in the zone of the schedule, such as {@code 2026-11-22 02:00:00 Europe/Berlin}
 */
public record NextBackup(Instant at, String local) {}
