/**
 * Backs up and restores tables that are directories: takes snapshots, swaps directories, and keeps replaced tables. Start with {@link
 * dev.outrigger.backup.internal.directory.TableDirectories}.
 */
@NullMarked
package dev.outrigger.backup.internal.directory;

import org.jspecify.annotations.NullMarked;
