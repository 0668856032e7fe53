/** Deletes backups, and removes the files that belong to none. */
@NullMarked
package dev.outrigger.backup.internal.operation.deletion;

import org.jspecify.annotations.NullMarked;
