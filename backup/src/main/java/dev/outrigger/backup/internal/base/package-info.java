/** The lowest layer: disks, encryption and calendars, without any knowledge of backups. */
@NullMarked
package dev.outrigger.backup.internal.base;

import org.jspecify.annotations.NullMarked;
