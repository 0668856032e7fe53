/**
 * The top layer: what a running node offers to operators and to other members. This package has the health checks of backups, and the
 * parts that a single node uses instead of those in {@code cluster}.
 */
@NullMarked
package dev.outrigger.backup.internal.node;

import org.jspecify.annotations.NullMarked;
