/** Decides which backups of a writer must stay. Deletes no backup. */
@NullMarked
package dev.outrigger.backup.internal.retention;

import org.jspecify.annotations.NullMarked;
