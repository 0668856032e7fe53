package dev.outrigger.backup.internal.context;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Tells that a restore has just given the node backups that other data has made, or may still do so. The node may then be a copy, such as
 * a staging system, and the original may still rely on these backups.
 *
 * <p>The period runs by this node's clock. It does not protect the backups from a lower value in the code of the copy's
 * host, unless the original has recorded a setting for it. A copy with a rarer schedule can also delete older backups
 * that the original's {@code keepFor} keeps because its backups have a gap.
 *
 * @param endsAt when the adoption stops being recent; empty while it is undecided whether a restore adopts backups
 * @param newestBackup the time of the newest backup that was adopted recently; the epoch if there is none yet
 */
public record RecentAdoption(Optional<Instant> endsAt, Instant newestBackup) {

    /** How long an adoption is recent. */
    public static final Duration PERIOD = Duration.ofDays(7);
}
