/**
 * The archive of one shard: its header, files and checksums in a compressed tar. Written and read as a stream, so the memory does not depend
 * on the size of the shard.
 */
@NullMarked
package dev.outrigger.backup.internal.format.archive;

import org.jspecify.annotations.NullMarked;
