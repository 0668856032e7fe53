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
 * of later ones. A rule reads the holds after the index, and the interim records after the holds. A new hold replaces the records and
 * restored holds that have its first number, which occurs if a disk is lost again before the next backup. A hold gains no second number
 * if it protects a table that was not restored. If that table was already missing from the last complete scheduled backup, the restore
 * writes the interim record at once. From that record, the backup tool learns that later backups are real.
 */
@NullMarked
package dev.outrigger.backup.internal.repository.retention;

import org.jspecify.annotations.NullMarked;
