package dev.outrigger.internal.probe;

import dev.outrigger.shard.ShardStatus;
import java.util.Locale;

/** The status of a shard, refined so that those at fault can be listed worst first. Each shard has exactly one condition. */
enum ShardCondition {
    /** Unavailable, and not recovering. */
    UNAVAILABLE(ShardStatus.UNAVAILABLE),
    RECOVERING(ShardStatus.UNAVAILABLE),
    DEGRADED(ShardStatus.DEGRADED),
    /** Without a leader, and otherwise healthy. */
    LEADERLESS(ShardStatus.HEALTHY),
    HEALTHY(ShardStatus.HEALTHY);

    /** Explains the conditions in the OpenAPI document. */
    static final String MEANING =
            "Each shard is in exactly one: unavailable (and not recovering), recovering, degraded, leaderless (and"
                    + " otherwise healthy) or healthy.";

    final ShardStatus status;

    ShardCondition(ShardStatus status) {
        this.status = status;
    }

    static ShardCondition of(ShardStatus status, boolean recovering, boolean leaderless) {
        return switch (status) {
            case UNAVAILABLE -> recovering ? RECOVERING : UNAVAILABLE;
            case DEGRADED -> DEGRADED;
            case HEALTHY -> leaderless ? LEADERLESS : HEALTHY;
        };
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
