/** Restores in a cluster: one plan that each member runs for its replicas. */
@NullMarked
package dev.outrigger.backup.internal.node.cluster.restore;

import org.jspecify.annotations.NullMarked;
