/** Backups and test restores in a cluster: assigns shards to members, and calls other members. */
@NullMarked
package dev.outrigger.backup.internal.node.cluster;

import org.jspecify.annotations.NullMarked;
