/** The store in a directory of this machine. */
@NullMarked
package dev.outrigger.backup.internal.store.file;

import org.jspecify.annotations.NullMarked;
