/**
 * The check {@code backup-upkeep}. <em>Upkeep</em> is the work that keeps the backups at a location usable and their size bounded: retention,
 * sweeps, verification and test restore. A <em>problem</em> is a part of it that does not continue until an operator acts. An immutable file
 * that has changed is one too, since retention and the skipping of files then wait for an operator.
 */
@NullMarked
package dev.outrigger.backup.internal.node.upkeep;

import org.jspecify.annotations.NullMarked;
