/** Deletes backups, and collects the files that belong to none. */
@NullMarked
package dev.outrigger.backup.internal.deletion;

import org.jspecify.annotations.NullMarked;
