/** Restores tables: plan, staging, verification, and one swap for each table. A crash leaves either the old or the new table. */
@NullMarked
package dev.outrigger.backup.internal.operation.restore;

import org.jspecify.annotations.NullMarked;
