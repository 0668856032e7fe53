/** The store in a directory of this machine. */
@NullMarked
package dev.outrigger.backup.store.file;

import org.jspecify.annotations.NullMarked;
