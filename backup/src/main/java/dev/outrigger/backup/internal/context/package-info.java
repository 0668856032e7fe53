/** What every job of this module needs: the settings of the node, progress and cancellation, and threads for several shards at once. */
@NullMarked
package dev.outrigger.backup.internal.context;

import org.jspecify.annotations.NullMarked;
