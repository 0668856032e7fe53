/**
 * Monitors the state of the cluster, and whether this node can reach its peers and dependencies. Also has the routes of the cluster:
 * members, leader, shards, connectivity, leave and down.
 */
@NullMarked
package dev.outrigger.internal.cluster;

import org.jspecify.annotations.NullMarked;
