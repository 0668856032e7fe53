/** The lowest layer: syncs local files, and tells whether they have changed. */
@NullMarked
package dev.outrigger.backup.internal.disk;

import org.jspecify.annotations.NullMarked;
