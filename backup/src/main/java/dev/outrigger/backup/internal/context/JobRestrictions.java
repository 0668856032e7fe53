package dev.outrigger.backup.internal.context;

import java.util.Optional;

/**
 * What a node must not do, because its sidecar was given settings that its backups do not use, or because it waits for a restore.
 * Both change while the node runs, so ask at each use. Safe for use by many threads.
 */
public final class JobRestrictions {

    private volatile Active active = new Active(Optional.empty(), false, Optional.empty());

    private volatile boolean waitsForRestore;

    /**
     * The restrictions that apply.
     *
     * @param clearRefusal why unencrypted backups are refused, with the remedy
     * @param pause whether the node behaves as if backups were paused
     * @param retentionStop why no retention rule deletes, as a clause that can follow "while"
     */
    public record Active(Optional<String> clearRefusal, boolean pause, Optional<String> retentionStop) {}

    public Active active() {
        return active;
    }

    public boolean waitsForRestore() {
        return waitsForRestore;
    }

    public void waitForRestore(boolean waits) {
        waitsForRestore = waits;
    }

    public void activate(Active newActive) {
        active = newActive;
    }
}
