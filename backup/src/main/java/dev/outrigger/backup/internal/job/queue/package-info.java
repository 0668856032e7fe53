/** The task queue: its workers and retries, and the stores of tasks. */
@NullMarked
package dev.outrigger.backup.internal.job.queue;

import org.jspecify.annotations.NullMarked;
