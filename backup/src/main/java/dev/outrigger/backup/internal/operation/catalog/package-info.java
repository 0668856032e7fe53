/** Lists the backups at a location. */
@NullMarked
package dev.outrigger.backup.internal.operation.catalog;

import org.jspecify.annotations.NullMarked;
