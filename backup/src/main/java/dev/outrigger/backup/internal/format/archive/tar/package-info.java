/** A tar compressed with zstd, as a stream that is counted and hashed. Knows nothing of shards. */
@NullMarked
package dev.outrigger.backup.internal.format.archive.tar;

import org.jspecify.annotations.NullMarked;
