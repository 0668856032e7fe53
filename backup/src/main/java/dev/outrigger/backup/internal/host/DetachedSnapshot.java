package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.spi.TableSnapshot;

/**
 * A snapshot that holds nothing but disk space. Any other one may keep its engine paused, or block the host's next snapshot, until it is
 * closed.
 */
public interface DetachedSnapshot extends TableSnapshot {}
