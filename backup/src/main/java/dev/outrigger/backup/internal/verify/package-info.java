/** Reads every byte of backups, and records what is damaged. */
@NullMarked
package dev.outrigger.backup.internal.verify;

import org.jspecify.annotations.NullMarked;
