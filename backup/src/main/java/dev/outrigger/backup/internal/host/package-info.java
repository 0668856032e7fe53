/**
 * The layer through which {@code DirectoryTables} tells jobs more than the SPI can, including failures of a table that clients may read.
 * Public classes extend {@code StoppedTablesOwner} and {@code TableLayoutOwner}, so these two must keep their names and this package.
 */
@NullMarked
package dev.outrigger.backup.internal.host;

import org.jspecify.annotations.NullMarked;
