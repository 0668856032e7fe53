/** The layer that reads and writes the files at a location. Start at {@code BackupRepository}, which stands for one open location. */
@NullMarked
package dev.outrigger.backup.internal.repository;

import org.jspecify.annotations.NullMarked;
