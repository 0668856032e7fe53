/** What depends on whether a node is on its own, and the state of its jobs on the disk. */
@NullMarked
package dev.outrigger.backup.internal.node;

import org.jspecify.annotations.NullMarked;
