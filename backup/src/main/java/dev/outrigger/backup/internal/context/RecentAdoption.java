package dev.outrigger.backup.internal.context;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Tells that a restore has just given the node backups that other data has made, or may still do so. The node may then be a copy, such as
 * a staging system, and the original may still rely on these backups.
 *
 * @param endsAt when the adoption stops being recent; empty while it is undecided whether a restore adopts backups
 * @param newestBackup the time of the newest backup that was adopted recently; the epoch if there is none yet
 */
public record RecentAdoption(Optional<Instant> endsAt, Instant newestBackup) {

    /** How long an adoption is recent. */
    public static final Duration PERIOD = Duration.ofDays(7);
}
