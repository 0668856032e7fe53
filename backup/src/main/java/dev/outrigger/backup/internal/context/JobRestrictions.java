package dev.outrigger.backup.internal.context;

import java.util.Optional;
import java.util.Set;

/**
 * What a node must not do, because its sidecar was given settings that its backups do not use, or because it waits for a restore.
 * Both change while the node runs, so ask at each use. Safe for use by many threads.
 */
public final class JobRestrictions {

    private volatile Active active = new Active(Optional.empty(), false, Optional.empty(), Optional.empty());

    private volatile boolean waitsForRestore;

    /**
     * The restrictions that apply.
     *
     * @param clearRefusal why unencrypted backups are refused, with the remedy
     * @param pause whether the node behaves as if backups were paused
     * @param retentionStop why no retention rule deletes, as a clause that can follow "while"
     * @param inEffect empty until the sidecar starts
     */
    public record Active(
            Optional<String> clearRefusal,
            boolean pause,
            Optional<String> retentionStop,
            Optional<InEffect> inEffect) {}

    /**
     * The settings of the sidecar that the backups do use. They are the operator's even if the host has passed them on in code.
     *
     * @param locations of the policies that these settings are meant for
     */
    public record InEffect(Set<String> names, Set<String> locations) {

        public Set<String> at(String location) {
            return locations.contains(location) ? names : Set.of();
        }
    }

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
