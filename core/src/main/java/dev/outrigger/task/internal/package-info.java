/** The rules for names and texts that a request for a task shares with the queue, which is part of {@code outrigger-backup}. */
@NullMarked
package dev.outrigger.task.internal;

import org.jspecify.annotations.NullMarked;
