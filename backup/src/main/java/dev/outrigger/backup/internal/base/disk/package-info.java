/** Forces files to the disk in the background, and tells which files are open or unchanged. Also has temporary files, and the base class of streams. */
@NullMarked
package dev.outrigger.backup.internal.base.disk;

import org.jspecify.annotations.NullMarked;
