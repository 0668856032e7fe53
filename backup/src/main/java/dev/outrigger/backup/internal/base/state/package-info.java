/** Stores the documents of the state directory: jobs and plans of restores. */
@NullMarked
package dev.outrigger.backup.internal.base.state;

import org.jspecify.annotations.NullMarked;
