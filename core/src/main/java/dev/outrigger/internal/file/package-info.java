/** Files that are read again when they change, crash-safe writes, and locks on directories. */
@NullMarked
package dev.outrigger.internal.file;

import org.jspecify.annotations.NullMarked;
