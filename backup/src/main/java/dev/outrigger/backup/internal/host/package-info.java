/** The layer through which {@code DirectoryTables} tells jobs more than the SPI can, including failures of a table that clients may read. */
@NullMarked
package dev.outrigger.backup.internal.host;

import org.jspecify.annotations.NullMarked;
