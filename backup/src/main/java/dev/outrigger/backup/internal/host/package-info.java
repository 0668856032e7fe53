/**
 * The layer through which {@code DirectoryTables} tells jobs more than the SPI can, including failures of a table that clients may read.
 * Released classes extend its {@code …Owner} classes, {@code TableLayout}, {@code StoppedTables}, {@code ClosedTables} and
 * {@code TableException}. These keep their names and this package, so that japicmp can load them.
 */
@NullMarked
package dev.outrigger.backup.internal.host;

import org.jspecify.annotations.NullMarked;
