/** Lists the backups at a location. */
@NullMarked
package dev.outrigger.backup.internal.catalog;

import org.jspecify.annotations.NullMarked;
