/** The backups at one open location. Only this package removes files there. */
@NullMarked
package dev.outrigger.backup.internal.repository;

import org.jspecify.annotations.NullMarked;
