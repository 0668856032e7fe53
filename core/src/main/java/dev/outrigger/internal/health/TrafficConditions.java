package dev.outrigger.internal.health;

import dev.outrigger.health.CheckScope;

/**
 * What decides whether this node gets traffic, but not whether it is ready. Immutable.
 *
 * @param widestScope checks of a wider scope do not count. They can fail on all nodes at once, and then no node would get
 *     traffic.
 * @param memberUp whether the host says that this node is a full member of its cluster; true without a cluster
 */
public record TrafficConditions(CheckScope widestScope, boolean memberUp) {

    boolean counts(CheckReport check) {
        return check.options().scope().compareTo(widestScope) <= 0;
    }
}
