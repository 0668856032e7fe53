/** Deprecated: use {@link dev.outrigger.backup.spi.S3Settings}. */
@NullMarked
package dev.outrigger.backup.location;

import org.jspecify.annotations.NullMarked;
