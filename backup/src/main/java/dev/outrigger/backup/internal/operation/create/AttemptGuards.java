package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the node around a {@link BackupAttempt} adds to the protocol.
 *
 * @param clearText may refuse the backup if this node has no recipients
 * @param isUnknownJob accepts the jobs that this node does not know. The backup avoids any series that has an unfinished backup of one
 * @param stamp what the manifest says about the data of the node
 * @param fence lets restores stop the backup
 */
public record AttemptGuards(
        Optional<ClearTextGuard> clearText,
        Predicate<String> isUnknownJob,
        Optional<LineageStamp> stamp,
        RestoreFence fence) {

    /** For an attempt that only aborts, or runs without a node. */
    public static final AttemptGuards NONE =
            new AttemptGuards(Optional.empty(), job -> false, Optional.empty(), RestoreFence.NONE);
}
