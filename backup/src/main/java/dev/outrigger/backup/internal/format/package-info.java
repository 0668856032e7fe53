/** The layer that defines the names and the bytes of backup files. It sends no request to a store. */
@NullMarked
package dev.outrigger.backup.internal.format;

import org.jspecify.annotations.NullMarked;
