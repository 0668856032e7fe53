/** The documents of a backup: manifest, metadata of tables, lock and marker. */
@NullMarked
package dev.outrigger.backup.internal.format.manifest;

import org.jspecify.annotations.NullMarked;
