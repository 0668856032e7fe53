/**
 * The series of incremental backups. A <em>series</em> is some backups of one writer and rule that share pieces; its <em>members</em> are those
 * that have joined it, whether they were committed or not. A <em>sweep</em> removes the pieces that no member needs.
 */
@NullMarked
package dev.outrigger.backup.internal.series;

import org.jspecify.annotations.NullMarked;
