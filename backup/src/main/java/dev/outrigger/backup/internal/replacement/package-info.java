/**
 * Keeps a node that has lost its disk from hiding or deleting the backups that it needs.
 *
 * <p>A <em>replacement</em> is a node, or a whole cluster, that has started with a new state directory and finds older backups. It cannot know
 * whether it replaces their writer, so it shows a <em>note</em> until one of them is restored or an operator dismisses the note.
 */
@NullMarked
package dev.outrigger.backup.internal.replacement;

import org.jspecify.annotations.NullMarked;
