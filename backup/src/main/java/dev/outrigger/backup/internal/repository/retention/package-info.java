/**
 * Decides which backups of a writer must stay. Deletes no backup. The backup protocol has the main arguments, and these complete them.
 *
 * <p><b>Change records.</b> A rule lists them after it has read the manifests, and again after it has written its markers. A rule that is paused even
 * after that can delete the earlier backup, but only in favor of a newer copy of the table that was already committed. Had that backup noticed the
 * change, the rule would have seen its record. So its copy may have the earlier content, and a record whose earlier backup is gone keeps it, like
 * every copy that was begun before the record got its name.
 *
 * <p><b>The keep record.</b> Every process records its values before it deletes, so a later process finds them. Members with different values
 * add no further generations, since each finds its own included. An operator who removes generations must first give every member the right values.
 *
 * <p><b>Interim backups.</b> The decision runs once with all backups, and once for each loss without the interim backups of that loss and
 * of later ones. A backup says in its own stamp that it is an interim one, so no rule can see it without knowing that. A dismissal record that a
 * rule misses only lets it keep more.
 */
@NullMarked
package dev.outrigger.backup.internal.repository.retention;

import org.jspecify.annotations.NullMarked;
