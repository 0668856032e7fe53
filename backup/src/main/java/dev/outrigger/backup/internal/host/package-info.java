/** What the library's own source and target tell the jobs beyond the SPI, and failures of a table whose reason clients may read. */
@NullMarked
package dev.outrigger.backup.internal.host;

import org.jspecify.annotations.NullMarked;
