package dev.outrigger.internal.health;

import java.util.List;

/**
 * The shards that messages name, each as {@code 7}, {@code 7 (orders-3)} or, if it is named, {@code orders-3 (its reason)}. Recovering shards are
 * not among them. Immutable.
 *
 * @param first the first unavailable shards; without any, the first degraded ones; and otherwise the first ones without a leader
 * @param quick the shard that decides {@code /health/quick} if it is unavailable; else empty
 * @param onlyLeaderless how many shards are healthy, but have no leader
 */
public record ShardsAtFault(List<String> first, String quick, int onlyLeaderless) {

    static final int MAX_NAMED = 3;
    static final ShardsAtFault NONE = new ShardsAtFault(List.of(), "", 0);
}
