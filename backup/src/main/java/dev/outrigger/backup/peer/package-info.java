/** Deprecated: use {@link dev.outrigger.backup.spi.PeerAccess}. */
@NullMarked
package dev.outrigger.backup.peer;

import org.jspecify.annotations.NullMarked;
