/** The lowest layer: syncs local files, tells whether they have changed, and removes leftovers. */
@NullMarked
package dev.outrigger.backup.internal.disk;

import org.jspecify.annotations.NullMarked;
