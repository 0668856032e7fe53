/** The source, target and placement of an engine that takes and restores snapshots of its whole cluster. A <em>part</em> is one member's share of a snapshot. */
@NullMarked
package dev.outrigger.backup.internal.node.cluster.engine;

import org.jspecify.annotations.NullMarked;
