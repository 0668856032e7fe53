/** Stores the documents of the state directory: jobs and plans of restores. */
@NullMarked
package dev.outrigger.backup.internal.disk.state;

import org.jspecify.annotations.NullMarked;
