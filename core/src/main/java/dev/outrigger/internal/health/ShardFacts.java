package dev.outrigger.internal.health;

import org.jspecify.annotations.Nullable;

/**
 * What only a named shard tells, beside the arguments of a visitor. Immutable.
 *
 * @param reason why the shard has its status, as the host has written it; empty if it gives none
 * @param done how much is recovered; negative if the shard is not recovering
 * @param total how much there is to recover; 0 if that is not known
 * @param movable whether another node takes the shard over when this node stops
 * @param remoteInSync how many replicas on other nodes are in sync; negative if the shard has none there
 * @param repeated whether the host has listed the name more than once
 */
public record ShardFacts(
        String reason, long done, long total, boolean movable, int remoteInSync, int minInSync, boolean repeated) {

    /** The facts of a shard that tells nothing more. */
    public static final ShardFacts NONE = new ShardFacts("", -1, 0, false, -1, 0, false);

    /** Each replica is passed to a visitor, so an absurd number must not take minutes. */
    private static final int MAX_REPLICAS = 1_000;

    public boolean isRecovering() {
        return done >= 0;
    }

    public boolean isReplicated() {
        return remoteInSync >= 0;
    }

    public ShardFacts withReason(@Nullable String text) {
        return new ShardFacts(text == null ? "" : text, done, total, movable, remoteInSync, minInSync, repeated);
    }

    public ShardFacts withProgress(long newDone, long newTotal) {
        return new ShardFacts(
                reason, Math.max(0, newDone), Math.max(0, newTotal), movable, remoteInSync, minInSync, repeated);
    }

    public ShardFacts asMovable() {
        return new ShardFacts(reason, done, total, true, remoteInSync, minInSync, repeated);
    }

    public ShardFacts withReplicas(int remote, int min) {
        return new ShardFacts(reason, done, total, movable, Math.max(0, Math.min(remote, MAX_REPLICAS)), min, repeated);
    }

    /** Returns these facts for a name that is listed twice. A restart is only as safe as both entries allow. */
    public ShardFacts repeatedBy(ShardFacts other) {
        return new ShardFacts(
                reason,
                done,
                total,
                movable && other.movable,
                Math.min(remoteInSync, other.remoteInSync),
                Math.max(minInSync, other.minInSync),
                true);
    }
}
