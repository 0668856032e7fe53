/**
 * What a process remembers of the immutable files that it has read, so that it can skip them and notice when they change. Such a file is
 * <em>known</em>. Nothing of this is stored, so no crash, cloned disk or damaged cache file can mislead a backup.
 */
@NullMarked
package dev.outrigger.backup.internal.known;

import org.jspecify.annotations.NullMarked;
