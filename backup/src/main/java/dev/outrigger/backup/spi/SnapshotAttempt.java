package dev.outrigger.backup.spi;

import static java.util.Objects.requireNonNull;

import java.util.regex.Pattern;

/**
 * Tells a {@link BackupSource} what a snapshot is for: one attempt at one table of one backup. All members that take part in the attempt get
 * an equal value.
 *
 * @param backupId the id of the backup, as clients know it. A client may use it again after a deletion, so it names no snapshot
 * @param name of the attempt: {@code outrigger_} and 32 random hexadecimal digits. No other attempt, table or backup has it, so it can name a
 *     snapshot of the engine
 */
public record SnapshotAttempt(String backupId, String name) {

    private static final Pattern ALLOWED = Pattern.compile("outrigger_[0-9a-f]{32}");

    /** @throws IllegalArgumentException if the name is malformed */
    public SnapshotAttempt {
        requireNonNull(backupId, "backupId");
        if (!ALLOWED.matcher(name).matches()) {
            throw new IllegalArgumentException("name of the attempt: not usable (expected: " + ALLOWED + ")");
        }
    }
}
